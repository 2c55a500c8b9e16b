/** The counts of lost writes and stale reads are lower bounds, and a bound of 0 would deny damage that is proven. */
import type { Measures } from '../measure/measures.ts'
import type { ViolationKind } from '../model/results/finding.ts'
import type { Verdict } from '../model/verdict.ts'

const losses: readonly ViolationKind[] = ['lost-write', 'lost-message', 'lost-update', 'wrong-count']
const staleness: readonly ViolationKind[] = ['stale-read', 'non-monotonic-read']
/** A lost write or a stale read may be behind each of these, and the check cannot tell which. */
const either: readonly ViolationKind[] = [
  'missing-element',
  'overwritten-value',
  'contradiction',
  'dependency-cycle',
]

/** Marks a count of 0 as not measurable if a check or a node has shown damage that it should have counted. */
export function withoutFalseZeros(measures: Measures, verdicts: readonly Verdict[]): Measures {
  const { lostWrites, staleReads, overwrittenWrites, lostKeys, unreadKeys } = measures.consistency
  const found = (kinds: readonly ViolationKind[]): boolean =>
    verdicts.some(({ answer, kind }) => answer === 'illegal' && kinds.some((known) => known === kind))
  const isUnexplained = found(either) && !lostWrites && !staleReads
  const isReported = [overwrittenWrites, lostKeys, unreadKeys].some((damage) => damage !== undefined)
  const missesLoss = lostWrites === 0 && (isReported || isUnexplained || found(losses))
  const missesStaleness = staleReads === 0 && (isUnexplained || found(staleness))
  if (!missesLoss && !missesStaleness) return measures
  const { consistency, series, curves } = measures
  return {
    ...measures,
    consistency: {
      ...consistency,
      ...(missesLoss && { lostWrites: null, lostAmount: null }),
      ...(missesStaleness && { staleReads: null }),
      notMeasurable: {
        ...consistency.notMeasurable,
        ...(missesLoss && { lostWrites: 'uncounted' }),
        ...(missesStaleness && { staleReads: 'uncounted' }),
      },
    },
    ...(missesStaleness && curves && { curves: { ...curves, reads: null } }),
    series: {
      ...series,
      ...(missesLoss && { lostWrites: null }),
      ...(missesStaleness && { staleReads: null, staleReadAgeMs: null }),
    },
  }
}
