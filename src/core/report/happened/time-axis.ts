/** One time axis for repairs of any length. It compresses long waits, so that the seconds around each action stay legible. */
import { pairs, range, sum, tickStep } from 'd3-array'
import { scaleLinear } from 'd3-scale'
import { lengthUs, outside, totalUs, type Span } from '../../measure/availability/spans.ts'

export interface TimeAxis {
  readonly endUs: number
  readonly compressed: readonly Span[]
  /** Round times outside the compressed spans. */
  readonly ticksUs: readonly number[]
  /** The distance of a time from the start of the axis, in uncompressed microseconds. */
  position(timeUs: number): number
}

/** The time around a moment that keeps its scale. */
const [beforeUs, afterUs] = [3_000_000, 6_000_000]
const waitUsMin = 15_000_000
/** A compressed wait is as wide as this time. */
const waitWidthUs = 3_000_000
const tickCount = 7

/** The axis ends at the last of the moments. */
export function timeAxis(momentsUs: readonly number[]): TimeAxis {
  const moments = [0, ...momentsUs].sort((a, b) => a - b)
  const endUs = Math.max(1, moments.at(-1)!)
  const compressed = pairs(moments)
    .map(([earlier, later]) => ({ fromUs: earlier + afterUs, untilUs: later - beforeUs }))
    .filter((span) => lengthUs(span) >= waitUsMin)
  const kept = outside(compressed, { fromUs: 0, untilUs: endUs })
  const edges = kept.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs])
  const savedBefore = (timeUs: number): number =>
    sum(compressed, (span) => (span.untilUs <= timeUs ? lengthUs(span) - waitWidthUs : 0))
  const stepUs = Math.max(1_000_000, tickStep(0, totalUs(kept), tickCount))
  const multiplesIn = ({ fromUs, untilUs }: Span, unitUs: number): number[] =>
    range(Math.ceil(fromUs / unitUs) * unitUs, untilUs + 1, unitUs)
  return {
    endUs,
    compressed,
    ticksUs: kept.flatMap((span) => {
      const round = multiplesIn(span, stepUs)
      return round.length > 0 ? round : multiplesIn(span, 1_000_000).slice(0, 1)
    }),
    position: scaleLinear(
      edges,
      edges.map((timeUs) => timeUs - savedBefore(timeUs)),
    ),
  }
}
