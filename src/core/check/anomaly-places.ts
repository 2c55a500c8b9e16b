/** Says where and when a history's anomalies happened: on which nodes, and during which faults. */
import { groupBy } from '../base/group-by.ts'
import type { RecordedHistory, RecordedOperation } from '../history/recorded-history.ts'
import type { Verdict } from '../model/verdict.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { FaultPeriods } from './fault-periods.ts'
import { timeText } from './time-text.ts'

/**
 * Returns one sentence for each node with missing writes or with stale reads. It returns none, without calling `find`,
 * for a history that names neither nodes nor faults.
 */
export type LocateAnomalies = (
  kind: 'writes' | 'reads',
  find: () => readonly { readonly index: number }[],
) => CatalogueText[]

const nodesReportedMax = 5

/** `history` is the checked one, whose return times include its clock skew. */
export function anomalyLocator(history: RecordedHistory): LocateAnomalies {
  const { operations, faults, clock, clockSkew = 0 } = history
  return (kind, find) => {
    if (faults === undefined && operations.every(({ node }) => node === undefined)) return []
    const indexes = new Set(find().map(({ index }) => index))
    const periods = new FaultPeriods(history)
    const groups = groupBy(
      operations.filter(({ index }) => indexes.has(index)),
      ({ node }) => node ?? '',
    )
    const sentenceOf = (group: readonly RecordedOperation[]): CatalogueText => {
      const { node } = group[0]!
      const times = group.map((op) => op.return - clockSkew).sort((a, b) => a - b)
      const [time, time2] = [timeText(times[0]!, clock), timeText(times.at(-1)!, clock)]
      const span = time === time2 ? textFor('place.at', { time }) : textFor('place.span', { time, time2 })
      const when = withPeriod(
        span,
        times.flatMap((instant) => periods.describe(instant, node) ?? []),
      )
      const place = node === undefined ? when : textFor('place.byNode', { node, when })
      const counts = { kind, count: group.length, total: indexes.size }
      return textFor(groups.size === 1 ? 'place.all' : 'place.some', { ...counts, place })
    }
    return [...groups.values()]
      .sort((a, b) => b.length - a.length)
      .slice(0, nodesReportedMax)
      .map(sentenceOf)
  }
}

/** Adds the period in which most of the operations returned. */
function withPeriod(span: CatalogueText, periods: readonly CatalogueText[]): CatalogueText {
  const [largest] = [...groupBy(periods, (period) => JSON.stringify(period)).values()].sort(
    (a, b) => b.length - a.length,
  )
  if (largest === undefined) return span
  const values = { span, period: largest[0]! }
  return largest.length === periods.length
    ? textFor('place.within', values)
    : textFor('place.partlyWithin', { ...values, count: largest.length })
}

/** Adds to a violation when, among the faults, the last operation of its counterexample returned. */
export function withFaultPeriod(verdict: Verdict, history: RecordedHistory): Verdict {
  const { answer, witness } = verdict
  if (answer !== 'illegal' || history.faults === undefined || history.order !== 'realtime') return verdict
  const last = witness.operations
    .flatMap((index) => history.operations[index] ?? [])
    .filter((op) => Number.isFinite(op.return))
    .reduce<RecordedOperation | null>((a, b) => (a === null || b.return > a.return ? b : a), null)
  if (last === null) return verdict
  const period = new FaultPeriods(history).describe(last.return, last.node)!
  const reason = textFor('place.last', { time: timeText(last.return, history.clock), period })
  return { ...verdict, witness: { ...witness, reasons: [...witness.reasons, reason] } }
}
