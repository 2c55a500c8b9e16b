/** Cuts a run's account of service to the period that a check is about. */
import { meanOver } from '../../measure/account/curve.ts'
import { common, lengthUs, overlapUs, timeIn, type Span } from '../../measure/availability/spans.ts'
import type { LabRunData } from './run-data.ts'

export function availabilityIn(span: Span, runData: LabRunData): number | null {
  const { availability, curves } = runData.measures
  if (span.fromUs === 0 && span.untilUs === Infinity) return availability
  const period = measuredPart(span, runData)
  return period && meanOver(curves?.served ?? [], period)
}

export function longestOutageMsIn(span: Span, { measures }: LabRunData): number {
  return measures.outages.reduce((us, outage) => Math.max(us, overlapUs(outage, span)), 0) / 1000
}

/** The fraction of the time outside of outages. */
export function uptimeIn(span: Span, runData: LabRunData): number | null {
  const period = measuredPart(span, runData)
  return period && 1 - timeIn(runData.measures.outages, period) / lengthUs(period)
}

/** The part between start-up and the end of the workload; null if there is none. */
function measuredPart(span: Span, { measures, run, endUs }: LabRunData): Span | null {
  if (measures.startupMs === null) return null
  const untilUs = Math.min(endUs, Math.round(1_000_000 * run.experiment.durationSeconds))
  const period = common(span, { fromUs: Math.round(1000 * measures.startupMs), untilUs })
  return period.fromUs < period.untilUs ? period : null
}
