import { expect, test } from 'vitest'
import { ref, shallowRef } from 'vue'
import type { NodeFrame } from '../../../src/contract/session.ts'
import { findFaultKind } from '../../../src/core/fault/kinds/index.ts'
import * as kinds from '../../../src/core/fault/kinds/list.ts'
import { useNodeStatus } from '../../../src/renderer/panels/topology/nodes/use-node-status.ts'
import { nodeBadges, type BadgeContext } from '../../../src/renderer/panels/topology/nodes/node-badges.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { useNodeLooks } from '../../../src/renderer/panels/topology/nodes/use-node-looks.ts'
import { useStage } from '../../../src/renderer/panels/topology/layout/use-stage.ts'
import { inSetup, mounted, installApp } from '../mounted.ts'
import { experiment, frame as sessionFrame, nodeFrame, state, trace } from '../samples.ts'

const withFaults = (...faults: string[]): BadgeContext => ({
  atUs: 5_000_000,
  faults: faults.map((kind) => ({ kind, targets: ['n1'] })),
  events: [],
})
const down = nodeFrame('n1', { up: false, view: null })
const holder = (leaseUntilUs: number): NodeFrame =>
  nodeFrame('n1', { view: { ...nodeFrame('n1').view!, locks: [{ name: 'k1', token: 19, leaseUntilUs }] } })

function accessibleLabel(frame: NodeFrame, context: BadgeContext): string | undefined {
  installApp()
  return mounted({
    setup() {
      const { role, badges } = useNodeStatus()(frame, context)
      return () => [frame.node, role, ...badges.map(({ label }) => `(${label})`)].join(' ')
    },
  }).text()
}

const diskAndClockFaults = Object.keys(kinds).filter((kind) =>
  ['disk', 'clock'].includes(findFaultKind(kind)!.group),
)

test.each([...diskAndClockFaults, 'slow-node', 'byzantine'])('%s has a badge on its target only', (fault) => {
  expect(nodeBadges(nodeFrame('n1'), withFaults(fault, fault))).toMatchObject([{ kind: 'fault', fault }])
  expect(nodeBadges(nodeFrame('n2'), withFaults(fault))).toEqual([])
})

test('Faults that are already visible on the node or its links have no badge', () => {
  expect(nodeBadges(nodeFrame('n1'), withFaults('crash', 'pause', 'partition', 'delay', 'promote'))).toEqual(
    [],
  )
})

test('A node that a full disk brought down is stopped, not crashed', () => {
  expect(accessibleLabel(down, withFaults('full-disk'))).toMatch(/^n1 stopped \(.*\bfull\b.*\)$/i)
  expect(accessibleLabel(down, withFaults('full-disk', 'crash'))).toMatch(/^n1 crashed /)
})

test('A node that refuses to start stays marked after the fault has ended', () => {
  const events = trace({ kind: 'refused', node: 'n1', row: null })
  expect(accessibleLabel(down, { ...withFaults(), events })).toBe(
    'n1 stopped (Cannot start: its disk is corrupt or unreadable)',
  )
  expect(accessibleLabel(down, { ...withFaults(), events, atUs: -1 })).toBe('n1 crashed')
})

test('A lock holder shows its fencing token and its lease, unless its clock is faulty', () => {
  expect(accessibleLabel(holder(5_040_000), withFaults())).toContain(
    '(Holds lock k1 · fencing token 19 · by its own count, the lease expires in 40 ms)',
  )
  expect(accessibleLabel(holder(4_960_000), withFaults())).toContain('lease expired 40 ms ago')
  const events = trace({ kind: 'injected', fault: 'f1', faultKind: 'clock', targets: ['n1'], text: 'n1' })
  expect(accessibleLabel(holder(4_960_000), { ...withFaults(), events })).toContain(
    '(Holds lock k1 · fencing token 19)',
  )
})

test('On the stage, a Byzantine node has a badge and an accessible name that say so', () => {
  installApp()
  const fault = { kind: 'byzantine', target: 'n1', behaviour: 'lie', atMs: 0, untilMs: null } as const
  const activeFaults = [{ id: 'f1', fault, targets: ['n1'], sides: [] }]
  useSession().handleFrames(sessionFrame({ state: state({ activeFaults }) }))
  const ids = ['n1', 'n2']
  const looks = inSetup(() =>
    useNodeLooks(ref(ids), shallowRef(ids.map((id) => nodeFrame(id))), ref([])),
  ).value
  expect(looks.get('n1')).toMatchObject({ badges: [{ text: expect.stringContaining('Byzantine') }] })
  expect(looks.get('n1')!.name).toContain('Byzantine')
  expect(looks.get('n2')!.badges).toEqual([])
})

test('A crashed leader is called crashed, and names its role only as a past one', () => {
  installApp()
  const view = { ...nodeFrame('n1').view!, role: 'raft.role.leader', shape: 'leader', leads: true } as const
  useSession().handleFrames(sessionFrame({ nodes: [nodeFrame('n1', { view })] }))
  useSession().handleFrames(sessionFrame({ nodes: [down] }))
  const looks = inSetup(() => useNodeLooks(ref(['n1']), shallowRef([down]), ref([]))).value
  expect(looks.get('n1')).toMatchObject({ role: 'Crashed', line: 'was leader' })
})

test.each([
  [400_000, ['n1', 'n2', 'n3']],
  [600_000, ['n1', 'n2', 'n3', 'n4']],
])('At %i µs, with a node added at 500 ms, the stage has %j', (nowUs, ids) => {
  installApp()
  const grown = experiment({ nodes: 4, deeds: [{ kind: 'addNode', node: 'n4', atMs: 500 }] })
  useSession().handleFrames(sessionFrame({ state: state({ experiment: grown, nowUs }) }))
  expect(inSetup(useStage).value.ids).toEqual(ids)
})
