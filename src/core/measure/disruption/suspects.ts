/** The faults that are inferred from a run alone, without re-runs. */
import type { Disruption } from '../../model/disruption.ts'
import { overlapUs, type Span } from '../availability/spans.ts'
import type { FaultReport, Measures } from '../measures.ts'
import { isBackground } from '../recovery.ts'

/** The disruption that overlaps most with the period in which clients were served worst. */
export function mainDisruption({ disruptions, impact }: Measures): Disruption | undefined {
  if (impact === null) return undefined
  const overlapping = disruptions.filter((item) => overlapUs(item, impact) > 0)
  return overlapping.sort((a, b) => overlapUs(b, impact) - overlapUs(a, impact))[0]
}

/** The faults that had an effect, and were active at some time of the span. */
export function faultsDuring({ faults }: Measures, span: Span): FaultReport[] {
  return faults.filter(
    ({ inert, fromUs, untilUs }) =>
      inert !== true && fromUs < span.untilUs && (untilUs ?? Infinity) > span.fromUs,
  )
}

/** Damage to the data shows only long after its cause, so a fault is suspected only if no other had an effect. */
export function dataSuspects(measures: Measures): string[] {
  const events = measures.faults.filter((report) => report.inert !== true && !isBackground(report, measures))
  return events.length === 1 ? [events[0]!.fault] : []
}
