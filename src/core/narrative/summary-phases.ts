/** Divides a run into phases before, during and after its faults. */
import { overlapping } from '../measure/availability/spans.ts'
import type { Measures, Series } from '../measure/measures.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { HistoryOperation } from '../trace/history.ts'
import { sum } from '../protocol/_parts/key-figure.ts'
import type { Incident } from '../trace/incident.ts'
import type { FaultPeriod } from './fault-periods.ts'
import { commaList } from './name-list.ts'

/** The throughput and latency in one part of a run. */
export interface Phase {
  readonly title: CatalogueText
  readonly answersPerSecond: number
  /** The median latency of the operations that succeeded in the phase; null if none did. */
  readonly waitMs: number | null
  /** The ids of the faults that were active in the phase. */
  readonly faults: readonly string[]
}

type Span = Pick<Incident, 'atUs' | 'untilUs'>

/** Fault periods that overlap in time. */
interface Stretch {
  readonly atUs: number
  untilUs: number
  readonly periods: FaultPeriod[]
}

/** More stretches than this are merged into one. */
const stretchesMax = 3

/**
 * Returns the phases before, during, between and after the faults. If service stopped exactly once, that outage is a
 * phase of its own. Phases shorter than a window are left out, and the result is empty if fewer than two remain.
 */
export function phasesOf(
  measures: Measures,
  faultPeriods: readonly FaultPeriod[],
  history: () => readonly HistoryOperation[],
): readonly Phase[] {
  const { series, outages, startupMs } = measures
  const endUs = workloadEndUs(measures)
  const events = faultPeriods.filter(({ isBackground, faults }) => !isBackground && faults[0].inert !== true)
  const periods = stretchesOf(events, endUs)
  const operations = periods.length === 0 ? [] : history()
  if (operations.length === 0) return []
  const phase = (
    title: CatalogueText,
    atUs: number,
    untilUs: number,
    faults: readonly string[] = [],
  ): Phase[] => {
    if (untilUs - atUs < series.windowUs) return []
    const latenciesUs = latenciesUsDuring(operations, { atUs, untilUs })
    const answersPerSecond = (latenciesUs.length * 1_000_000) / (untilUs - atUs)
    return [{ title, answersPerSecond, waitMs: medianMs(latenciesUs), faults }]
  }
  const phases = [
    ...phase(textFor('story.phase.before'), (startupMs ?? 0) * 1000, periods[0]!.atUs),
    ...periods.flatMap((period, i) => {
      const { atUs, untilUs } = period
      const next = periods[i + 1]
      const faults = period.periods.flatMap((item) => item.faults.map(({ fault }) => fault))
      const [outage] =
        outages.length === 1 && periods.length === 1 ? overlapping(outages, { fromUs: atUs, untilUs }) : []
      const resumedUs = outage?.untilUs ?? atUs
      const after = textFor(next === undefined ? 'story.phase.after' : 'story.phase.between')
      return [
        ...(outage === undefined
          ? []
          : [
              ...phase(titleOf(period), atUs, outage.fromUs, faults),
              { title: textFor('story.phase.nobody'), answersPerSecond: 0, waitMs: null, faults },
            ]),
        ...phase(titleOf(period), resumedUs, untilUs, faults),
        ...phase(after, Math.max(resumedUs, untilUs), next?.atUs ?? endUs),
      ]
    }),
  ]
  return phases.length < 2 ? [] : phases
}

/** To the window. */
export function workloadEndUs({ series }: Measures): number {
  return series.throughput.length * series.windowUs
}

/** Returns the mean availability of the windows within the span, from 0 to 1, or null if none was measured. */
export function availabilityDuring(
  { windowUs, availability }: Series,
  { atUs, untilUs }: Span,
): number | null {
  const values = availability
    .slice(Math.ceil(atUs / windowUs), Math.floor((untilUs ?? Infinity) / windowUs))
    .filter((value) => value !== null)
  return values.length === 0 ? null : sum(values) / values.length
}

/** The median latency of the operations that succeeded during the span. */
export function latencyMsDuring(operations: readonly HistoryOperation[], span: Span): number | null {
  return medianMs(latenciesUsDuring(operations, span))
}

function latenciesUsDuring(operations: readonly HistoryOperation[], { atUs, untilUs }: Span): number[] {
  return operations
    .filter(
      ({ outcome, returnUs }) => outcome === 'ok' && returnUs! >= atUs && returnUs! < (untilUs ?? Infinity),
    )
    .map(({ callUs, returnUs }) => returnUs! - callUs)
}

function medianMs(latenciesUs: readonly number[]): number | null {
  const sorted = Float64Array.from(latenciesUs).sort()
  return sorted.length === 0 ? null : sorted[(sorted.length - 1) >> 1]! / 1000
}

function stretchesOf(periods: readonly FaultPeriod[], endUs: number): readonly Stretch[] {
  const stretches: Stretch[] = []
  for (const period of periods) {
    const last = stretches.at(-1)
    const untilUs = Math.min(period.untilUs ?? endUs, endUs)
    if (last === undefined || period.fromUs > last.untilUs)
      stretches.push({ atUs: period.fromUs, untilUs, periods: [period] })
    else {
      last.untilUs = Math.max(last.untilUs, untilUs)
      last.periods.push(period)
    }
  }
  if (stretches.length <= stretchesMax) return stretches
  return [{ atUs: stretches[0]!.atUs, untilUs: stretches.at(-1)!.untilUs, periods: [...periods] }]
}

function titleOf({ periods }: Stretch): CatalogueText {
  const { faults } = periods[0]!
  const nodes = [...new Set(faults.flatMap(({ targets }) => targets))]
  const isNodeOutage = periods.length === 1 && nodes.length > 0 && ['crash', 'pause'].includes(faults[0].kind)
  return isNodeOutage
    ? textFor('story.phase.without', { nodes: commaList(nodes) })
    : textFor('story.phase.during', { count: periods.length })
}
