/** Shrinks a failing seed of a user's protocol. */
import { withEngine, type Engine } from '../../code/engine.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import { truncateExperiment } from '../../experiment/truncate-experiment.ts'
import { isLivenessCheck } from '../../model/results/check-table.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { traceOf, violationTimeUs } from '../reproduce.ts'
import { shortestScript } from './shortest-script.ts'
import {
  shrink,
  sizeOf,
  workloadInvocations,
  type RunSize,
  type ShrinkProgressCallback,
  type Shrunk,
} from './shrink.ts'

export interface ShrunkSeed extends Shrunk {
  readonly before: RunSize
  readonly after: RunSize
}

/** A failure of a seed. */
export interface Failure {
  readonly experiment: Experiment
  readonly check: string
  /** Present if `experiment` is already the result of shrinking this one. */
  readonly unshrunk?: Experiment | undefined
}

/**
 * Null for an exception, at which the run ends already, and if the violation does not recur. `eventsMax` limits the
 * simulated events of all searches together.
 */
export async function shrinkSeed(
  { experiment, check, unshrunk }: Failure,
  engine: Engine,
  onProgress?: ShrinkProgressCallback,
  eventsMax = Infinity,
): Promise<ShrunkSeed | null> {
  if (check === 'exception') return null
  const code = experiment.code!
  const original = { ...experiment, code: withEngine(code, engine) }
  const size = (candidate: Experiment): RunSize =>
    sizeOf(candidate, workloadInvocations(candidate, traceOf(candidate)).length)
  const before = size(unshrunk === undefined ? original : { ...unshrunk, code: original.code })
  let events = 0
  const report = async (runs: number, smallest: RunSize, spent: number): Promise<'stop' | 'continue'> => {
    events = spent
    return (await onProgress?.(runs, smallest, events)) === 'stop' || events >= eventsMax
      ? 'stop'
      : 'continue'
  }
  // The search for another failure may find none, and must leave most of the budget to shrinking.
  const searchCallsMax = eventsMax / 4
  const result =
    unshrunk === undefined
      ? await shrink(
          shortened(original, check, traceOf(original)),
          [check],
          report,
          undefined,
          searchCallsMax,
        )
      : await searchAgain(original, check, size(original), report, searchCallsMax)
  if (result === null) return null
  const isCutShort = result.isCutShort || events >= eventsMax
  return { before, after: size(result.experiment), isCutShort, experiment: { ...result.experiment, code } }
}

async function searchAgain(
  script: Experiment,
  check: string,
  size: RunSize,
  onProgress: ShrinkProgressCallback,
  callsMax: number,
): Promise<Shrunk> {
  let [runs, events] = [0, 0]
  const shortest = await shortestScript(
    script,
    script,
    [check],
    async (inputs) => (await onProgress(++runs, size, (events += inputs))) !== 'stop',
    callsMax,
  )
  return { experiment: shortest!, isCutShort: false }
}

/** The liveness monitor keeps the clients working for seconds after the faults, which a safety violation rarely needs. */
function shortened(original: Experiment, check: string, trace: readonly TraceEvent[]): Experiment {
  if (isLivenessCheck(check)) return original
  const { liveness: _, ...unmonitored } = original
  const shorter = [truncateExperiment(original, violationTimeUs(original, [check], trace) ?? 0), unmonitored]
  return (
    shorter.find((candidate) => violationTimeUs(candidate, [check], traceOf(candidate)) !== null) ?? original
  )
}
