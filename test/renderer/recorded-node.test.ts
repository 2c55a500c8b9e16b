import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { nextTick } from 'vue'
import type { RunSnapshot } from '../../src/contract/run.ts'
import type { Recording } from '../../src/core/trace/recording.ts'
import { noEffect } from '../../src/core/trace/fault-effect.ts'
import PastFaults from '../../src/renderer/panels/faults/PastFaults.vue'
import NodeInspector from '../../src/renderer/panels/inspector/NodeInspector.vue'
import { useNavigation } from '../../src/renderer/stores/ui/navigation.ts'
import { useWorkbench } from '../../src/renderer/stores/run/workbench.ts'
import { useReplay } from '../../src/renderer/stores/run/replay.ts'
import { useSelection } from '../../src/renderer/stores/run/selection.ts'
import { useFaults } from '../../src/renderer/stores/actions/use-faults.ts'
import { useSession } from '../../src/renderer/stores/run/session.ts'
import { fakeApp, type FakeApp } from './fake-app.ts'
import { inSetup, mounted, installApp } from './mounted.ts'
import { experiment, frame, nodeFrame, runDetail, state, trace } from './samples.ts'

const played = { node: 'n1', up: true, paused: false, incarnation: 1, role: null }

function snapshotAt(timeUs: number): RunSnapshot {
  const view = { ...nodeFrame('n1').view!, facts: [{ label: 'commit', value: String(timeUs / 1000) }] }
  return { atUs: timeUs, nodes: [{ ...nodeFrame('n1'), view, tables: [] }] }
}

function appWith(recording: Recording): FakeApp {
  const detail = runDetail({ experiment: experiment({ recording }) })
  return fakeApp({
    'runs.open': () => Promise.resolve(detail),
    'runs.window': () => Promise.resolve({ before: { nodes: [played], faults: [] }, events: [], of: 0 }),
    'runs.branch': () => Promise.resolve(detail.summary),
    'runs.moment': (_, timeUs) => Promise.resolve(snapshotAt(timeUs)),
  })
}

test("The inspector of a recorded run shows the node's state at the playhead", async () => {
  installApp(appWith('full'))
  const replay = useReplay()
  await replay.open('run-1')
  useSelection().node = 'n1'
  const inspector = mounted(NodeInspector)
  await flushPromises()
  expect(inspector.text()).toContain('60000')
  replay.seek(31_700_000)
  await nextTick()
  // The loaded snapshot is still that of the previous time.
  expect(inspector.text()).toContain('Replaying the nodes')
  await flushPromises()
  expect(inspector.text()).toContain('31700')
})

test('The inspector explains the limits of a light recording, and requests no snapshot', async () => {
  const app = installApp(appWith('light'))
  await useReplay().open('run-1')
  useSelection().node = 'n1'
  const inspector = mounted(NodeInspector)
  await flushPromises()
  expect(inspector.text()).toContain('a light recording omits')
  expect(app.calls.map(({ channel }) => channel)).not.toContain('runs.moment')
})

test('Clicking a past fault of a run in progress moves the playhead to it', async () => {
  installApp(appWith('full'))
  const crash = { fault: 'f1', faultKind: 'crash' } as const
  const events = trace(
    { kind: 'injected', ...crash, targets: ['n1'], text: 'n1', atMs: 4_000 },
    { kind: 'healed', ...crash, effect: noEffect, atMs: 5_000 },
  )
  const nowUs = 6_000_000
  useNavigation().go({ view: 'workbench' })
  useSession().handleFrames(frame({ state: state({ nowUs }), events }))
  const schedule = mounted(PastFaults)
  await schedule.find('button.over').trigger('click')
  expect(useWorkbench().nowUs).toBe(4_000_000)
  expect(useWorkbench().report).not.toBeNull()
})

test("A fault injected in a run's past creates a branch that keeps the later scheduled faults", async () => {
  const app = installApp(appWith('full'))
  const replay = useReplay()
  await replay.open('run-1')
  replay.seek(3_000_000)
  const faults = inSetup(useFaults)
  expect(faults.canInject.value).toBe(true)
  await faults.toggle('crash', 'n2')
  const later = experiment().faults.filter(({ atMs }) => atMs >= 3_000)
  const crash = { kind: 'crash', target: 'n2', atMs: 3_000, untilMs: null }
  expect(app.calls).toContainEqual({
    channel: 'runs.branch',
    parameters: ['run-1', 3_000_000, { faults: [...later, crash] }],
  })
  expect([replay.detail?.summary.id, replay.timeUs, replay.isPlaying]).toEqual(['run-1', 3_000_000, false])
  replay.seek(Infinity)
  expect(faults.canInject.value).toBe(false)
})
