/** Runs a branch of a recorded run. */
import { UserError } from '../../contract/user-error.ts'
import { branchOf, validateBranchChange, type BranchChange, isRepeatable } from '../../core/branch/branch.ts'
import { withEarlyFaults } from '../../core/branch/schedule-progress.ts'
import { rowsUpTo } from '../../core/branch/undo.ts'
import type { MoveRow } from '../../core/trace/move-row.ts'
import type { RunMoment } from '../../core/replay/segment.ts'
import { prefixPageLength } from '../../core/driver/continuation.ts'
import { withoutLivenessMonitor } from '../../core/experiment/all-faults.ts'
import { driverCapabilities, type Experiment, type DriverKind } from '../../core/experiment/experiment.ts'
import { experimentProblem } from '../../core/experiment/validation/experiment-problem.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import type { Intervention } from '../../core/model/intervention.ts'
import { plannedExperiment } from '../../core/experiment/stopped-run.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { TraceComparison } from '../../core/replay/trace-comparison.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import type { CheckedRun } from '../recording/recorded-run.ts'
import { type ContinuedRun, checkRestorable, continuedRun } from './continue-run.ts'
import { replayableExperiment, recordedSetup } from '../replay/replay-setup.ts'
import { runExperiment, type RunOptions } from '../run/run-experiment.ts'
import type { RunFile } from '../recording/run-file.ts'
import { divergenceError } from '../replay/run-version.ts'

export interface BranchOptions extends RunOptions {
  /** The driver from the branch point on. The default is the simulator. */
  readonly driver?: DriverKind | undefined
}

/**
 * Creates a complete new run that follows the parent up to `atUs` and then applies a change. Rejects a time after the
 * workload phase, an invalid change, and a parent that this build does not reproduce.
 */
export async function branchRun(
  file: RunFile,
  atUs: number,
  change: BranchChange,
  { driver = 'simulated', ...options }: BranchOptions = {},
): Promise<CheckedRun> {
  const { id, fingerprint } = file.record
  const experiment = replayableExperiment(file.record)
  checkBranchTime(experiment, atUs)
  // Events at the branch point itself belong to the branch.
  const moment = { atUs: atUs - 1 }
  const { isDeterministic } = driverCapabilities[driver]
  if (!isDeterministic) checkRestorable(file, moment)
  // A branch is as long as its parent, so that the two can be compared.
  const planned = { ...plannedExperiment({ experiment }), driver }
  const isRerun = isDeterministic && (isRepeatable(file.record) || atUs === 0)
  const { experiment: base, moveRows } = isRerun
    ? { experiment: planned, moveRows: [] }
    : withEarlyFaults(
        { experiment: withoutLivenessMonitor(planned), moveRows: inheritedRows(file, moment) },
        atUs,
      )
  const info = protocolInfoOf(experiment)
  const problem =
    (isDeterministic ? null : experimentProblem(base, info)) ??
    validateBranchChange(base, atUs / 1000, change, info)
  if (problem !== null) throw new UserError(textFor('text.sentence', { text: problem }))
  const branch = branchOf(base, atUs / 1000, change)
  const continued = isRerun
    ? null
    : await continuedRun(
        file,
        moment,
        atUs,
        branch,
        {
          onProgress: (eventCount, total) =>
            options.onProgress?.({
              phase: 'running',
              nowUs: (atUs * eventCount) / total,
              eventCount,
              check: null,
            }),
          signal: options.signal,
        },
        moveRows,
      )
  const parent = { id, fingerprint, liveUs: 0, atUs, ...continued?.parent, change }
  const checkPrefix = isRerun ? prefixCheck(file, atUs) : null
  const checkEffect = effectCheck(branch.deeds?.slice(experiment.deeds?.length ?? 0) ?? [])
  return runExperiment(branch, {
    ...options,
    parent,
    ...(continued && {
      resumeFrom: {
        pages: prefixPages(file, continued),
        snapshot: continued.from,
        authenticator: recordedSetup(continued).authenticator,
      },
    }),
    onEvent(event) {
      checkPrefix?.(event)
      checkEffect(event)
      options.onEvent?.(event)
    },
  })
}

/** A branch has its parent's moves by hand as its schedule. */
function inheritedRows(file: RunFile, moment: RunMoment): MoveRow[] {
  return rowsUpTo(file.record.moveRows, moment).map((row) => ({ ...row, isManual: false }))
}

function* prefixPages(
  file: RunFile,
  { copiedCount, completions }: ContinuedRun,
): Generator<readonly TraceEvent[]> {
  for (let seq = 0; seq < copiedCount; seq += prefixPageLength)
    yield file.events(seq, Math.min(prefixPageLength, copiedCount - seq))
  yield completions
}

function checkBranchTime({ durationSeconds }: Experiment, atUs: number): void {
  if (atUs >= 0 && atUs < durationSeconds * 1_000_000) return
  throw new UserError(textFor('run.branchTimeOutOfRange', { seconds: atUs / 1_000_000, durationSeconds }))
}

/** Verifies that the branch's events equal the parent's up to the branch point. */
function prefixCheck(file: RunFile, atUs: number): (event: TraceEvent) => void {
  const comparison = new TraceComparison(file.trace, 'again')
  return (event) => {
    if (event.timeUs >= atUs) return
    comparison.observe(event)
    if (comparison.difference !== null) throw divergenceError(file.record, comparison.difference)
  }
}

/**
 * Verifies that the new interventions take effect. Only running the branch shows whether a message exists, or whether a
 * setting can change at run time.
 */
function effectCheck(changes: readonly Intervention[]): (event: TraceEvent) => void {
  const expected = changes.map(({ atMs: _, ...intervention }) => JSON.stringify(intervention))
  return (event) => {
    if (event.kind !== 'intervened' || event.isVain !== true) return
    const intervention = JSON.stringify(event.deed)
    if (expected.includes(intervention))
      throw new UserError(
        textFor('run.interventionHasNoTarget', { seconds: event.timeUs / 1_000_000, intervention }),
      )
  }
}
