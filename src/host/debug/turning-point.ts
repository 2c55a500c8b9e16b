/** Runs the search for the point of no return on a recorded run. */
import { UserError } from '../../contract/user-error.ts'
import type { ReportFormat } from '../../contract/run.ts'
import { isRepeatable } from '../../core/branch/branch.ts'
import { turningPoints, type TurningPoints } from '../../core/debug/turning-point.ts'
import { driverCapabilities } from '../../core/experiment/experiment.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import type { ReportDocument } from '../../core/report/document.ts'
import { violatedChecks } from '../../core/narrative/summary-violations.ts'
import { yieldOrAbort } from '../../platform/event-loop.ts'
import type { RunRecord } from '../recording/recorded-run.ts'
import { requireReproducible } from '../replay/run-version.ts'
import { mainViolationOf } from './shrink.ts'

export interface TurningPointOptions {
  readonly signal?: AbortSignal | undefined
  readonly onProgress?: ((fraction: number) => void) | undefined
}

/** Finds when the run's violation became inevitable. Refuses live runs and runs without a violation. */
export async function turningPointsOf(
  run: RunRecord,
  { signal, onProgress }: TurningPointOptions = {},
): Promise<TurningPoints> {
  const { check, rule } = mainViolationOf(run)
  if (!isRepeatable(run)) throw new UserError(textFor('analysis.liveRunNeedsShrinking'))
  await requireReproducible(run, signal)
  const points = await turningPoints(
    run.experiment,
    rule === null ? [check] : [check, rule],
    async (fraction) => {
      onProgress?.(fraction)
      await yieldOrAbort(signal)
    },
  )
  if (points === null) throw new UserError(textFor('analysis.notReproducedByBuild', { check }))
  return points
}

/** The time limit of the search for a report. */
const secondsMax = 15

/** Whether a report in that format includes the point of no return, which requires a simulated run with a violation. */
export function reportsTurningPoint({ experiment, verdicts }: RunRecord, format: ReportFormat): boolean {
  const isViolated = violatedChecks(protocolInfoOf(experiment), verdicts).length > 0
  return isViolated && driverCapabilities[experiment.driver].isDeterministic && format === 'json'
}

/** The point of no return for a report. Cancelling the search cancels the report. */
export async function reportedTurningPoints(
  record: RunRecord,
  { signal, onProgress }: TurningPointOptions = {},
): Promise<NonNullable<ReportDocument['decided']>> {
  const timeout = AbortSignal.timeout(secondsMax * 1000)
  const combinedSignal = signal === undefined ? timeout : AbortSignal.any([signal, timeout])
  try {
    return await turningPointsOf(record, { signal: combinedSignal, onProgress })
  } catch (error) {
    if (!(error instanceof UserError) || signal?.aborted === true) throw error
    if (timeout.aborted) return { why: textFor('report.decidedLate', { seconds: secondsMax }) }
  }
  return { why: textFor('report.decidedOther') }
}
