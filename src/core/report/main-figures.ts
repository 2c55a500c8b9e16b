import type { Measures } from '../measure/measures.ts'
import type { MetricName } from '../measure/metrics.ts'
import { figureOf, isRelevant, type Figure } from './metric-figures.ts'

/** In order of preference. */
const consistencyIds = [
  'lostKeys',
  'inDoubt',
  'inDoubtTime',
  'staleReads',
  'lostWrites',
  'overwrittenWrites',
  'divergentKeys',
] as const
/** These hold from the start of a run to its end, unlike "needs the final reads". */
const permanentReasons = ['workload', 'no-commit', 'protocol'].map((reason) => `metric.reason.${reason}`)

/**
 * The two figures that are shown with the availability chart, or with the consistency chart. A counted anomaly takes
 * precedence, then a figure that the protocol and the workload can have.
 */
export function mainFigures(
  topic: 'availability' | 'consistency',
  measures: Measures,
  progress: 'running' | 'ended',
): readonly Figure[] {
  const figuresOf = (ids: readonly MetricName[]): Figure[] =>
    ids.filter((id) => isRelevant(id, measures)).map((id) => figureOf(id, measures, progress))
  if (topic === 'availability') return figuresOf(['availability', 'longestOutage'])
  const candidates = figuresOf(consistencyIds).filter(({ value }) => !permanentReasons.includes(value.key))
  if (candidates.length === 0) return figuresOf(['staleReads', 'lostWrites'])
  const chosen = candidates
    .toSorted((a, b) => Number(b.isAnomaly ?? false) - Number(a.isAnomaly ?? false))
    .slice(0, 2)
  return candidates.filter((figure) => chosen.includes(figure))
}
