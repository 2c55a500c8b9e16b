import { flushPromises } from '@vue/test-utils'
import { beforeEach, expect, test, vi } from 'vitest'
import type { RunDetail, RunSnapshot } from '../../src/contract/run.ts'
import type { NodeFrame } from '../../src/contract/session.ts'
import type { LogRow } from '../../src/core/model/display/node-view.ts'
import { measure } from '../../src/core/measure/measures.ts'
import type { Recording } from '../../src/core/trace/recording.ts'
import EntryPanel from '../../src/renderer/panels/logs/EntryPanel.vue'
import WholeLogs from '../../src/renderer/panels/logs/WholeLogs.vue'
import NodeInspector from '../../src/renderer/panels/inspector/NodeInspector.vue'
import { useReplay } from '../../src/renderer/stores/run/replay.ts'
import { useSelection } from '../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../src/renderer/stores/run/session.ts'
import { fakeApp, type FakeApp } from './fake-app.ts'
import { mounted, installApp } from './mounted.ts'
import { experiment, frame, nodeFrame, state, summary, trace } from './samples.ts'
import { requestCells } from '../../src/core/model/display/operation-text.ts'

beforeEach(() => {
  // A test's page has no layout.
  const contentBoxSize = [{ inlineSize: 960, blockSize: 320 }]
  vi.stubGlobal(
    'ResizeObserver',
    class {
      readonly observe: () => void
      constructor(callback: (entries: readonly object[]) => void) {
        this.observe = () => callback([{ contentBoxSize, contentRect: { width: 960, height: 320 } }])
      }
      disconnect(): void {}
    },
  )
})

const committed: LogRow = { index: 1, epoch: '1', text: 'no-op', status: 'applied' }
const uncommitted: LogRow = {
  index: 2,
  epoch: '1',
  ...requestCells('write x 44', { client: 'c4', seq: 14 }),
  status: 'tentative',
}

function nodeWithLog(node: string, log: readonly LogRow[]): NodeFrame {
  return { ...nodeFrame(node), view: { ...nodeFrame(node).view!, log } }
}

function appWith(recording: Recording): FakeApp {
  const detail: RunDetail = {
    summary: summary(),
    experiment: experiment({ recording }),
    fingerprint: 'f',
    appVersion: '0',
    verdicts: [],
    measures: measure([]),
    notes: '',
  }
  const crashed = trace({ kind: 'crashed', node: 'n3', incarnation: 1, lost: [], atMs: 4_000 })
  const snapshotAt = (atUs: number): RunSnapshot => {
    const isUp = atUs < 4_000_000
    const nodes = ['n1', 'n2', 'n3'].map((node) => ({ ...nodeWithLog(node, [committed]), tables: [] }))
    const last = { ...nodeWithLog('n3', [committed, uncommitted]), tables: [] }
    return { atUs, nodes: [...nodes.slice(0, 2), isUp ? last : { ...last, up: false, view: null }] }
  }
  return fakeApp({
    'runs.open': () => Promise.resolve(detail),
    'runs.window': () =>
      Promise.resolve({ before: { nodes: [], faults: [] }, events: crashed, of: crashed.length }),
    'runs.moment': (_, timeUs) => Promise.resolve(snapshotAt(timeUs)),
  })
}

test("Clicking a log entry shows its client, the nodes that have it and the operation's outcome", async () => {
  installApp()
  const request = { client: 'c4', process: 1, op: 14 } as const
  const events = trace(
    { kind: 'invoked', ...request, operation: { f: 'write', key: 'x', value: 44 }, atMs: 400 },
    { kind: 'completed', ...request, outcome: 'info', value: null, reason: 'time-out', atMs: 900 },
  )
  const nodes = [
    nodeWithLog('n1', [committed]),
    nodeWithLog('n2', [committed, uncommitted]),
    nodeWithLog('n3', [committed, uncommitted]),
  ]
  useSession().handleFrames(frame({ nodes, events }))
  const view = mounted(WholeLogs)
  await flushPromises()
  await view.find('[aria-label$="t1 2 at n3: on disk"]').trigger('click')
  const panel = mounted(EntryPanel, { ...useSelection().entry! }).text()
  for (const expected of [
    'write x 44',
    'c4',
    '0.400',
    'Status on n3',
    'on disk',
    '2 of 3: n2 n3',
    'unknown outcome',
    '0.900',
  ])
    expect(panel.replace(/\s+/g, ' ')).toContain(expected)
})

test('The logs explain that the membership protocol has no log', () => {
  installApp()
  useSession().handleFrames(frame({ state: state({ experiment: experiment({ protocol: 'membership' }) }) }))
  expect(mounted(WholeLogs).text()).toContain('Members store no application data')
})

test('Views of a recorded run share one snapshot request, and a crashed node shows its durable log', async () => {
  const app = installApp(appWith('full'))
  const replay = useReplay()
  await replay.open('run-1')
  replay.seek(5_000_000)
  useSelection().node = 'n1'
  mounted(NodeInspector)
  const view = mounted(WholeLogs)
  await flushPromises()
  expect(view.find('[aria-label$="t1 2 at n3: on disk"]').exists()).toBe(true)
  const times = app.calls.flatMap(({ channel, parameters }) =>
    channel === 'runs.moment' ? [parameters[1]] : [],
  )
  expect(times).toEqual([5_000_000, 3_999_999])
})

test('For a light recording the logs suggest full recording and request no snapshot', async () => {
  const app = installApp(appWith('light'))
  await useReplay().open('run-1')
  const view = mounted(WholeLogs)
  await flushPromises()
  expect(view.text()).toContain('Record the next run in full')
  expect(app.calls.map(({ channel }) => channel)).not.toContain('runs.moment')
})

test('The log scrolls back by button or wheel, and keeps its position while new entries arrive', async () => {
  installApp()
  const log = Array.from({ length: 50 }, (_, i): LogRow => ({ ...committed, index: i + 1 }))
  const session = useSession()
  const showLog = (rows: readonly LogRow[]): void =>
    session.handleFrames(frame({ nodes: [nodeWithLog('n1', rows)] }))
  showLog(log)
  const view = mounted(WholeLogs)
  await flushPromises()
  const last = (): string => view.findAll('thead th').at(-1)!.text()
  expect(last()).toBe('50')
  await view.find('[aria-label="Earlier entries"]').trigger('click')
  expect(last()).toBe('44')
  await view.find('table').trigger('wheel', { deltaX: -150 })
  expect(last()).toBe('42')
  showLog([...log.slice(1), { ...committed, index: 51 }])
  await flushPromises()
  expect(last()).toBe('42')
  for (let i = 0; i < 2; i++) await view.find('[aria-label="Later entries"]').trigger('click')
  expect(last()).toBe('51')
})
