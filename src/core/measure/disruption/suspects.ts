/** The faults that are inferred from a run alone, without re-runs. */
import type { Disruption } from '../../model/results/disruption.ts'
import { shortestOutageUs } from '../availability/outages.ts'
import { lengthUs, overlapUs, type Span } from '../availability/spans.ts'
import type { FaultReport, Measures } from '../measures.ts'
import { isBackground } from '../recovery.ts'

/** A disruption that overlaps this share of an outage accounts for all of it. */
const coveredShareMin = 0.9

/**
 * The disruption that overlaps most with the period in which clients were served worst. One that began well before an
 * outage left some requests served, so the outage belongs to the disruption that stopped those too.
 */
export function mainDisruption({ disruptions, impact }: Measures): Disruption | undefined {
  if (impact === null) return undefined
  const overlapping = disruptions.filter((item) => overlapUs(item, impact) > 0)
  const [largest] = overlapping.sort((a, b) => overlapUs(b, impact) - overlapUs(a, impact))
  if (impact.kind !== 'outage') return largest
  const coincides = (item: Disruption): boolean =>
    item.fromUs >= impact.fromUs - shortestOutageUs &&
    overlapUs(item, impact) >= coveredShareMin * lengthUs(impact)
  return overlapping.find(coincides) ?? largest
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
