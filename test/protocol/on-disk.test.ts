import { expect, test } from 'vitest'
import { markOf } from '../../src/core/model/damage.ts'
import type { DiskTable } from '../../src/core/model/display/disk-table.ts'
import { imageSource } from '../../src/core/protocol/_parts/on-disk/image-source.ts'
import { logLayout } from '../../src/core/protocol/_parts/on-disk/log-layout.ts'
import { readDisks } from '../../src/core/protocol/_parts/on-disk/read-disks.ts'
import { disk as commitLayout } from '../../src/core/protocol/_parts/atomic-commitment/disk.ts'
import { disk as dynamoLayout } from '../../src/core/protocol/dynamo/disk.ts'
import { disk as paxosLayout } from '../../src/core/protocol/paxos/disk.ts'
import { disk as pbftLayout } from '../../src/core/protocol/pbft/disk.ts'
import { disk as shardedLayout } from '../../src/core/protocol/sharded-commit/disk.ts'
import { formatText } from '../../src/core/text/format.ts'
import { noDiskActivity } from '../../src/core/trace/disk-activity.ts'
import { diskQuery, raftDisk, raftDisks, shownRows } from './disk-samples.ts'

const ones = (length: number): number[] => Array<number>(length).fill(1)
const indexesOf = ({ columns }: DiskTable) => columns.flatMap(({ subject }) => subject ?? [])
const marksOf = ({ files }: DiskTable) =>
  files.map(({ cells }) =>
    cells
      .slice(1)
      .map(([cell]) => cell?.mark ?? '–')
      .join(' '),
  )
const request = (seq: number) => ({
  client: 'c1',
  seq,
  operation: { f: 'write', key: 'x', value: 0 } as const,
  subject: null,
})
const imageOf = (tables: Record<string, object | undefined>) =>
  new Map(Object.entries(tables).map(([name, rows]) => [name, new Map(Object.entries(rows!))]))
const titlesOf = ({ columns }: DiskTable) => columns.map(({ title }) => formatText(title, 'en'))
function tableOf(layout, disks: Record<string, object | undefined>[], change = {}) {
  const nodes = disks.map((tables, i) => ({ node: `n${i + 1}`, view: null, disk: imageOf(tables) }))
  const accounts = disks.flatMap((tables) => Object.keys(tables['accounts'] ?? {})).length
  return readDisks(imageSource({ tables: {}, disk: layout }, nodes, null, accounts), diskQuery(change))
}

test('an entry is green in every file that has the entry which a running node knows to be committed', () => {
  const disks = [raftDisk([1, 1, 1]), raftDisk([1, 1, 2, 2]), raftDisk([1, 1, 2])]
  const table = readDisks(raftDisks(disks, [null, 3, 1]), diskQuery())
  expect(shownRows(table)[0]).toEqual(['1/for n1', 'x=11/term 1', 'x=21/term 1', 'x=31/term 1', '–'])
  expect(marksOf(table)).toEqual(['done done open –', 'done done done open', 'done done done –'])
  expect(table.columns.map(({ differs }) => differs)).toEqual([false, false, false, true, false])
})

test('an entry beyond the commit index is green if it is decided, but not if it was applied early', () => {
  const source = raftDisks([raftDisk([1, 1, 1])], [1])
  const log = ['applied', 'applied', 'decided'].map((status, i) => ({ index: i + 1, status }))
  Object.assign(source.nodes[0]!.view!, { log })
  expect(marksOf(readDisks(source, diskQuery()))).toEqual(['done open done'])
})

test('two entries that nodes take as committed at one index are both green, and say that they are disputed', () => {
  const table = readDisks(raftDisks([raftDisk([1, 1]), raftDisk([1, 2])], [2, 2]), diskQuery())
  expect(marksOf(table)).toEqual(['done done', 'done done'])
  expect(table.files[0]!.cells.slice(-2).map(([cell]) => cell!.status!.key)).toEqual([
    'onDisk.status.committed',
    'onDisk.status.disputed',
  ])
})

test('with every node crashed, each file keeps its row and no entry is known to be committed', () => {
  const table = readDisks(raftDisks([raftDisk([1]), raftDisk([1])], [null, null]), diskQuery())
  expect(marksOf(table)).toEqual(['open', 'open'])
})

test('a log without snapshots has a column for each entry, and no cell where a file lacks it', () => {
  const layout = logLayout<string>({
    table: 'log',
    word: 'entry',
    look: (entry) => ({ text: entry, identity: entry }),
    fixedColumns: () => [],
  })
  const images = [['a', 'b'], ['a'], []].map(
    (log) => new Map([['log', new Map(log.map((entry, i) => [i + 1, entry]))]]),
  )
  const nodes = images.map((disk, i) => ({ node: `n${i + 1}`, view: null, disk }))
  const table = readDisks(imageSource({ tables: { log: 'index' }, disk: layout }, nodes, null), diskQuery())
  expect(shownRows(table)).toEqual([
    ['a', 'b'],
    ['a', '–'],
    ['–', '–'],
  ])
})

test('the columns follow the newest entries, and a log that only lags does not stop them', () => {
  const table = readDisks(raftDisks([raftDisk(ones(30)), raftDisk(ones(7))], [30, null]), diskQuery())
  expect(indexesOf(table)).toEqual([27, 28, 29, 30])
  expect(table).toMatchObject({
    stoppedAt: null,
    earlier: 26,
    later: null,
    files: [{ endsAt: null }, { endsAt: 7 }],
  })
})

test('the newest entries are those of the latest term, and a former leader’s longer log is reached by paging', () => {
  const source = raftDisks([raftDisk([...ones(9), 2, 2, 2]), raftDisk(ones(20))], [12, 9])
  const at = (change: object) => readDisks(source, diskQuery(change))
  expect(indexesOf(at({ stops: [] }))).toEqual([9, 10, 11, 12])
  expect([at({ stops: [] }).later!.upTo, at({ upTo: 16 }).later!.upTo]).toEqual([16, 20])
  const own = at({ requests: [request(18)] })
  expect([indexesOf(own), own.stoppedAt]).toEqual([[17, 18, 19, 20], 'request'])
})

test('the columns stop at the user’s request before the first disagreement, and at neither once the user goes on', () => {
  const source = raftDisks(
    [raftDisk([...ones(9), ...Array<number>(21).fill(2)]), raftDisk(ones(14))],
    [30, 9],
  )
  const at = (change: object) => readDisks(source, diskQuery(change))
  expect([indexesOf(at({})), at({}).stoppedAt]).toEqual([[9, 10, 11, 12], 'disagreement'])
  const own = at({ requests: [request(20)] })
  expect([indexesOf(own), own.stoppedAt]).toEqual([[19, 20, 21, 22], 'request'])
  expect(own.own).toMatchObject([{ subject: 20, nodes: ['n1'], committed: ['n1'] }])
  expect(own.files[0]!.cells.map(([cell]) => cell!.isOwn)).toEqual([false, false, true, false, false])
  expect(indexesOf(at({ requests: [request(20)], stops: [] }))).toEqual([27, 28, 29, 30])
  expect([indexesOf(at({ upTo: 2 })), at({ upTo: 2 }).later]).toEqual([[1, 2, 3, 4], { upTo: 8, count: 26 }])
})

test('of 10,000 entries, a repeated query reads only a few, also while the request is in no file', () => {
  const disk = raftDisk(ones(10_000))
  const log = disk.get('log')!
  const [get, query] = [log.get.bind(log), diskQuery({ requests: [request(5), request(20_000)] })]
  expect(indexesOf(readDisks(raftDisks([disk], [10_000]), query))).toEqual([4, 5, 6, 7])
  let reads = 0
  log.get = (key) => (reads++, get(key))
  readDisks(raftDisks([disk], [10_000]), query)
  expect(reads).toBeLessThan(100)
})

test('a damaged or misshapen row is shown as damaged, a compacted entry as its snapshot, and a wiped disk as empty', () => {
  const [damaged, compacted] = [raftDisk(ones(3)), raftDisk(ones(3))]
  damaged.get('log')!.set(1, markOf('corrupt')).set(2, { kind: 'command' })
  compacted.get('log')!.delete(1)
  compacted.get('snapshot')!.set('last', { index: 1 })
  const table = readDisks(raftDisks([damaged, compacted, new Map()], [null, 3, null]), diskQuery())
  expect(shownRows(table).map((row) => row.slice(1, 3))).toEqual([
    ['damaged', 'damaged'],
    ['snapshot', 'x=21/term 1'],
    ['–', '–'],
  ])
  expect(table.files.map(({ state }) => state)).toEqual(['readable', 'readable', 'empty'])
})

test('in two-phase commit, only the file with the commit record says that the transfer committed', () => {
  const record = { participants: ['n2'], client: 'c1', seq: 4, text: 'a1→a2 25' }
  const disks = [
    { commits: { '1.8': record } },
    {
      accounts: { a1: 87, a4: 100 },
      prepared: { '1.8': { writes: [{ account: 'a1', balance: 62, delta: -25 }] } },
    },
    { accounts: { a3: 113 } },
  ]
  const table = tableOf(commitLayout, disks, { requests: [request(4)] })
  expect(titlesOf(table)).toEqual(['Balances, total 300', 'T1-8: a1→a2 25'])
  expect(shownRows(table)).toEqual([
    ['–', 'commit/the decision'],
    ['87/a1 locked + 100/a4', 'voted yes/a1: 87 → 62'],
    ['113/a3', '–'],
  ])
  expect(table.own).toMatchObject([{ nodes: ['n1', 'n2'], committed: ['n1'] }])
})

test.for([
  ['a1: T1-8', '87/a1 locked'],
  ['a10: T1-9', '87/a1'],
  ['–', '87/a1'],
])('a prepared account of a node with the locks %s is shown as %s', ([value, expected]) => {
  const prepared = { '1.8': { writes: [{ account: 'a1', balance: 62, delta: -25 }] } }
  const view = { log: [], facts: [{ label: 'two-phase-commit.fact.locks', value }] }
  const nodes = [{ node: 'n2', view, disk: imageOf({ accounts: { a1: 87 }, prepared }) }]
  const table = readDisks(imageSource({ tables: {}, disk: commitLayout }, nodes as never, null), diskQuery())
  expect(shownRows(table)[0]![0]).toBe(expected)
})

test('a participant that has aborted the user’s transfer shows it, but is not counted as holding it', () => {
  const disk = imageOf({ prepared: { '1.8': { writes: [] } } })
  const nodeWith = (node: string, view) => ({ node, view, disk })
  const nodes = [
    nodeWith('n1', null),
    nodeWith('n2', { facts: [], log: [{ index: 'T1-8', status: 'decided' }] }),
  ]
  const table = readDisks(
    imageSource({ tables: {}, disk: commitLayout }, nodes, null),
    diskQuery({ requests: [{ ...request(4), subject: '1.8' }] }),
  )
  expect(table.files[1]!.cells[1]).toMatchObject([{ isOwn: true }])
  expect(table.own).toMatchObject([{ nodes: ['n1'] }])
})

test.each([
  ['abort', []],
  ['commit', ['n1']],
])('a shard’s record to %s counts as holding the user’s transfer on %j', (decision, nodes) => {
  const value = { kind: 'finish', txid: '1.8', decision }
  const entry = { term: 1, kind: 'command', operation: { f: 'append', value } }
  const node = { node: 'n1', view: null, disk: new Map([['s1.log', new Map([[1, entry]])]]) }
  const source = imageSource({ tables: { 's1.log': 'integer' }, disk: shardedLayout }, [node], null)
  const table = readDisks(source, diskQuery({ requests: [{ ...request(4), subject: '1.8' }] }))
  expect(table.own).toMatchObject([{ nodes }])
})

test('a total that is not the bank’s opening total is marked, and names that total', () => {
  const table = tableOf(commitLayout, [{ accounts: { a1: 88 } }, { accounts: { a2: 100 } }])
  expect([titlesOf(table), table.columns[0]!.isWrong]).toEqual([['Total 188, not 200'], true])
})

test('the columns stop at the decree of the user’s proposal while the files hold only promises for it', () => {
  const row = { promised: { round: 1, node: 'n1' }, vote: null }
  const requests = [{ ...request(1), operation: { f: 'propose', key: 'u1', value: 42 } }]
  const table = tableOf(paxosLayout, [{ acceptor: { d11: row, u1: row } }], { requests, width: 3.7 })
  expect(titlesOf(table)).toEqual(['u1 promised', 'u1 accepted', 'u1 learned'])
  expect(table.own).toMatchObject([{ nodes: [] }])
})

test('the columns follow the decree that a node is proposing for, or else the one that was written last', () => {
  const row = { promised: { round: 1, node: 'n1' }, vote: null }
  const disk = imageOf({ acceptor: { d1: row, d2: row, d3: row } })
  const activity = { ...noDiskActivity(), recent: ['d3', 'd2'].map((key) => ({ table: 'acceptor', key })) }
  const firstTitle = (view) =>
    titlesOf(
      readDisks(
        imageSource({ tables: {}, disk: paxosLayout }, [{ node: 'n1', view, disk }], activity),
        diskQuery({ width: 3.7 }),
      ),
    )[0]
  const facts = [
    { label: 'paxos.fact.decree', value: 'd1' },
    { label: 'paxos.fact.ballot', value: '1.n1' },
  ]
  expect([firstTitle({ facts }), firstTitle(null)]).toEqual(['d1 promised', 'd2 promised'])
})

test('PBFT calls no committed request prepared, and has no column for a view that no file has saved', () => {
  const order = { view: 0, digest: 'ab', request: request(1) }
  const entry = { accepted: order, prepared: { prePrepare: order } }
  const disk = new Map([['log', new Map([1, 2].map((seq) => [seq, entry]))]])
  const nodes = [{ node: 'n1', disk, view: { progress: { decided: 1 }, log: [] } }]
  const table = readDisks(imageSource({ tables: {}, disk: pbftLayout }, nodes as never, null), diskQuery())
  expect(shownRows(table)).toEqual([['x=0/view 0', 'x=0/prepared']])
})

test('siblings that do not fit their cell are counted, and the legend says what a dashed cell is', () => {
  const siblings = (...values: number[]) =>
    values.map((value, i) => ({ dot: [`n${i + 1}`, 1], past: {}, value, stamp: 0 }))
  const table = tableOf(dynamoLayout, [{ versions: { a: siblings(1, 4), b: siblings(4, 5, 10, 15) } }])
  const cells = table.files[0]!.cells.flat()
  expect(cells.map(({ text }) => formatText(text, 'en'))).toEqual(['1 | 4', '4 siblings'])
  expect(formatText(cells[1]!.status!, 'en')).toContain('4 | 5 | 10 | 15')
  expect(formatText(table.legend.open!, 'en')).toBe('a hint, kept for another node')
})

test('a protocol without a layout shows the rows that were written last, by name', () => {
  const disk = imageOf({ data: { a: 1, b: [1, 2, 3], c: 'x'.repeat(500), d: 4 } })
  const activity = {
    ...noDiskActivity(),
    recent: ['c', 'd', 'b', 'c'].map((key) => ({ table: 'data', key })),
  }
  const source = imageSource({ tables: { data: 'name' } }, [{ node: 'n1', view: null, disk }], activity)
  const table = readDisks(source, diskQuery({ width: 4.3, file: { node: 'n1', table: null, offset: 0 } }))
  expect(shownRows(table)).toEqual([['…3]/3 items', `"${'x'.repeat(78)}…`]])
  expect(table.listing!.rows.map(({ key }) => key)).toEqual(['c', 'b', 'd', 'a'])
})

test('a saved object takes both lines of its cell, and a wider column if it needs one', () => {
  const disk = imageOf({ data: { a: { term: 2, votedFor: 'n3' }, b: { 'k 1': 1 } } })
  const source = imageSource({ tables: { data: 'name' } }, [{ node: 'n1', view: null, disk }], null)
  const shown = readDisks(source, diskQuery())
  expect(shownRows(shown)).toEqual([['{term:2,/votedFor:"n3"}', '{"k 1":1}']])
  expect(shown.columns[0]!.width).toBeGreaterThan(shown.columns[1]!.width)
})

test('a transfer that one participant never committed keeps its column, and is not called erased', () => {
  const disks = [
    {},
    { accounts: { a1: 75 }, decisions: { '1.8': 'commit' } },
    { accounts: { a2: 100 }, node: { floor: '1.9' } },
  ]
  expect(shownRows(tableOf(commitLayout, disks)).map((row) => row[1])).toEqual(['–', 'commit', '–'])
})

test('a decision that a participant has not heard keeps its column before newer transactions', () => {
  const record = { participants: ['n2'], client: 'c1', seq: 4, text: 'a1→a2 25' }
  const prepared = Object.fromEntries(['1.8', '1.9', '1.10'].map((txid) => [txid, { writes: [] }]))
  const table = tableOf(commitLayout, [{ commits: { '1.8': record } }, { prepared }])
  expect(indexesOf(table)).toEqual(['1.8', '1.10'])
})

test('an acceptor’s value is green if another node has learned it, and another value is not', () => {
  const ballot = { round: 1, node: 'n1' }
  const disks = [7, 8].map((value) =>
    imageOf({ acceptor: { d1: { promised: ballot, vote: { ballot, value } } } }),
  )
  const learner = new Map([['learned', new Map([[1, { key: 'd1', value: 7 }]])]])
  const nodes = [learner, ...disks].map((disk, i) => ({ node: `n${i + 1}`, view: null, disk }))
  const table = readDisks(imageSource({ tables: {}, disk: paxosLayout }, nodes, null), diskQuery())
  expect(marksOf(table)).toEqual(['– done', 'done –', 'open –'])
})

test.each([
  ['x=12345', 1, 4],
  ['balance=250', 1.5, 2],
  ['城市="上海"', 1.25, 3],
  ['x'.repeat(60), 3, 1],
])('a column with %s is %f entries wide, so that %i fit in the room of four', (text, width, count) => {
  const layout = logLayout<string>({
    table: 'log',
    word: 'entry',
    look: (entry) => ({ text: entry, identity: entry }),
    fixedColumns: () => [],
  })
  const disk = new Map([['log', new Map(ones(6).map((_, i) => [i + 1, text]))]])
  const source = imageSource(
    { tables: { log: 'index' }, disk: layout },
    [{ node: 'n1', view: null, disk }],
    null,
  )
  expect(readDisks(source, diskQuery({ width: 4 })).columns.map((column) => column.width)).toEqual(
    ones(count).fill(width),
  )
})

test.for([
  ['decided', 'Total 190, not 200'],
  ['pending', 'Balances'],
])('a transfer that one file has applied, and another has as %s, gives the title %s', ([status, title]) => {
  const applied = imageOf({ accounts: { a1: 90 }, decisions: { '1.8': {} } })
  const prepared = imageOf({ accounts: { a2: 100 }, prepared: { '1.8': { writes: [] } } })
  const nodes = [
    { node: 'n2', view: null, disk: applied },
    { node: 'n3', view: { facts: [], log: [{ index: 'T1-8', status }] }, disk: prepared },
  ]
  const source = imageSource({ tables: {}, disk: commitLayout }, nodes as never, null, 2)
  expect(titlesOf(readDisks(source, diskQuery()))[0]).toBe(title)
})

test.for([
  [{}, 'Balances'],
  [{ accounts: { a3: 100 } }, 'Total 279, not 300'],
])('a bank of three accounts, of which a wiped file has %o, has the title %s', ([tables, title]) => {
  const disks = [imageOf({ accounts: { a1: 79, a2: 100 } }), imageOf(tables)]
  const nodes = disks.map((disk, i) => ({ node: `n${i + 2}`, view: null, disk }))
  const source = imageSource({ tables: {}, disk: commitLayout }, nodes, null, 3)
  expect(titlesOf(readDisks(source, diskQuery()))[0]).toBe(title)
})
