/**
 * Compares a preset's live run with its simulation. A machine may stall any thread for any time, so the tests compare
 * only results that scheduling cannot change, and a live run lasts until it has made enough progress.
 *
 * Presets whose violation depends on exact timing, such as lost-write, are left out.
 */
import { describe, expect, test, type TestContext } from 'vitest'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { checkRun } from '../../src/core/experiment/run-checker.ts'
import { runSetup } from '../../src/core/experiment/run-setup.ts'
import type { Verdict } from '../../src/core/model/verdict.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { readPresets } from '../../src/host/presets/presets.ts'
import { isSoak } from '../soak.ts'
import { threeSites, withSites } from '../unit/experiment/site-fixtures.ts'
import { LiveTrial } from './live-trial.ts'

const presets = readPresets(expect.unreachable)
const experimentOf = (id: string): Experiment => presets.find((preset) => preset.id === id)!.experiment

/** Presets that violate no guarantee, and the seconds to which they are shortened: enough for timeouts to expire in a fault. */
const chosen = Object.entries({
  'leader-dies': 4,
  'two-phase-commit-coordinator-dies': 4,
  'pbft-equivocating-primary': 4,
  'minority-cut-off': 5,
  'three-phase-commit-coordinator-dies': 8,
  'membership-one-bad-link': 4,
  'lease-lock-fencing': 6,
  'paxos-minority-crash': 4,
  'dynamo-strict-quorums': 4,
  'dynamo-siblings': 4,
  'primary-backup-synchronous': 4,
  'primary-backup-semi-synchronous': 4,
  'sharded-commit-coordinator-dies': 5,
  'consensus-lock-paused-holder': 5,
  'sharding-ring': 4,
})

/** Every other protocol is compared by its first preset that has a fault and violates no guarantee. */
const others = protocols
  .filter(({ id }) => !chosen.some(([preset]) => experimentOf(preset).protocol === id))
  .flatMap(({ id }) =>
    presets
      .filter(
        ({ expected, experiment }) =>
          experiment.protocol === id && expected === 'ok' && experiment.faults.length > 0,
      )
      .slice(0, 1),
  )
const safe = [...chosen, ...others.map(({ id }): [string, number] => [id, 4])]

/** Presets with one fault, under which any progress of all clients violates a check. */
const violating = [
  'publish-subscribe-fire-and-forget',
  'multi-primary-last-writer-wins',
  'retried-transaction',
]

test('the soak run compares every protocol', () => {
  const compared = new Set(safe.map(([id]) => experimentOf(id).protocol))
  expect([...compared].sort()).toEqual(protocols.map(({ id }) => id).sort())
})

describe('a live run', () => {
  // live-storm.long.test.ts runs every protocol live.
  test.for(isSoak ? safe : safe.slice(0, 2))(
    'of %s passes the guaranteed checks that its simulation passes',
    async ([id, seconds], context) => {
      const experiment = shortened(withLessContention(experimentOf(id)), seconds)
      const expected = guaranteed(simulatedVerdicts(experiment))
      const trial = await start(experiment, context)
      await trial.first(({ timeUs }) => timeUs >= seconds * 1_000_000)
      await trial.acknowledged(10)
      const verdicts = checkRun(experiment, await trial.finish()).verdicts

      trial.expectReplayToMatch()
      expect(trial.all('injected').length).toBeGreaterThan(0)
      expect(expected.filter(({ answer }) => answer !== 'ok')).toEqual([])
      expect(guaranteed(verdicts).map(({ check }) => check)).toEqual(expected.map(({ check }) => check))
      expect(trial.failedGuarantees(verdicts)).toEqual([])
    },
  )

  test.for(isSoak ? violating : violating.slice(0, 1))(
    'of %s violates the checks that its simulation violates',
    async (id, context) => {
      const experiment = experimentOf(id)
      const expected = violated(simulatedVerdicts(experiment))
      const trial = await start({ ...experiment, faults: [] }, context)
      await trial.acknowledged(5)
      const { sinceUs } = await trial.inject(experiment.faults[0]!)
      await trial.first(hasEveryClientSucceeded(experiment.workload.clients, 10, sinceUs))
      const verdicts = checkRun(experiment, await trial.finish()).verdicts

      trial.expectReplayToMatch()
      expect(expected).not.toEqual([])
      expect(violated(verdicts)).toEqual(expect.arrayContaining(expected))
    },
  )

  test('with three sites 35 ms apart commits a write in 70 ms from the leader’s site and in 140 ms from another', async (context) => {
    const trial = await start(withSites({ workload: { ...threeSites.workload, ratePerSecond: 8 } }), context)
    const invokedUs = new Map<string, number>()
    const responders = new Map<string, string>()
    const writes: { client: string; excessMs: number }[] = []
    // A busy machine only adds latency, so the run lasts until each client has had an undisturbed write.
    await trial.first((event) => {
      if (event.kind === 'invoked') invokedUs.set(event.client, event.timeUs)
      if (event.kind === 'delivered') responders.set(event.to, event.from)
      if (event.kind === 'completed' && event.outcome === 'ok') {
        const { client, timeUs } = event
        const expectedMs = responders.get(client) === client.replace('c', 'n') ? 70 : 140
        writes.push({ client, excessMs: (timeUs - invokedUs.get(client)!) / 1000 - expectedMs })
      }
      return new Set(writes.flatMap(({ client, excessMs }) => (excessMs < 30 ? client : []))).size === 3
    })
    expect(writes.filter(({ excessMs }) => excessMs < 0)).toEqual([])

    const { sinceUs } = await trial.inject({ kind: 'partition', shape: 'isolate', target: 'site:west' })
    await trial.first((event) => event.kind === 'dropped' && event.from === 'c2' && event.timeUs > sinceUs)
    await trial.finish()
    trial.expectReplayToMatch()
  })
})

const guaranteed = (verdicts: readonly Verdict[]): Verdict[] =>
  verdicts.filter(({ promised }) => promised !== false)

const violated = (verdicts: readonly Verdict[]): string[] =>
  verdicts.filter(({ answer }) => answer === 'illegal').map(({ check }) => check)

function simulatedVerdicts(experiment: Experiment): readonly Verdict[] {
  const trace: TraceEvent[] = []
  const simulated = { ...experiment, driver: 'simulated' } as const
  const simulation = new Simulation(runSetup(simulated), (event) => trace.push(event))
  while (simulation.step());
  return checkRun(simulated, trace).verdicts
}

/** Starts the experiment without its time limits: clients do not give up, and the test ends the run. */
async function start(experiment: Experiment, { onTestFinished }: TestContext): Promise<LiveTrial> {
  const { durationUs: _, settleUs: __, ...setup } = runSetup(experiment)
  const policy = { ...setup.workload.policy, giveUpMs: 3_600_000 }
  const trial = await LiveTrial.start({ ...setup, workload: { ...setup.workload, policy } })
  onTestFinished(() => trial.dispose())
  return trial
}

/** True once each client has had `count` successes of operations that it invoked from `sinceUs` on. */
function hasEveryClientSucceeded(clients: number, count: number, sinceUs: number) {
  const invoked = new Set<string>()
  const successes = new Map<string, number>()
  return (event: TraceEvent): boolean => {
    if (event.kind === 'invoked' && event.timeUs >= sinceUs) invoked.add(`${event.client} ${event.op}`)
    if (event.kind === 'completed' && event.outcome === 'ok' && invoked.has(`${event.client} ${event.op}`))
      successes.set(event.client, (successes.get(event.client) ?? 0) + 1)
    return successes.size === clients && Math.min(...successes.values()) >= count
  }
}

/**
 * Reduces lock contention in transfer-only bank workloads. These are checked only by the final reads, which fail while
 * a transfer holds a lock. If clients wait for their transfers, the last client reads when no transfer is in progress.
 * With many accounts few transfers fail on a lock, so enough of them always succeed.
 */
function withLessContention(experiment: Experiment): Experiment {
  const { workload } = experiment
  if (workload.kind !== 'bank' || workload.mix.read > 0) return experiment
  const policy = { ...workload.policy, timeoutMs: workload.policy.giveUpMs }
  return { ...experiment, workload: { ...workload, accounts: 50, policy } }
}

/** Scales the duration and all fault times by the same factor. */
function shortened(experiment: Experiment, seconds: number): Experiment {
  const factor = seconds / experiment.durationSeconds
  const faults = experiment.faults.map((fault) => ({
    ...fault,
    atMs: Math.round(fault.atMs * factor),
    untilMs: fault.untilMs === null ? null : Math.round(fault.untilMs * factor),
  }))
  return { ...experiment, faults, durationSeconds: seconds }
}
