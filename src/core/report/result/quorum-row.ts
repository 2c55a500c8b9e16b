/** The chart's row of the quorum: whether enough nodes were connected for operations to succeed, and by what margin. */
import { quorumSpanText } from '../../diagram/quorum-text.ts'
import type { QuorumSpan } from '../../model/results/disruption.ts'
import { formatText } from '../../text/format.ts'
import { small, textWidth } from '../../text/text-width.ts'
import { overlaps, type ChartFrame } from './chart-frame.ts'
import type { ChartRow } from './chart-rows.ts'
import { label, outline, path } from './markup.ts'

const shapes = {
  available: 'band tone-good',
  'no-leader': 'band edged tone-warning',
  partial: 'band dashed tone-warning',
  lost: 'band edged tone-bad',
}
const height = 22

export function quorumRow(spans: readonly QuorumSpan[], frame: ChartFrame): ChartRow {
  const countOf = (span: QuorumSpan): string => formatText(quorumSpanText(span), frame.language)
  const placed = spans
    .filter((span) => frame.shows(span))
    .map((span) => ({ span, x: frame.x(span.fromUs), width: frame.x(span.untilUs) - frame.x(span.fromUs) }))
  return {
    heights: [height, height, height],
    guideInset: null,
    draw: ({ top }) => [
      frame.title('quorum', top + 16),
      Object.entries(shapes).map(([state, classes]) => {
        const outlines = placed
          .filter(({ span }) => span.state === state)
          .map(({ x, width }) =>
            outline(
              {
                x: Math.round(x) + 0.5,
                y: top + 0.5,
                width: Math.max(1, Math.round(width) - 1),
                height: height - 1,
              },
              3,
            ),
          )
        return path(classes, [...new Set(outlines)].join(''))
      }),
      placed.map(({ span, x, width }) => {
        if (width < 40) return null
        const text = span.state === 'no-leader' ? frame.text('chart.quorum.leaderless') : countOf(span)
        const classes = span.state === 'available' ? 'soft' : ''
        return textWidth(text, small) + 10 <= width && label(classes, x + 7, top + 15.5, text)
      }),
    ],
    figuresIn: (column) => {
      const texts = spans
        .filter((span) => overlaps(span, column))
        .map((span) => frame.figure(frame.text(`chart.quorum.${span.state}`), countOf(span)))
      return [...new Set(texts)].slice(0, 3)
    },
  }
}
