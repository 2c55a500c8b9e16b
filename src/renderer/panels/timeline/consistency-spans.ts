/** Divides a run into spans by consistency state. */
import type { Measures } from '../../../core/measure/measures.ts'
import type { Verdict } from '../../../core/model/verdict.ts'
import type { Span } from '../../stores/run/time-view.ts'

/**
 * - `consistent`: there is no anomaly, and every check has held so far.
 * - `unverified`: there is no anomaly at this time, but a check is undecided or a non-guaranteed check has failed.
 * - `anomaly`: there are stale reads, lost writes or transactions in doubt. Replication lag does not count.
 * - `violated`: a guarantee has been violated.
 */
export type ConsistencyState = 'consistent' | 'unverified' | 'anomaly' | 'violated'

export interface ConsistencySpan extends Span {
  readonly state: ConsistencyState
}

/**
 * Divides the run from 0 to `endUs` into consecutive spans of one state each. `verdicts` are the verdicts of the safety
 * checks.
 */
export function consistencySpans(
  { series, consistency }: Measures,
  verdicts: readonly Verdict[],
  endUs: number,
): ConsistencySpan[] {
  const { windowUs, staleReads, lostWrites, inDoubt } = series
  const firstUs = (subset: readonly Verdict[]): number => Math.min(...subset.map(({ atUs }) => atUs ?? 0))
  const notHeld = verdicts.filter(({ answer }) => answer !== 'ok')
  // A counter's final value and an unreadable key show that data was lost, but not when.
  const hasUntimedLoss =
    (consistency.lostAmount ?? 0) > 0 || (consistency.lostKeys ?? consistency.unreadKeys) !== undefined
  const unverifiedUs = verdicts.length === 0 || hasUntimedLoss ? 0 : firstUs(notHeld)
  const violatedUs = Math.min(
    ...notHeld.flatMap(({ answer, promised, atUs }) =>
      answer === 'illegal' && promised !== false ? (atUs ?? []) : [],
    ),
  )
  // Measures lag behind the clock of a live run: a level holds until the next one is known.
  const level = (values: readonly (number | null)[] | null, i: number): number =>
    values?.[Math.min(i, values.length - 1)] ?? 0
  const spans: { fromUs: number; untilUs: number; state: ConsistencyState }[] = []
  const stopUs = Math.min(endUs, violatedUs)
  // A lost write stays lost.
  let lost = 0
  for (let i = 0; i * windowUs < stopUs; i++) {
    const untilUs = Math.min(stopUs, (i + 1) * windowUs)
    lost += lostWrites?.[i] ?? 0
    const anomalies = lost + (staleReads?.[i] ?? 0) + level(inDoubt, i)
    const state = anomalies > 0 ? 'anomaly' : untilUs > unverifiedUs ? 'unverified' : 'consistent'
    const last = spans.at(-1)
    if (last?.state === state) last.untilUs = untilUs
    else spans.push({ fromUs: i * windowUs, untilUs, state })
  }
  if (violatedUs <= endUs) spans.push({ fromUs: violatedUs, untilUs: endUs, state: 'violated' })
  return spans
}
