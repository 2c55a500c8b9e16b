/** Checks that a run is of its step's experiment, apart from the fields that the learner may change. */
import type { Json } from '../../base/json.ts'
import { jsonDifference } from '../../base/json-difference.ts'
import { protectionOf } from '../../disk/protection.ts'
import { withExplicitFaults, withoutLivenessMonitor } from '../../experiment/all-faults.ts'
import { inCurrentFormat } from '../../experiment/experiment-format.ts'
import { driverCapabilities, type Experiment } from '../../experiment/experiment.ts'
import { isOwnRequest } from '../../model/intervention.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { completeConfig } from '../../protocol/contract.ts'
import type { ExperimentStep } from '../lab.ts'

/** The fields that manual actions change, since the app records those in the run's schedule. */
export const defaultFreeFields = ['faults', 'deeds', 'seed'] as const

/**
 * The fields that do not affect what ran. A run that is finished early has a shorter duration, and a request that is sent
 * by hand raises its format.
 */
const ignoredFields = [
  'format',
  'looseTargets',
  'name',
  'notes',
  'durationSeconds',
  'unsafe',
  'secret',
] as const

/** The moves that a student can make during a step's run. The screen offers exactly those that the grader accepts. */
export interface OfferedMoves {
  readonly faults: boolean
  readonly requests: boolean
  /** Moves on messages, timers and settings. */
  readonly interventions: boolean
}

type StepRules = Pick<ExperimentStep, 'experiment' | 'free'> & Partial<Pick<ExperimentStep, 'checks'>>

/** A step that only asks for a crash and a restart without a violation also takes requests, since none can do that. */
export function offeredMoves({ free, checks = [] }: StepRules): OfferedMoves {
  const tasks = checks.filter((check) => check.kind !== 'verdict' || check.answer !== 'ok')
  const isOnlyRestart = tasks.length > 0 && tasks.every(({ kind }) => kind === 'restarted')
  const interventions = free.includes('deeds')
  return { faults: free.includes('faults'), requests: interventions || isOnlyRestart, interventions }
}

/**
 * Returns an error if the run differs from the step's experiment in a field that the learner may not change, or null.
 */
export function runMismatchProblem(step: StepRules, run: Experiment): CatalogueText | null {
  const allowed = isSimulatedInstead(step, run) ? [...step.free, 'driver'] : step.free
  const offered = offeredMoves(step)
  const fixed = (experiment: Experiment): Members => fixedFields(withoutMoves(experiment, offered), allowed)
  const found = jsonDifference(fixed(withFaultsAsRecorded(step, run)), fixed(run))
  if (found === null) return null
  const [expected, actual] = [formatValue(found.left), formatValue(found.right)]
  return textFor('lab.check.own-run.no', { place: found.place, asked: expected, has: actual })
}

/** Leaves out the student's requests, and the liveness monitor, which any move switches off. */
function withoutMoves(experiment: Experiment, { faults, requests }: OfferedMoves): Experiment {
  if (!faults && !requests) return experiment
  const deeds = (experiment.deeds ?? []).filter((deed) => !(requests && isOwnRequest(deed)))
  return { ...withoutLivenessMonitor(experiment), deeds }
}

/** A move or Finish may write the random faults into a run's schedule. */
function withFaultsAsRecorded({ experiment }: StepRules, run: Experiment): Experiment {
  const isRandom = ({ storm, budget }: Experiment): boolean => storm !== null || budget !== undefined
  return isRandom(experiment) && !isRandom(run)
    ? { ...withExplicitFaults({ ...experiment, seed: run.seed }), seed: experiment.seed }
    : experiment
}

/** Whether the run is a simulation of a live step. It counts, because the web edition has no threads for nodes. */
function isSimulatedInstead({ experiment }: Pick<ExperimentStep, 'experiment'>, run: Experiment): boolean {
  return driverCapabilities[experiment.driver].hasNodeThreads && driverCapabilities[run.driver].hasVirtualTime
}

type Members = { readonly [name: string]: unknown }

function fixedFields(experiment: Experiment, free: readonly string[]): Members {
  const { configFields } = protocolInfoOf(experiment)
  const { protocol, mutant, ...rest } = inCurrentFormat(experiment)
  const complete: Members = {
    // Report a different protocol or bug before different settings.
    protocol,
    mutant,
    ...rest,
    deeds: experiment.deeds ?? [],
    detector: experiment.detector ?? null,
    supervisor: experiment.supervisor ?? null,
    disk: protectionOf(experiment),
    config: completeConfig(configFields, experiment.config),
  }
  return [...ignoredFields, ...free].reduce(
    (remaining, path) => omitPath(remaining, path.split('.')),
    complete,
  )
}

function omitPath(members: Members, [name, ...rest]: readonly string[]): Members {
  const inner = members[name!]
  if (rest.length > 0 && typeof inner === 'object' && inner !== null)
    return { ...members, [name!]: omitPath(inner as Members, rest) }
  const { [name!]: _, ...others } = members
  return others
}

function formatValue(value: Json | undefined): string {
  const text = value === undefined ? '–' : typeof value === 'string' ? value : JSON.stringify(value)
  return text.length <= 60 ? text : `${text.slice(0, 57)}…`
}
