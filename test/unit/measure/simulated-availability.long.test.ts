import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { baselineOf } from '../../../src/core/experiment/deadline.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { measureRun } from '../../../src/host/recording/remeasure.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

const raftExperiment = (change: object) =>
  validExperiment({
    name: 'test',
    protocol: 'raft',
    driver: 'simulated',
    recording: 'light',
    seed: 5,
    ...change,
  })

function simulate(change: object) {
  const experiment = raftExperiment(change)
  const events: TraceEvent[] = []
  new Simulation({ ...runSetup(experiment), fingerprinted: false }, (event) => events.push(event)).run()
  return measureRun(experiment, events)
}

const linkDelay = (meanMs: number) => ({
  kind: 'delay',
  links: 'all',
  meanMs,
  jitterMs: meanMs / 4,
  atMs: 0,
  untilMs: null,
})
const quarterOfRun = { atMs: 5_000, untilMs: 10_000 }
const slowLinks = { config: { electionTimeoutMs: 1_000 }, faults: [linkDelay(100)] }
const loads = [
  { clients: 1, ratePerSecond: 20 },
  { clients: 5, ratePerSecond: 20 },
  { clients: 50, ratePerSecond: 20 },
  { clients: 50, ratePerSecond: 200 },
]

describe('a healthy cluster is 100 % available', () => {
  const healthy = { availability: 1, outages: [] }

  it.each(protocolInfos.map(({ id }) => id))('%s', (protocol) => {
    expect(simulate({ protocol, durationSeconds: 4, faults: [linkDelay(8)] })).toMatchObject(healthy)
  })

  it.each([...loads, { clients: 2, ratePerSecond: 1 }, { clients: 8, ratePerSecond: null }])(
    'Raft on 100 ms links, %j',
    (workload) => {
      expect(simulate({ ...slowLinks, workload })).toMatchObject(healthy)
    },
  )
})

describe.each(loads)('with %j', (workload) => {
  it('losing the majority for a quarter of the run gives about 75 %', () => {
    const measures = simulate({ workload, faults: [{ kind: 'crash', target: 'majority', ...quarterOfRun }] })
    // A client that gave up counts as unserved until it asks again, half a pause later on average.
    const pauseShare = workload.clients / workload.ratePerSecond / 2 / 20
    expect(Math.abs(measures.availability! - 0.75)).toBeLessThan(0.025 + pauseShare)
    expect(measures.outages).toHaveLength(1)
    expect(measures.recoveries[0]!.recoveryMs).toBeGreaterThanOrEqual(5_000)
  })

  it('a half-second failover is an outage', () => {
    const faults = [linkDelay(10), { kind: 'crash', target: 'leader', ...quarterOfRun }]
    const measures = simulate({ workload, faults, config: { electionTimeoutMs: 400 }, durationSeconds: 10 })
    const failoverMs = measures.leaders[1]!.timeUs / 1000 - quarterOfRun.atMs
    expect(Math.abs(measures.longestOutageMs - failoverMs)).toBeLessThan(200)
    expect(measures.series.availability).toContain(0)
  })
})

it('two of five clients stranded in a minority give 60 % while the partition lasts', () => {
  const groups = [
    ['n1', 'n2'],
    ['n3', 'n4', 'n5'],
  ]
  const { series } = simulate({
    nodes: 5,
    faults: [{ kind: 'partition', shape: 'groups', groups, clients: 'home', ...quarterOfRun }],
  })
  expect(new Set(series.availability.slice(75, 100))).toEqual(new Set([0.6]))
  expect(new Set(series.availability.slice(120))).toEqual(new Set([1]))
})

it('a cluster without a majority from 0.1 s to 6 s has an outage of about 5.9 s', () => {
  const file = readFileSync(new URL('../../inputs/experiments/no-majority.json', import.meta.url), 'utf8')
  const measures = simulate(JSON.parse(file) as object)
  expect(measures).toMatchObject({ availability: 0, outages: [{ isOpen: true }] })
  expect(Math.abs(measures.longestOutageMs - 5_900)).toBeLessThan(100)
})

it('a light recording gives the same availability as a full one', () => {
  const change = {
    durationSeconds: 7,
    faults: [{ kind: 'crash', target: 'majority', atMs: 2_000, untilMs: 4_000 }],
  }
  const { availability, outages } = simulate({ ...change, recording: 'full' })
  expect(simulate(change)).toMatchObject({ availability, outages })
})

describe('the deadline', () => {
  it('allows for link latency, but not for faults or the seed', () => {
    const deadlineMs = baselineOf(raftExperiment(slowLinks)).deadlineMs
    expect(deadlineMs).toBeGreaterThanOrEqual(2 * 200)
    expect(
      baselineOf(
        raftExperiment({
          ...slowLinks,
          seed: 9,
          faults: [linkDelay(100), { ...linkDelay(400), ...quarterOfRun }],
        }),
      ).deadlineMs,
    ).toBe(deadlineMs)
  })

  it('can be set below the round-trip time, which no request then meets', () => {
    const measures = simulate({ ...slowLinks, deadlineMs: 50 })
    expect(measures.deadlineMs).toBe(50)
    // Only a client's first late success serves it, until its next request.
    expect(
      measures.curves!.served.filter(
        ({ fromUs, value }) => fromUs > 1000 * (measures.startupMs! + 2_000) && value !== 0,
      ),
    ).toEqual([])
    expect(measures.curves!.served.at(-1)!.value).toBe(0)
  })

  it('cannot be 0', () => {
    expect(() => raftExperiment({ deadlineMs: 0 })).toThrow(/deadlineMs: 0 /)
  })
})
