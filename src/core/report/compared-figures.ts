import type { Measures } from '../measure/measures.ts'
import { finiteValue, metricNames, metrics, type MetricName, type Unit } from '../measure/metrics.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { figureOf, isRelevant, quantity, shownValue, type Figure } from './metric-figures.ts'

export interface ComparedFigure {
  readonly id: MetricName
  readonly figures: readonly [Figure, Figure]
  /** The second value minus the first, both rounded as they are shown; null unless both are numbers. */
  readonly difference: CatalogueText | null
}

/** Every figure that either run shows on its own, for both runs. */
export function comparedFigures(first: Measures, second: Measures): ComparedFigure[] {
  return metricNames
    .filter((id) => isRelevant(id, first) || isRelevant(id, second))
    .map((id) => {
      const [a, b] = [finiteValue(id, first), finiteValue(id, second)]
      return {
        id,
        figures: [figureOf(id, first), figureOf(id, second)],
        difference: a === null || b === null ? null : shownDifference(a, b, metrics[id].unit),
      }
    })
}

/** Each run is measured with its own deadline, so a difference between the two is pointed out. */
export function deadlinesNote(
  { deadlineMs: first }: Measures,
  { deadlineMs: second }: Measures,
): CatalogueText | null {
  return first === second ? null : textFor('metric.ownDeadlines', { first, second })
}

function shownDifference(first: number, second: number, unit: Unit): CatalogueText {
  const difference = shownValue(second, unit) - shownValue(first, unit)
  const sign = difference > 0 ? '+' : difference < 0 ? '−' : ''
  // Removes the error of the subtraction.
  const size = Number(Math.abs(difference).toPrecision(10))
  return textFor('metric.signed', { sign, value: quantity(size, unit) })
}
