import { expect, test } from 'vitest'
import { nemesisSchedule } from '../../../../../src/tools/systems/core/fault/nemesis-schedule.ts'
import { maelstromDefaults, nemeses } from '../../../../../src/core/model/external/maelstrom-settings.ts'
import { durationSecondsMax } from '../../../../../src/core/model/settings/run-length.ts'
import { thinkingTime } from '../../../../../src/core/workload/client-timing.ts'
import { maelstromSources } from '../../../../../src/tools/systems/core/workload/maelstrom-sources.ts'
import { maelstromExperiment } from '../../../../../src/tools/systems/host/maelstrom-experiment.ts'

test("the defaults are Maelstrom's", () => {
  expect(maelstromExperiment({ workload: 'broadcast' })).toMatchObject({
    nodes: 5,
    durationSeconds: 60,
    faults: [],
    workload: { clients: 5, ratePerSecond: 5, targeting: 'home', policy: { timeoutMs: 5_000, retries: 0 } },
  })
  expect(
    maelstromExperiment({ workload: 'lin-kv', nodeCount: 3, concurrency: '2n', latency: 200 }),
  ).toMatchObject({
    workload: { clients: 6, policy: { timeoutMs: 2_000 } },
  })
})

test.each(['linearizable', 'sequential', 'PRAM', 'serializable'])(
  'lin-kv accepts the consistency model %s, and is checked for linearizability',
  (model) =>
    expect(maelstromExperiment({ workload: 'lin-kv', consistencyModels: [model] }).checks).toBeNull(),
)

test("Elle's aliases for isolation levels are accepted", () => {
  const consistencyModels = ['PL-1', 'pl-2', 'PL-2.99', 'conflict-serializable', 'PL-3', 'PL-SS']
  expect(maelstromExperiment({ workload: 'txn-list-append', consistencyModels }).checks).toEqual([
    'read-uncommitted',
    'read-committed',
    'repeatable-read',
    'serializable',
    'strict-serializable',
    'ok-fraction',
  ])
})

test('with rate 0, no client sends a request in the longest run', () => {
  const { workload } = maelstromExperiment({ workload: 'lin-kv', nodeCount: 1, rate: 0 })
  expect(thinkingTime(workload).from).toBeGreaterThan(durationSecondsMax * 1_000_000)
})

test.each([2, 3, 5])('every nemesis makes a valid experiment with %i nodes', (nodeCount) => {
  const { faults } = maelstromExperiment({
    workload: 'echo',
    nodeCount,
    nemesis: nemeses,
    nemesisInterval: 1,
    seed: 1,
  })
  expect(new Set(faults.map(({ kind }) => kind))).toEqual(
    new Set(['partition', 'crash', 'pause', 'loss', 'duplicate']),
  )
})

test('a nemesis alternates between faulty and healthy periods, each with the interval as its mean', () => {
  const faults = nemesisSchedule({
    nemeses: ['partition'],
    intervalMs: 100,
    durationMs: 400_000,
    nodes: ['n0', 'n1', 'n2', 'n3', 'n4'],
    seed: 1,
  })
  const times = faults.flatMap(({ atMs, untilMs }) => [atMs, untilMs ?? 400_000])
  expect(times).toEqual(times.toSorted((a, b) => a - b))
  expect(400_000 / times.length).toBeCloseTo(100, -1)
})

test('generated transactions respect the maximum length and the maximum writes per key', () => {
  const settings = {
    ...maelstromDefaults,
    workload: 'txn-list-append',
    maxTxnLength: 3,
    maxWritesPerKey: 5,
  } as const
  const sourceOf = maelstromSources({ ...settings, nodes: 1, keyCount: 2, seed: 1 })
  const txns = Array.from({ length: 500 }, (_, i) => sourceOf(i % 2).next()).map((operation) =>
    operation.f === 'txn' ? operation.steps : [],
  )
  expect(new Set(txns.map((steps) => steps.length))).toEqual(new Set([1, 2, 3]))
  const writes = txns.flat().filter(([f]) => f === 'append')
  expect(new Set(writes.map((step) => JSON.stringify(step))).size).toBe(writes.length)
  expect(new Set(writes.map(([, , value]) => value))).toEqual(new Set([1, 2, 3, 4, 5]))
})
