import { expect, test } from 'vitest'
import { runSeed } from '../../../src/core/campaign/seed-runner.ts'
import { seedResult } from '../../../src/host/campaigns/seed-result.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

const raftWith = (change: object) =>
  validExperiment({
    name: 'Raft',
    protocol: 'raft',
    nodes: 3,
    driver: 'simulated',
    durationSeconds: 3,
    ...change,
  })

test('a run that replaces its leader has the time from the crash to the takeover, and has recovered', () => {
  const experiment = raftWith({ faults: [{ kind: 'crash', target: 'leader', atMs: 1000 }] })
  const { measures, facts, neverRecovered } = seedResult(experiment)
  expect(measures.failoverMs).toBeCloseTo(runSeed(experiment).measures.leaders[1]!.timeUs / 1000 - 1000)
  expect(neverRecovered).toBe(false)
  expect(facts).not.toHaveProperty('finalOutageMs')
})

test('a takeover that needs the healing after the workload is no failover', () => {
  const faults = [
    { kind: 'crash', target: 'leader', atMs: 1000 },
    { kind: 'loss', links: 'all', probability: 1, atMs: 1000 },
  ]
  const { measures, facts } = seedResult(raftWith({ faults }))
  expect(measures.failoverMs).toBeNull()
  expect(facts!.finalOutageMs! / 1000).toBeCloseTo(2, 0)
})

test('an outage that lasts to the end counts as never recovered, although no fault caused it', () => {
  const next = { type: 'AppendEntries', count: null }
  const deeds = [{ kind: 'intercept', next, how: { kind: 'drop' }, atMs: 1000 }]
  const { facts, neverRecovered } = seedResult(raftWith({ deeds, config: { read: 'log' } }))
  expect(neverRecovered).toBe(true)
  expect(facts!.finalOutageMs! / 1000).toBeCloseTo(2, 0)
})

test.each([
  ['a delay of the whole run describes the network, and is no fault that the run missed', null, 0],
  ['a delay that ends is a fault, which the run missed', 2000, 1],
])('on a link without messages, %s', (_, untilMs, missed) => {
  // Two followers do not talk to each other, and n1 is elected before their timers can fire.
  const deeds = [{ kind: 'fire', node: 'n1', timer: 'election', atMs: 10 }]
  const faults = [{ kind: 'delay', links: 'n2>n3', meanMs: 20, atMs: 0, untilMs }]
  const { facts } = seedResult(raftWith({ deeds, faults }))
  expect(facts!.inertFaults).toBe(missed)
  expect(facts!.ineffective ?? []).toHaveLength(missed)
})
