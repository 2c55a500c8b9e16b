/** The colour and mark of a curve, the same in the chart and in the table. */
import type { Curve, TheoryPage } from '../../../core/theory/page.ts'
import { seriesStyle } from '../../kit/drawing/series-style.ts'

export function curveStyle(page: TheoryPage, curve: Curve): ReturnType<typeof seriesStyle> {
  const style = seriesStyle(page.curves.filter(({ quantity }) => quantity === curve.quantity).indexOf(curve))
  return curve.isClaim === true ? { ...style, token: 'violation', color: 'var(--violation)' } : style
}
