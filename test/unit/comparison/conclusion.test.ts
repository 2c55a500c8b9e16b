import { describe, expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { compareRows, type RowInput } from '../../../src/core/comparison/comparison.ts'
import { conclusionOf, conclusionText } from '../../../src/core/comparison/conclusion.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { mode, replicationModes, rowOf } from './compared-rows.ts'

const experiment = validExperiment({ name: 'Modes', protocol: 'primary-backup' })
const textOf = (rows: readonly RowInput[], language = 'en', change = {}) =>
  conclusionText(conclusionOf(compareRows(rows), { ...experiment, ...change }, language), language)
const system = (value: string) => [{ path: 'protocol', value }]
const nodes = (value: number) => [{ path: 'nodes', value }]
const lossIn = (count: number) => (seed: number) =>
  seed <= count
    ? ({ data: 'writes', amount: 3, guarantee: 'none' } as const)
    : ({ guarantee: 'none' } as const)

test('the conclusion names the loss first, then its largest price, then what is guaranteed', () => {
  expect(textOf(replicationModes())).toBe(
    'Only asynchronous loses writes. The other two take about 43 ms per request instead of 1.3 ms. True in 20 of 20 seeds. ' +
      'Safe data is guaranteed for semi-synchronous and synchronous. Semi-synchronous and synchronous do not differ clearly.',
  )
  expect(textOf(replicationModes(), 'zh-CN')).toMatch(
    /^只有异步会丢失写入。其余两种每个请求耗时约 43 毫秒，而不是 1\.3 毫秒。/,
  )
})

test('a measure that differs is named with both medians and its seeds, and its column shows it', () => {
  const rows = [
    rowOf(system('raft'), () => ({ longestOutageMs: 139 })),
    rowOf(system('multi-paxos'), (seed) => ({ longestOutageMs: seed <= 15 ? 267 : seed <= 18 ? 120 : 139 })),
  ]
  expect(textOf(rows)).toMatch(
    /^Multi-Paxos has a longest outage of about 267 ms, against 139 ms for Raft\. True in 15 of 20 seeds\./,
  )
  expect(compareRows(rows).shown.service).toBe('longestOutageMs')
})

test('a second drawback of the same rows does not name the better rows again', () => {
  const rows = [
    rowOf(system('raft'), () => ({ longestOutageMs: 139, messagesPerOperation: 10 })),
    rowOf(system('multi-paxos'), () => ({ longestOutageMs: 267, messagesPerOperation: 30 })),
  ]
  expect(textOf(rows)).toContain(
    'against 139 ms for Raft. Multi-Paxos sends about 30 messages per operation instead of 10.',
  )
})

test('two rows that are named together get their figures in the same order', () => {
  const outage = (count: number, longestOutageMs: number) => rowOf(nodes(count), () => ({ longestOutageMs }))
  expect(textOf([outage(3, 6300), outage(5, 5300), outage(7, 600)])).toMatch(
    /^With 3 nodes and 5 nodes, the longest outage is 6\.3 s and 5\.3 s, against 600 ms/,
  )
})

test('several rates of message loss name the setting once', () => {
  const rows = [0, 5, 20].map((value) =>
    rowOf([{ path: 'loss', value }], () => ({ latencyP50Ms: value === 20 ? 9 : 2 })),
  )
  expect(textOf(rows)).toContain('against 2.0 ms with 0 % and 5 % message loss.')
  expect(textOf(rows, 'zh-CN')).toContain('消息丢失 0% 和 5%')
})

test('the tail of the latency is named only between rows that serve their clients alike', () => {
  const hedged = rowOf(system('raft'), () => ({ latencyP99Ms: 73 }))
  const plain = (onTimeShare: number) =>
    rowOf(system('multi-paxos'), () => ({ latencyP99Ms: 145, onTimeShare }))
  expect(textOf([hedged, plain(0.99)])).toMatch(
    /^Multi-Paxos has a p99 latency of about 145 ms, against 73 ms/,
  )
  expect(compareRows([hedged, plain(1)]).differences).toMatchObject([{ measure: 'onTimeShare' }])
})

test('unreadable keys are neither a violation of safety nor zero lost writes', () => {
  const rows = [rowOf(nodes(3), lossIn(20)), rowOf(nodes(5), () => ({ data: 'keys', amount: 3 }))]
  expect(textOf(rows)).toMatch(/^Data is damaged in both cases\. No clear difference/)
  expect(compareRows(rows).rows[1]!.dots.data).toEqual([])
})

test('a higher share on time is no advantage for a row that was available for less of the time', () => {
  const blocked = rowOf(system('raft'), () => ({ onTimeShare: 0.88, availability: 0.33 }))
  const serving = rowOf(system('dynamo'), () => ({ onTimeShare: 0.81, availability: 0.75 }))
  expect(compareRows([blocked, serving]).differences).toEqual([])
})

test('a seed supports a difference only if its own gap is large enough to matter', () => {
  const rows = [rowOf(nodes(3)), rowOf(nodes(5), (seed) => ({ latencyP50Ms: seed <= 12 ? 40 : 2.1 }))]
  expect(compareRows(rows).support).toEqual({ count: 12, of: 20 })
})

describe('no difference is named', () => {
  test('if it shows in every seed, but is too small to matter', () => {
    const rows = [rowOf(nodes(3)), rowOf(nodes(5), () => ({ latencyP50Ms: 2.4, onTimeShare: 0.985 }))]
    expect(textOf(rows)).toMatch(/^No clear difference in 20 seeds\./)
  })

  test('if its probability, 2 in 2 to the 7th, is below 5 % for one pair of rows but not for six', () => {
    const rows = [3, 4, 5, 7].map((count) =>
      rowOf(nodes(count), () => ({ latencyP50Ms: count === 7 ? 9 : 2 }), 7),
    )
    expect(textOf(rows.slice(2))).toMatch(
      /^With 7 nodes, a request takes about 9\.0 ms, against 2\.0 ms with 5 nodes\./,
    )
    expect(textOf(rows)).toMatch(/^7 seeds are too few to name a difference\. It takes at least 8 seeds/)
  })

  test('between single runs, whose damage is still stated', () => {
    expect(textOf(replicationModes(1))).toMatch(
      /^One run each, so there is no winner\..* Asynchronous loses writes in 1 of 1 run\./,
    )
  })

  test('in more than 5 % of comparisons of rows from one wide distribution', () => {
    const random = prng(1, 'equal rows')
    const noise = () => ({
      ...(random.chance(0.5) && ({ data: 'writes', amount: random.integer(1, 50) } as const)),
      onTimeShare: random.integer(50, 100) / 100,
      longestOutageMs: random.integer(0, 2000),
      latencyP50Ms: 2 ** random.integer(0, 6),
    })
    const trials = Array.from({ length: 200 }, () =>
      compareRows([3, 5, 7].map((count) => rowOf(nodes(count), noise))),
    )
    expect(trials.filter(({ differences }) => differences.length > 0).length).toBeLessThanOrEqual(10)
  })
})

test('a rare loss is stated as a fact, and its absence elsewhere is no guarantee', () => {
  expect(textOf([rowOf(nodes(3), lossIn(2)), rowOf(nodes(5), lossIn(0))])).toBe(
    'No clear difference in 20 seeds. With 3 nodes, writes are lost in 2 of 20 runs. ' +
      'With 5 nodes, damage was not seen in 20 runs, but safe data is not guaranteed.',
  )
})

test('"only" needs every other row to be safe in every run', () => {
  expect(textOf([rowOf(nodes(3), lossIn(18)), rowOf(nodes(5), lossIn(0))])).toMatch(
    /^Writes are lost only with 3 nodes\./,
  )
  expect(textOf([rowOf(nodes(3), lossIn(18)), rowOf(nodes(5), lossIn(1))])).toMatch(
    /^With 3 nodes, writes are lost in 90 % of runs, against 5 % with 5 nodes\./,
  )
  const undecided = rowOf(nodes(5), (seed) => (seed === 1 ? { data: 'unknown' } : {}))
  expect(textOf([rowOf(nodes(3), lossIn(20)), undecided])).toMatch(
    /^With 3 nodes, writes are lost in 100 % of decided runs.* With 5 nodes, the safety of the data was not decided in 1 of 20 runs\.$/,
  )
})

test('if every row loses writes, the conclusion says so before it compares the amounts', () => {
  const losing = (value: string, amount: number) => rowOf(mode(value), () => ({ data: 'writes', amount }))
  expect(textOf([losing('asynchronous', 36), losing('semi-synchronous', 5)])).toBe(
    'Both lose writes. Asynchronous loses about 36 writes per run, against 5 for semi-synchronous. True in 20 of 20 seeds.',
  )
})

test('a single row gets its answers over all seeds', () => {
  expect(textOf([rowOf([], lossIn(4))])).toBe(
    'Writes are lost in 4 of 20 runs. 99.0 % of requests are on time, and a request takes about 2.0 ms.',
  )
})

test.each([
  [
    rowOf(system('pbft'), (seed) => ({ schedule: seed <= 7 ? 'other' : 'same' })),
    'not meet the same faults in 7 of 20 seeds',
  ],
  [rowOf(system('pbft'), () => ({ inertFaults: 1 })), 'on PBFT, a fault had no effect'],
  [
    { ...rowOf(system('pbft')), rejectsOperations: true },
    'not meet the same workload: PBFT rejects compare-and-set',
  ],
  [rowOf(system('pbft'), () => ({ guarantee: 'beyond' })), 'beyond the fault model of PBFT'],
  [{ ...rowOf(system('pbft'), undefined, 0), problem: textFor('x.y') }, 'PBFT cannot run this experiment'],
])('an unequal comparison has a warning (%#)', (row, warning) => {
  expect(textOf([rowOf(system('raft')), row])).toContain(warning)
})

test('rows that vary the faults are not warned of having different ones', () => {
  const rows = [0, 5].map((value) => rowOf([{ path: 'loss', value }], () => ({ schedule: String(value) })))
  expect(compareRows(rows).unequalSchedules).toBe(0)
})

test('above 40 seeds, runs of about one value share a dot, and none is left out', () => {
  const { dots } = compareRows(replicationModes(50)).rows[0]!
  expect(dots.data.map(({ count }) => count)).toEqual(Array.from({ length: 10 }, () => 5))
  expect(dots.cost).toMatchObject([{ value: 1.3, count: 50 }])
})

test('a system is not blamed for its injected bug, nor credited with settings that the others lack', () => {
  const rows = [rowOf(system('raft'), lossIn(20)), rowOf(system('multi-paxos'))]
  const raft = { protocol: 'raft', config: {} }
  expect(textOf(rows, 'en', { ...raft, mutant: 'keeps-log-in-memory' })).toMatch(
    /^Only Raft with the injected bug loses writes\./,
  )
  const warning = 'Only Raft has this experiment’s settings; the other systems have their defaults.'
  expect(textOf(rows, 'en', { ...raft, config: { preVote: false } })).toContain(warning)
  expect(textOf(rows, 'en', { ...raft, config: { preVote: true } })).not.toContain(warning)
})

test('shares of runs with different kinds of damage are not given one kind', () => {
  const stale = rowOf(nodes(5), (seed) => (seed <= 6 ? { data: 'reads', amount: 1 } : {}))
  expect(textOf([rowOf(nodes(3), lossIn(20)), stale])).toMatch(
    /^With 3 nodes, data is damaged in 100 % of runs, against 30 % with 5 nodes\./,
  )
})

test('undecided runs are mentioned beside damage, with the reason of the first', () => {
  const doubt = textFor('data.unread.detail')
  const row = rowOf([], (seed) => (seed <= 4 ? lossIn(4)(seed) : seed > 17 ? { data: 'unknown', doubt } : {}))
  expect(textOf([row])).toMatch(/not decided in 3 of 20 runs\. Seed 18: The final reads failed\.$/)
})

test('one lost write is singular', () => {
  const losing = (count: number, amount: number) => rowOf(nodes(count), () => ({ data: 'writes', amount }))
  const rarely = rowOf(nodes(5), (seed) => (seed <= 8 ? { data: 'writes', amount: 1 } : {}))
  const comparison = compareRows([losing(3, 1), rarely])
  const differences = [{ measure: 'amount', worse: [0], better: [1] }] as const
  expect(conclusionOf({ ...comparison, differences }, experiment, 'en').headline[0]!.text).toBe(
    'With 3 nodes, about 1 write is lost per run, against 0 with 5 nodes.',
  )
})

test.each([
  [
    'workload.policy.hedgeAfterMs',
    [null, 30],
    /^With no hedged reads, .* against 2\.0 ms with reads hedged after 30 ms\./,
  ],
  ['workload.targeting', ['home', 'any'], /^With clients that contact their home node, /],
  ['workload.keys', [1, 2, 3], /^With workload\.keys = 1, .* against 2\.0 ms with 2 and 3\./],
])('the values of %s read as a sentence', (path, values, sentence) => {
  const rows = values.map((value, i) => rowOf([{ path, value }], () => (i === 0 ? { latencyP50Ms: 9 } : {})))
  expect(textOf(rows)).toMatch(sentence)
})

test('a fault setting counts wherever it stands among several changes', () => {
  const rows = ['', 'nodes=5; loss=5'].map((value) =>
    rowOf([{ path: 'changes', value }], () => ({ schedule: value })),
  )
  expect(compareRows(rows).unequalSchedules).toBe(0)
})

test('"only" names a kind of damage only if all the counted runs have it', () => {
  const mixed = rowOf(nodes(3), (seed) => ({ data: seed <= 8 ? 'reads' : 'checks', amount: 1 }))
  expect(textOf([mixed, rowOf(nodes(5))])).toMatch(/^Data is damaged only with 3 nodes\. True in 20 of 20/)
})
