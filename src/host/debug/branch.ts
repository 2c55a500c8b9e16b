import { Refusal } from '../../contract/refusal.ts'
import { branchOf, branchProblem, type BranchChange } from '../../core/debug/branch/branch.ts'
import { driverAbilities, type Experiment } from '../../core/experiment/experiment.ts'
import { cardOf } from '../../core/protocol/card-of.ts'
import type { Intervention } from '../../core/model/intervention.ts'
import { phrase } from '../../core/model/sentence.ts'
import { TraceComparison } from '../../core/debug/replay/trace-comparison.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import type { Beginning, RunOptions } from '../../drivers/driver.ts'
import type { RecordedRun } from '../recording/recorded-run.ts'
import { repeatable, replaySetups } from './replay-setup.ts'
import { runExperiment } from '../run/run-experiment.ts'
import type { RunFile } from '../recording/run-file.ts'
import { provenTo } from './run-moment.ts'
import { divergenceRefusal } from './run-version.ts'

/**
 * Goes on from a moment of a recorded run with something changed: a whole run of its own. The parent stays as it is. Refuses
 * a moment after the working time, a change that does not fit, and a parent that comes out otherwise on this lab.
 */
export async function branchRun(
  file: RunFile,
  atUs: number,
  change: BranchChange,
  options: RunOptions = {},
): Promise<RecordedRun> {
  const { id, fingerprint, parent } = file.record
  const experiment = repeatable(file.record)
  checkMoment(experiment, atUs)
  // Whatever it was, it goes on in virtual time.
  const simulated = { ...experiment, driver: 'simulated' } as const
  const problem = branchProblem(simulated, atUs / 1000, change, cardOf(experiment))
  if (problem !== null) throw new Refusal(phrase`${problem}.`)
  const branch = branchOf(simulated, atUs / 1000, change)
  const { isDeterministic } = driverAbilities[experiment.driver]
  const liveUs = isDeterministic ? Math.min(atUs, parent?.liveUs ?? 0) : atUs
  const run =
    liveUs > 0
      ? await runExperiment(branch, { ...options, beginning: await beginningOf(file, atUs, options) })
      : await runExperiment(branch, options)
  if (liveUs === 0) checkBeginning(file, run.events, atUs)
  checkEffect(run.events, branch.deeds?.slice(experiment.deeds?.length ?? 0) ?? [])
  return { ...run, parent: { id, fingerprint, liveUs, atUs, change } }
}

/** A live run cannot happen again: its nodes are stepped to the moment from what was recorded of their inputs. */
async function beginningOf(
  file: RunFile,
  atUs: number,
  { onProgress, signal }: RunOptions,
): Promise<Beginning> {
  // What happens at the moment itself belongs to the branch.
  const stepper = await provenTo(file, atUs - 1, {
    onProgress: (eventCount, of) =>
      onProgress?.({ phase: 'running', nowUs: (atUs * eventCount) / of, eventCount, check: null }),
    signal,
  })
  const { before } = replaySetups(file.record)
  return {
    events: file.events(0, stepper.seq),
    moment: { ...stepper.moment, atUs },
    authenticator: before.authenticator,
  }
}

function checkMoment({ durationSeconds }: Experiment, atUs: number): void {
  if (atUs >= 0 && atUs < durationSeconds * 1_000_000) return
  throw new Refusal(
    phrase`Cannot branch at ${atUs / 1_000_000} s, expected a time from 0 s to before ${durationSeconds} s, when the workload ends.`,
  )
}

/** A branch of something else would prove nothing: up to the moment every event must be the parent's. */
function checkBeginning(file: RunFile, events: readonly TraceEvent[], atUs: number): void {
  const comparison = new TraceComparison(file.trace, 'again')
  for (const event of events) {
    if (event.timeUs >= atUs || comparison.difference !== null) break
    comparison.see(event)
  }
  if (comparison.difference !== null) throw divergenceRefusal(file.record, comparison.difference)
}

/** Whether there is such a message, and whether nodes can change that setting while they run, shows only then. */
function checkEffect(events: readonly TraceEvent[], changes: readonly Intervention[]): void {
  const wanted = changes.map(({ atMs: _, ...intervention }) => JSON.stringify(intervention))
  for (const event of events) {
    if (event.kind !== 'intervened' || event.isVain !== true) continue
    const intervention = JSON.stringify(event.deed)
    if (wanted.includes(intervention))
      throw new Refusal(
        phrase`At ${event.timeUs / 1_000_000} s the intervention has no target: ${intervention}.`,
      )
  }
}
