/** Compares both curves with a naive recomputation from the history and the trace. */
import { meanStep } from '../../../src/core/measure/curves/steps.ts'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import type { Measures } from '../../../src/core/measure/measures.ts'
import { nodeIdsOf } from '../../../src/core/model/identity.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { openRunFile } from '../../../src/host/recording/run-file.ts'
import { breadth, isSoak } from '../../soak.ts'
import { releasedCopy } from '../released-fixtures.ts'
import { naiveBehind, stepAt } from './naive-curves.ts'

const links = { kind: 'delay', links: 'all', meanMs: 10, jitterMs: 5, atMs: 0, untilMs: null }
const period = { atMs: 1_000, untilMs: 1_800 }

function simulate(protocol: string, faults: readonly object[], change: object = {}) {
  const { kind, ...system } = systems[protocol] ?? {}
  const experiment = validExperiment({
    name: 'test',
    protocol,
    driver: 'simulated',
    durationSeconds: 3,
    workload: { kind, clients: 3, ratePerSecond: 25, keys: 4 },
    faults: [links, ...faults],
    ...system,
    ...change,
  })
  const events: TraceEvent[] = []
  const { measures } = checkExperiment(experiment, {
    fingerprinted: false,
    onEvent: (event) => events.push(event),
  })
  return { experiment, events, measures, upToDate: measures.curves!.upToDate! }
}

/** Samples every 100 ms, and on both sides of each step. */
function expectNaive(run: { experiment: Experiment; events: readonly TraceEvent[]; measures: Measures }) {
  const { experiment, events, measures } = run
  const endUs = Math.min(experiment.durationSeconds * 1_000_000, events.at(-1)!.timeUs)
  const timesOf = (steps: readonly { fromUs: number }[]): number[] =>
    [
      ...Array.from({ length: 30 }, (_, i) => Math.round(((i + 0.5) * endUs) / 30)),
      ...steps.flatMap(({ fromUs }) => [fromUs - 1, fromUs]),
    ].filter((atUs) => atUs >= 0 && atUs < endUs)
  const { upToDate } = measures.curves!
  const behindAt = naiveBehind(experiment.protocol, nodeIdsOf(experiment), events)
  const counted = timesOf(upToDate!).filter((atUs) => (stepAt(upToDate!, atUs)?.value ?? null) !== null)
  expect(counted.length).toBeGreaterThan(9)
  expect(counted.map((atUs) => [atUs, stepAt(upToDate!, atUs)!.behind])).toEqual(
    counted.map((atUs) => [atUs, behindAt(atUs)]),
  )
}

/** Logs take snapshots often, so that nodes catch up from them. */
const systems: Record<string, { kind?: string; config?: object; nodes?: number }> = {
  raft: { kind: 'set', config: { snapshotEvery: 5 } },
  'multi-paxos': { kind: 'set', config: { snapshotEvery: 5, slotsKept: 2 } },
  pbft: { kind: 'set', config: { checkpointEvery: 4 } },
  'primary-backup': { kind: 'set', config: { mode: 'asynchronous', recordsKept: 10 } },
  paxos: { kind: 'decree' },
  'two-phase-commit': { kind: 'bank' },
  'three-phase-commit': { kind: 'bank' },
  dynamo: { kind: 'siblings', config: { N: 3, virtualNodes: 8 } },
  'multi-primary': { kind: 'kv' },
  'publish-subscribe': { kind: 'log' },
}
const schedules = {
  'a partition': [{ kind: 'partition', shape: 'isolate', target: 'n2', ...period }],
  'a wiped disk': [{ kind: 'wipe', target: 'n3', ...period }],
  'a crash': [{ kind: 'crash', target: 'n2', ...period }],
  'lost messages': [{ kind: 'loss', links: 'all', probability: 0.3, ...period }],
}

describe.each(Object.keys(systems))('%s', (protocol) => {
  const turn = Object.keys(systems).indexOf(protocol) % 2
  test.each(Object.entries(schedules).filter((_, index) => isSoak || index === turn))(
    'has the curves of the definition with %s',
    (_, faults) => {
      for (const seed of breadth([1], [1, 2, 3, 4, 5])) expectNaive(simulate(protocol, faults, { seed }))
    },
  )

  test('has every replica up to date and every client served without faults', () => {
    const { served, upToDate } = simulate(protocol, [], { durationSeconds: 2 }).measures.curves!
    expect(served.map(({ value }) => value)).toEqual([1])
    expect(upToDate!.filter(({ value, behind }) => value === null || behind.length > 0)).toEqual([])
  })
})

test.each([
  ['one key', 1, 3],
  ['many keys', 40, 5],
])('Dynamo with %s counts only the nodes that store a written key', (_, keys, expected) => {
  const workload = { kind: 'kv', clients: 3, ratePerSecond: 25, keys }
  const { upToDate, events } = simulate('dynamo', [], { nodes: 5, workload })
  const storing = events.flatMap((event) =>
    event.kind === 'wrote' && event.writes.some(({ table }) => table === 'versions') ? event.node : [],
  )
  expect([upToDate.at(-1)!.value, new Set(storing).size]).toEqual([expected, expected])
})

describe('Raft', () => {
  const valuesOf = (steps: readonly { value: number | null }[]) => steps.map(({ value }) => value)

  test('counts a crashed follower until it misses a write, and again once it has caught up', () => {
    const { upToDate } = simulate('raft', [{ kind: 'crash', target: 'follower', ...period }])
    expect(valuesOf(upToDate)).toEqual([5, 4, 5])
    expect(upToDate[1]!.fromUs).toBeGreaterThan(1_100_000)
  })

  test('with one node is 1 of 1, and 0 once its disk is wiped', () => {
    const run = simulate('raft', [{ kind: 'wipe', target: 'n1', ...period }], { nodes: 1, config: {} })
    expectNaive(run)
    expect(valuesOf(run.upToDate)).toEqual([1, 0])
  })

  test.each([
    ['every node crashed', { kind: 'crash', target: 'all' }],
    [
      'three partitions',
      { kind: 'partition', shape: 'groups', groups: [['n1', 'n2'], ['n3', 'n4'], ['n5']] },
    ],
  ])('with %s serves nobody, and a majority stays up to date', (_, fault) => {
    const run = simulate('raft', [{ ...fault, atMs: 1_000, untilMs: null }])
    expectNaive(run)
    const { served } = run.measures.curves!
    expect(served.at(-1)!.value).toBe(0)
    // Answers that were in flight at the fault arrive within the links' delay.
    expect(served.at(-1)!.fromUs).toBeLessThan(1_030_000)
    expect(Math.min(...run.upToDate.map(({ value }) => value!))).toBeGreaterThanOrEqual(3)
  })

  test('with the traffic off has a gap, except for the user’s request', () => {
    const operation = { f: 'add', key: 's1', element: 4242 }
    const deeds = [
      { kind: 'traffic', ratePerSecond: 0, atMs: 1_000 },
      { kind: 'ask', client: 'c1', operation, byUser: true, atMs: 1_500 },
      { kind: 'traffic', ratePerSecond: 20, atMs: 2_000 },
    ]
    const run = simulate('raft', [], { format: 3, deeds })
    expectNaive(run)
    const { served } = run.measures.curves!
    expect([0.9, 1.4, 1.51, 1.9, 2.9].map((at) => stepAt(served, at * 1e6)!.value)).toEqual([
      1,
      null,
      1,
      null,
      1,
    ])
  })

  test.each([0, 700])('has a lost quorum in the gap if the traffic is off from %i ms', (atMs) => {
    const deeds = [{ kind: 'traffic', ratePerSecond: 0, atMs }]
    const crashOf = (target: string) =>
      simulate('raft', [{ kind: 'crash', target, ...period }], { format: 3, deeds }).measures
    const { curves, quorum } = crashOf('majority')
    expect(curves!.noQuorum).toEqual([{ fromUs: 1_000_000, untilUs: expect.closeTo(1_800_000, -5) }])
    expect(quorum === null).toBe(atMs === 0)
    expect(crashOf('n1').curves!.noQuorum).toBeUndefined()
  })

  test('takes a missing majority of Paxos for a lost quorum, but not a missing proposer', () => {
    const idle = { format: 3, deeds: [{ kind: 'traffic', ratePerSecond: 0, atMs: 0 }] }
    const noQuorumAfter = (target: string, config: object) =>
      simulate('paxos', [{ kind: 'crash', target, ...period }], { ...idle, config }).measures.curves!.noQuorum
    expect(noQuorumAfter('majority', {})).toHaveLength(1)
    expect(noQuorumAfter('n1', { proposers: 1 })).toBeUndefined()
  })

  test('counts an added node from the time at which it is a member', () => {
    const deeds = [{ kind: 'addNode', node: 'n4', atMs: 1_000 }]
    const { upToDate } = simulate('raft', [], { format: 3, nodes: 4, config: { initialVoters: 3 }, deeds })
    const totalAt = (atUs: number) => stepAt(upToDate, atUs)!.value! + stepAt(upToDate, atUs)!.behind.length
    expect([totalAt(900_000), totalAt(2_900_000), upToDate.at(-1)!.value]).toEqual([3, 4, 4])
  })

  test('is not counted once a node lies, nor in a light recording', () => {
    const { upToDate } = simulate('raft', [{ kind: 'corrupt', links: 'all', probability: 0.01, ...period }])
    expect(upToDate.at(-1)).toEqual({ fromUs: 1_000_000, value: null, behind: [] })
    expect(simulate('raft', [], { recording: 'light' }).upToDate).toBeNull()
  })
})

test('asynchronous replication falls to the old primary alone, and to zero when that rejoins', () => {
  const faults = [{ kind: 'partition', shape: 'isolate', target: 'leader', clients: 'everywhere', ...period }]
  const run = simulate('primary-backup', faults)
  expectNaive(run)
  expect(run.measures.consistency.lostWrites).toBeGreaterThan(0)
  expect(run.upToDate.map(({ value }) => value)).toContain(1)
  expect(run.upToDate.at(-1)!.value).toBe(0)
})

test.each(['sharding', 'erasure-coded', 'membership'])('%s has no replicas to count', (protocol) => {
  expect(simulate(protocol, [], { durationSeconds: 1, workload: {} }).upToDate).toBeNull()
})

const releases = ['c4898be6', '6c409736', '28ac5f2d', '001e295a', '79d9bcb0', '14b05486']

test.each(isSoak ? releases : [releases[0]!, releases.at(-1)!])(
  'a run of release %s gets both curves from its trace',
  (release) => {
    const file = openRunFile(join(releasedCopy(release, 'runs'), 'raft-simulated.faultline'), 'trusting')
    try {
      const { measures } = file.record
      expectNaive({ experiment: file.record.experiment, events: [...file.trace], measures })
    } finally {
      file.close()
    }
  },
)

test.each(['commit', 'new-decrees', 'raft-live'])(
  'the run %s of release 0.6.0 is shown with the corrected curves',
  (name) => {
    const file = openRunFile(join(releasedCopy('9a6ca551', 'runs'), `${name}.faultline`), 'trusting')
    try {
      const { measures } = file.record
      const endUs = file.record.experiment.durationSeconds * 1_000_000
      expect(meanStep(measures.curves!.served, endUs).value).toBeCloseTo(measures.availability!, 9)
      expect(measures.curves!.reads!.count).toBeGreaterThan(0)
    } finally {
      file.close()
    }
  },
)

test.each([
  [true, ['n3']],
  [false, []],
])('a node that has missed no write is behind only if its crash is permanent: %s', (permanent, behind) => {
  const { upToDate, events } = simulate('raft', [{ kind: 'crash', target: 'n3', atMs: 2_000, permanent }], {
    deeds: [{ kind: 'traffic', ratePerSecond: 0, atMs: 1_000 }],
  })
  expect([1_999_999, 2_000_000, 2_900_000].map((atUs) => stepAt(upToDate, atUs)!.behind)).toEqual([
    [],
    behind,
    behind,
  ])
  expect(events.some(({ kind, timeUs }) => kind === 'started' && timeUs > 2_000_000)).toBe(!permanent)
})
