import { flushPromises } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { DiskQuery, DiskTable } from '../../../src/core/model/display/disk-table.ts'
import { readDisks, type DiskSource } from '../../../src/core/protocol/_parts/on-disk/read-disks.ts'
import { columnWidths } from '../../../src/renderer/panels/on-disk/column-widths.ts'
import OnDisk from '../../../src/renderer/panels/on-disk/OnDisk.vue'
import { useShownNodes } from '../../../src/renderer/panels/topology/nodes/use-shown-nodes.ts'
import { useOnDisk } from '../../../src/renderer/stores/run/cluster/on-disk.ts'
import { useReplay } from '../../../src/renderer/stores/run/replay.ts'
import { useSelection } from '../../../src/renderer/stores/run/selection.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { diskQuery, raftDisk, raftDisks } from '../../protocol/disk-samples.ts'
import { fakeApp } from '../fake-app.ts'
import { inSetup, installApp, mounted } from '../mounted.ts'
import { experiment, frame as frameOfNow, nodeFrame, runDetail, state, trace } from '../samples.ts'

/** The files are read again when a frame's second changes, so these frames have one time. */
const frame: typeof frameOfNow = (change) => frameOfNow({ takenAtMs: 0, ...change })
const ones = (length: number): number[] => Array<number>(length).fill(1)

async function shown(source: DiskSource, change: Parameters<typeof frame>[0] = {}, isBrief = false) {
  installApp(
    fakeApp({
      'session.disks': (query: DiskQuery) => Promise.resolve(readDisks(source, query)),
      'session.showFiles': () => Promise.resolve(false),
    }),
  )
  useSession().handleFrames(frame(change))
  const panel = mounted(OnDisk, { isBrief })
  expect(panel.text()).toContain('Loading…')
  await flushPromises()
  const click = async (selector: string): Promise<void> => {
    await panel.get(selector).trigger('click')
    await flushPromises()
  }
  return { panel, click, titles: () => panel.findAll('thead th').map((title) => title.text()) }
}

test('the user’s request is marked in every file that holds it, with its real row and its outcome', async () => {
  const operation = { f: 'write', key: 'x', value: 21 } as const
  const request = { client: 'c1', process: 1, op: 2 } as const
  const deeds = [{ kind: 'ask', client: 'c1', operation, byUser: true, atMs: 400 }] as const
  const databases = { folder: '/data/sandbox', isKept: true }
  const { panel, click } = await shown(
    raftDisks([raftDisk([1]), raftDisk([1, 1]), raftDisk([1, 1])], [1, 1, null]),
    {
      state: state({ experiment: experiment({ driver: 'live', deeds }), databases }),
      nodes: [nodeFrame('n1'), nodeFrame('n2'), nodeFrame('n3', { up: false, view: null })],
      events: trace(
        { kind: 'invoked', ...request, operation, atMs: 400 },
        { kind: 'completed', ...request, outcome: 'info', value: null, reason: 'time-out', atMs: 900 },
      ),
    },
  )
  expect(panel.findAll('tr:has(.own.open)').map((row) => row.attributes('data-disk'))).toEqual(['n2', 'n3'])
  expect(panel.get('[data-file=n3]').text()).toBe('n3.dbcrashed')
  await click('[data-disk=n3] .own')
  const details = panel.get('.details').text().replace(/\s+/g, ' ')
  for (const part of [
    'n3.db',
    'table log, key 2',
    'not known to be committed',
    '"value":21',
    'On 2 of 3 disks.',
    '0.400',
    'unanswered',
    '0.900',
  ])
    expect(details).toContain(part)
  await click('.show')
  expect(panel.get('[data-testid=database-folder]').text()).toContain('/data/sandbox')
})

test('a committed compare-and-set stays green, and is struck out if its client was told that it did not match', async () => {
  const disk = raftDisk([1, 1])
  const operation = { f: 'cas', key: 'x', from: 3, to: 5 } as const
  for (const seq of [1, 2])
    disk.get('log')!.set(seq, { term: 1, kind: 'command', client: 'c1', seq, operation })
  const events = [true, false].flatMap((value, i) => {
    const request = { client: 'c1', process: 1, op: i + 1, atMs: 100 * i }
    return [
      { kind: 'invoked', ...request, operation },
      { kind: 'completed', ...request, outcome: 'ok', value, reason: null },
    ] as const
  })
  const { panel } = await shown(raftDisks([disk], [2]), { events: trace(...events) })
  const cells = panel.findAll('.cell').slice(1)
  expect(
    cells.map((cell) => [cell.classes('done'), cell.classes('unmatched'), cell.get('.note').text()]),
  ).toEqual([
    [true, false, 'term 1'],
    [true, true, 'term 1'],
  ])
})

test('the columns page back to the end of a lagging log, and a file lists its newest rows first', async () => {
  const { panel, click, titles } = await shown(raftDisks([raftDisk(ones(60)), raftDisk(ones(9))], [60, 9]))
  expect(titles()).toEqual(['Term, vote', 'Entry 57', '58', '59', '60'])
  await click('[aria-label="Earlier columns"]')
  expect(titles().at(-1)).toBe('56')
  await click('[data-disk=n2] .remark button')
  expect(titles().at(-1)).toBe('10')
  await click('.newest')
  expect(titles().at(-1)).toBe('60')
  await click('[data-file=n1]')
  expect(panel.get('.row-key').text()).toBe('60')
  await click('[aria-label="Older rows"]')
  expect(panel.get('.pager').text()).toBe('51–60 / 60')
})

test('markup in a value stays text, and the arrow keys reach every cell', async () => {
  const disk = raftDisk([1])
  disk.get('log')!.set(1, {
    term: 1,
    kind: 'command',
    client: 'c1',
    seq: 1,
    operation: { f: 'write', key: '<i>{k}</i>', value: 1 },
  })
  const { panel } = await shown(raftDisks([raftDisk([1]), disk], [1, 1]))
  expect(panel.findAll('tbody [tabindex="0"]')).toHaveLength(1)
  panel.get<HTMLElement>('[data-file=n1]').element.focus()
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowDown'])
    document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
  expect(document.activeElement!.querySelector('b')!.textContent).toBe('<i>{k}</i>=1')
})

test('a read that the end of the run refuses leaves no error', async () => {
  const refusal = Promise.withResolvers<never>()
  installApp(fakeApp({ 'session.disks': () => refusal.promise }))
  useSession().handleFrames(frame())
  const panel = mounted(OnDisk)
  refusal.reject(new Error('The run was closed.'))
  await flushPromises()
  expect(panel.text()).toContain('The run was closed.')
  useSession().handleFrames(frame({ state: state({ phase: 'checking' }) }))
  await flushPromises()
  expect(panel.text()).not.toContain('The run was closed.')
})

test('after a jump in time, the cells are marked as stale until those of the new time arrive', async () => {
  const answers: (() => void)[] = []
  const disks = (query: DiskQuery) => readDisks(raftDisks([raftDisk([1])], [1]), query)
  installApp(
    fakeApp({
      'session.disks': (query) => Promise.resolve(disks(query)),
      'runs.disks': (_id, _atUs, query) =>
        new Promise((resolve) => answers.push(() => resolve(disks(query)))),
    }),
  )
  useSession().handleFrames(frame({ state: state({ nowUs: 5_000 }) }))
  const panel = mounted(OnDisk).get('section')
  async function isStaleAfter(change: () => unknown): Promise<string | undefined> {
    change()
    useOnDisk().refresh()
    await flushPromises()
    return panel.attributes('aria-busy')
  }
  await flushPromises()
  expect(panel.attributes('aria-busy')).toBe('false')
  for (const atUs of [1_000, 2_000])
    expect(await isStaleAfter(() => (useSelection().pinnedUs = atUs))).toBe('true')
  expect(await isStaleAfter(answers.shift()!)).toBe('true')
  expect(await isStaleAfter(answers.shift()!)).toBe('false')
})

test('a light recording asks for no disks, and says why', async () => {
  const app = installApp(
    fakeApp({
      'runs.open': () => Promise.resolve(runDetail({ experiment: experiment({ recording: 'light' }) })),
      'runs.window': () => Promise.resolve({ before: { nodes: [], faults: [] }, events: [], of: 0 }),
    }),
  )
  await useReplay().open('run-1')
  expect(mounted(OnDisk).text()).toContain('Record the next run in full')
  expect(app.calls.map(({ channel }) => channel)).not.toContain('runs.disks')
})

test.each([
  ['is read when the interval ends', false, 2],
  ['is not read once the panel is gone', true, 1],
])('a change shortly after a read %s', async (_title, isUnmounted, readCount) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] })
  onTestFinished(() => void vi.useRealTimers())
  const read = vi.fn(async (query: DiskQuery) => readDisks(raftDisks([raftDisk([1])], [1]), query))
  installApp(fakeApp({ 'session.disks': read }))
  useSession().handleFrames(frame({ nodes: [nodeFrame('n1')] }))
  const panel = mounted(OnDisk)
  await flushPromises()
  useSession().handleFrames(frame({ number: 1_000, nodes: [nodeFrame('n1', { up: false, view: null })] }))
  await flushPromises()
  expect(read).toHaveBeenCalledTimes(1)
  if (isUnmounted) panel.unmount()
  await vi.runOnlyPendingTimersAsync()
  expect(read).toHaveBeenCalledTimes(readCount)
})

test('a long value takes the empty room, and then what its neighbour does not need', () => {
  expect([4, 12, 16, 500].map((needed) => columnWidths([5, 5], [needed, 3], 20))).toEqual([
    [5, 5],
    [12, 5],
    [16, 4],
    [17, 3],
  ])
})

test('the time up to which nodes are quoted passes a sync only once the files have been read', async () => {
  const at = (nowUs: number) => ({ state: state({ nowUs, speed: 0.1 }) })
  await shown(raftDisks([raftDisk([1])], [1]), at(1_000))
  const onDisk = useOnDisk()
  useSession().handleFrames(frame(at(2_000)))
  expect(onDisk.shownUs).toBe(2_000)
  useSession().handleFrames(frame({ ...at(3_000), events: trace({ kind: 'synced', node: 'n1' }) }))
  expect(onDisk.shownUs).toBe(2_000)
  onDisk.refresh()
  await flushPromises()
  expect(onDisk.shownUs).toBe(3_000)
})

test('a node’s label waits for the files of its moment, and a crash does not', async () => {
  const at = (epoch: number, n2 = nodeFrame('n2')) => ({
    state: state({ nowUs: 1_000 * epoch, speed: 0.1 }),
    nodes: [nodeFrame('n1', { view: { ...nodeFrame('n1').view!, epoch } }), n2],
  })
  await shown(raftDisks([raftDisk([1])], [1]), at(1))
  const { nodes } = inSetup(useShownNodes)
  const labels = () => [nodes.value[0]!.view!.epoch, nodes.value[1]!.up]
  useSession().handleFrames(frame(at(2)))
  expect(labels()).toEqual([2, true])
  const events = trace({ kind: 'synced', node: 'n1' })
  useSession().handleFrames(frame({ ...at(3, nodeFrame('n2', { up: false, view: null })), events }))
  expect(labels()).toEqual([2, false])
  useOnDisk().refresh()
  await flushPromises()
  expect(labels()).toEqual([3, false])
})

test('files that are newer than the last frame bring their nodes’ labels, until a later frame comes', async () => {
  const viewIn = (epoch: number) => ({ ...nodeFrame('n1').view!, epoch })
  const moment = { atUs: 2_500, labels: [viewIn(7)] }
  const source = raftDisks([raftDisk([1])], [1])
  installApp(
    fakeApp({ 'session.disks': (query) => Promise.resolve({ ...readDisks(source, query), moment }) }),
  )
  const show = (nowUs: number, epoch: number) =>
    useSession().handleFrames(
      frame({ state: state({ nowUs, speed: 0.1 }), nodes: [nodeFrame('n1', { view: viewIn(epoch) })] }),
    )
  show(1_000, 5)
  mounted(OnDisk)
  await flushPromises()
  show(2_000, 6)
  expect(useOnDisk().nodes[0]!.view!.epoch).toBe(7)
  show(3_000, 8)
  expect(useOnDisk().nodes[0]!.view!.epoch).toBe(8)
})

test('the brief table has no buttons, votes or equal terms, and Details opens them', async () => {
  const { panel, click, titles } = await shown(
    raftDisks([raftDisk([1, 1]), raftDisk([1, 2])], [1, 1]),
    { state: state({ experiment: experiment({ driver: 'live' }) }) },
    true,
  )
  const texts = (selector: string): string[] => panel.findAll(selector).map((found) => found.text())
  expect([texts('button'), texts('.file b'), texts('.note')]).toEqual([
    ['Details'],
    ['n1.db', 'n2.db'],
    ['term 1', 'term 2'],
  ])
  expect(titles()).toHaveLength(2)
  await click('[aria-expanded=false]')
  expect([titles()[0], texts('button.cell').length]).toEqual(['Term, vote', 6])
})

test('the columns stop at a waiting request, which is marked only in the logs that hold it', () => {
  const log = new Map(raftDisk(ones(12)).get('log')).set(2, { term: 2, kind: 'noop' })
  const other = new Map(raftDisk([2])).set('log', log)
  const source = raftDisks([raftDisk([1, 1]), other], [1, 1])
  const operation = { f: 'write', key: 'x', value: 21 } as const
  const query = diskQuery({ stops: ['request'], about: null })
  const marked = ({ columns, files }: DiskTable) => [
    columns.filter(({ isWaiting }) => isWaiting).map(({ subject }) => subject),
    files.filter(({ cells }) => cells.flat().some(({ isWaiting }) => isWaiting)).map(({ node }) => node),
  ]
  const waiting = { client: 'c1', seq: 2, operation, subject: null }
  expect(marked(readDisks(source, { ...query, waiting }))).toEqual([[2], ['n1']])
  expect(marked(readDisks(source, { ...query, waiting: { ...waiting, client: 'c2' } }))).toEqual([[], []])

  const retried = new Map(raftDisk(ones(12)).get('log'))
  retried.set(11, retried.get(2)!)
  const twice = raftDisks([new Map(raftDisk([1])).set('log', retried)], [1])
  expect(marked(readDisks(twice, { ...query, waiting })), 'the first of two tries').toEqual([[2], ['n1']])
})
