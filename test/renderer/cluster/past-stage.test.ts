import { expect, test } from 'vitest'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { sandboxOf, textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { useStage } from '../../../src/renderer/panels/topology/layout/use-stage.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { useWorkbench } from '../../../src/renderer/stores/run/workbench.ts'
import { inSetup, installApp } from '../mounted.ts'
import { frame, nodeFrame, state, trace } from '../samples.ts'

test('a node whose addition is undone is neither drawn nor counted', () => {
  installApp()
  const deed = { kind: 'addNode', node: 'n6' } as const
  const experiment: Experiment = {
    ...sandboxOf(textbookCluster('raft')),
    nodes: 6,
    deeds: [{ ...deed, atMs: 1_000 }],
  }
  const ids = ['n1', 'n2', 'n3', 'n4', 'n5']
  const events = trace(...ids.map((node) => ({ kind: 'started', node, incarnation: 1, atMs: 0 })), {
    kind: 'intervened',
    deed,
    atMs: 1_000,
  })
  useSession().handleFrames(frame({ state: state({ experiment, phase: 'paused' }), events }))
  const stage = inSetup(useStage)
  expect(stage.value.ids).toEqual([...ids, 'n6'])
  useWorkbench().seek(1_000_000, events.at(-2)!.seq)
  expect([stage.value.ids, stage.value.grouping.groups, useWorkbench().moveCount]).toEqual([ids, [], 0])
  expect(useWorkbench().nodes.map(({ node }) => node)).toEqual(ids)
})

test.for([
  [2_000, true],
  [500, false],
] as const)(
  "Dynamo's quorum without two of a key's three replicas follows a switch at %i ms",
  ([atMs, hasQuorum]) => {
    installApp()
    const deeds = [{ kind: 'configure', config: { sloppy: false }, atMs }] as const
    const experiment = { ...sandboxOf(textbookCluster('dynamo')), deeds }
    const nodes = ['n3', 'n4'].map((node) => nodeFrame(node, { up: false, view: null }))
    useSession().handleFrames(frame({ state: state({ experiment }), nodes }))
    expect(inSetup(useStage).value.grouping.heading.tone === 'ok').toBe(hasQuorum)
  },
)
