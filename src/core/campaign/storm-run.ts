/**
 * Runs a storm (a random fault schedule) as an ordinary experiment, and formats its verdicts for the `storms` and
 * `storm` commands.
 */
import { experimentDefaults, type Experiment } from '../experiment/experiment.ts'
import { runSetup } from '../experiment/run-setup.ts'
import { experimentProblem } from '../experiment/validation/experiment-problem.ts'
import { textFor } from '../text/catalogue-text.ts'
import { formatText } from '../text/format.ts'
import { shortestDefaultDeadlineMs } from '../measure/meter.ts'
import type { Outcome } from '../model/operation.ts'
import type { Language } from '../text/language.ts'
import type { GeneralStrategyName } from '../model/settings/strategy.ts'
import type { Verdict } from '../model/verdict.ts'
import { requiredService } from '../simulator/liveness-requirements.ts'
import { scheduleStrategy, withRandomSchedule } from './random-schedule.ts'
import { runSeed, type SeedOutcome } from './seed-runner.ts'
import type { StormSetup } from './storm.ts'
import type { Schedule } from './triggers/schedule.ts'

/** A check's result under a random fault schedule. */
export interface StormFinding {
  readonly check: string
  readonly text: string
}

export interface StormOutcome extends SeedOutcome {
  /** The violations, earliest first. */
  readonly findings: readonly StormFinding[]
  /** Checks that could not decide, each with its reason. */
  readonly unknown: readonly StormFinding[]
  /** Whether the schedule, the settings and the client policy oblige the cluster to serve. */
  readonly isServiceRequired: boolean
  readonly operations: { readonly [outcome in Outcome]: number }
}

export const stormNamePrefix = 'Random fault schedule'

/** No verdict of a schedule depends on the baseline, so the fault-free simulation can be skipped. */
const stormBaseline = { deadlineMs: shortestDefaultDeadlineMs, startupMsMax: 0 }

export function stormExperiment(setup: StormSetup): Schedule {
  const { protocol, hint: { generator = 1, faults: kinds, disks, strategy } = {} } = setup
  const base = baseExperiment(setup)
  const experiment = generator > 2 ? withRandomSchedule(base, protocol, { kinds, disks, strategy }) : base
  // A generator may draw values that validation rejects in a hand-written file, such as a partition of a single node.
  return { ...experiment, unsafe: experimentProblem(experiment, protocol) !== null }
}

export function stormStrategy(setup: StormSetup): GeneralStrategyName {
  const { protocol, hint: { generator = 1, disks, strategy } = {} } = setup
  return generator > 2
    ? scheduleStrategy(baseExperiment(setup), protocol, { disks, strategy })
    : 'random-faults'
}

function baseExperiment(setup: StormSetup): Experiment {
  const {
    protocol,
    mutant,
    seed,
    nodes,
    config,
    workload,
    faults,
    durationUs,
    hint: { generator = 1 } = {},
  } = setup
  return {
    ...experimentDefaults,
    name: `${stormNamePrefix} ${seed} of ${protocol.id}`,
    protocol: protocol.id,
    mutant,
    nodes,
    config,
    workload,
    faults,
    durationSeconds: durationUs / 1_000_000,
    driver: 'simulated',
    seed,
    liveness: generator > 1 ? true : 'generator-1',
  }
}

export function runStorm(setup: StormSetup, language: Language = 'en'): StormOutcome {
  const { protocol, fingerprinted } = setup
  const operations = { ok: 0, fail: 0, info: 0 }
  const experiment = stormExperiment(setup)
  const options = { protocol, fingerprinted, baseline: stormBaseline }
  const searched = runSeed(experiment, {
    ...options,
    measured: false,
    onEvent: (event) => {
      if (event.kind === 'completed') operations[event.outcome]++
    },
  })
  // Only the metrics can tell a stale read from a lost write.
  const needsMetrics = searched.violations.some((verdict) => verdict.kind === 'stale-read')
  const { outcome, violations, undecided } = needsMetrics ? runSeed(experiment, options) : searched
  const timeOf = ({ atUs }: Verdict): number => atUs ?? Number.MAX_VALUE
  return {
    ...outcome,
    findings: violations
      .toSorted((a, b) => timeOf(a) - timeOf(b))
      .map((verdict) => findingOf(verdict, language)),
    unknown: undecided.map((verdict) => findingOf(verdict, language)),
    isServiceRequired: requiredService(runSetup(outcome.experiment, protocol)) !== null,
    operations,
  }
}

function findingOf({ check, sentence, witness: { data } }: Verdict, language: Language): StormFinding {
  const stack = typeof data === 'object' && data !== null && 'stack' in data ? data['stack'] : null
  return { check, text: typeof stack === 'string' ? stack : formatText(sentence, language) }
}

/** One line for a failure: the finding, and the command that reproduces it. */
export function formatStormFailure(
  setup: StormSetup,
  finding: StormFinding,
  language: Language = 'en',
): string {
  const { protocol, seed, mutant, hint = {} } = setup
  const mutantFlag = mutant === null ? '' : ` --mutant ${mutant}`
  const impliedWorkload = protocol.mutants.find(({ name }) => name === mutant)?.storm?.workload
  const workloadFlag =
    hint.workload === undefined || hint.workload === impliedWorkload ? '' : ` --workload ${hint.workload}`
  const disksFlag = hint.disks === true ? ' --disks' : ''
  const strategyFlag = hint.strategy === undefined ? '' : ` --strategy ${hint.strategy}`
  const replay = `faultline storm ${protocol.id} ${seed}${mutantFlag}${workloadFlag}${disksFlag}${strategyFlag} --generator ${hint.generator ?? 1}`
  const failure = textFor('campaigns.scheduleFailure', {
    subject: mutant === null ? protocol.id : `${protocol.id} ${mutant}`,
    seed,
    check: finding.check,
    finding: finding.text,
    command: replay,
    strategy: stormStrategy(setup),
  })
  return formatText(failure, language)
}
