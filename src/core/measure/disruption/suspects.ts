/** The faults that are inferred from a run alone, without re-runs. */
import type { Disruption } from '../../model/results/disruption.ts'
import { longestOf, overlapping, type Span } from '../availability/spans.ts'
import type { FaultReport, Measures } from '../measures.ts'
import { isBackground } from '../recovery.ts'

/** The longest disruption of the worst period. */
export function mainDisruption({ disruptions, worst }: Measures): Disruption | undefined {
  return worst === null ? undefined : longestOf(overlapping(disruptions, worst))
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
