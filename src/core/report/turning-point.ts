/** Describes the point of no return of a run. */
import type { TurningPoints } from '../debug/turning-point.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { describeEvent } from '../narrative/describe-event.ts'
import type { Explain } from '../narrative/narration.ts'

/** An event after which most continuations, or all, violate the guarantee. */
export interface TurningPoint {
  readonly atUs: number
  readonly event: readonly CatalogueText[]
  readonly meaning: CatalogueText
}

export interface TurningPointSummary {
  readonly turns: readonly TurningPoint[]
  /** The reason why there are no turning points; null if there are some. */
  readonly why: CatalogueText | null
}

/** Describes the turning points. */
export function describeTurningPoints(
  { curve, likely, certain, types }: TurningPoints,
  explain: Explain,
): TurningPointSummary {
  const found = [
    ...(likely === null || likely.seq === certain?.seq ? [] : [{ event: likely, key: 'story.likely' }]),
    ...(certain === null ? [] : [{ event: certain, key: 'story.certain' }]),
  ]
  const [first] = curve
  const isViolatedFromStart = first !== undefined && first.broken === first.futures
  return {
    turns: found.map(({ event, key }) => ({
      atUs: event.timeUs,
      event: describeEvent(event, explain, types),
      meaning: textFor(key),
    })),
    why: found.length > 0 ? null : textFor(isViolatedFromStart ? 'story.always' : 'story.atOnce'),
  }
}
