import { lengthUs, type Span } from '../measure/availability/spans.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'

/** `3.0 to 7.0 s`, with another digit for a period of less than a second. */
export function periodText(period: Span): CatalogueText {
  const seconds = (us: number): string => (us / 1_000_000).toFixed(lengthUs(period) < 1_000_000 ? 2 : 1)
  return textFor('page.period', { from: seconds(period.fromUs), until: seconds(period.untilUs) })
}
