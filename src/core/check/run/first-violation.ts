import type { Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'

/**
 * Dates a violation by the shortest prefix of the history that shows one. A counterexample may cite a much later read,
 * such as a final one, for the order of two appends.
 */
export function withFirstViolationTime(
  history: readonly HistoryOperation[],
  check: (history: readonly HistoryOperation[]) => Verdict,
): Verdict {
  const verdict = check(history)
  if (verdict.answer !== 'illegal') return verdict
  const timesUs = history.flatMap(({ returnUs }) => returnUs ?? []).sort((a, b) => a - b)
  // Invariant: the prefix that ends at `timesUs[high]` is violated, and none was found to be before `low`.
  let [low, high] = [0, timesUs.length - 1]
  while (low < high) {
    // The prefixes first double, so that an early violation is cheap to date.
    const middle = Math.min(2 * low + 16, Math.floor((low + high) / 2))
    if (check(prefixOf(history, timesUs[middle]!)).answer === 'illegal') high = middle
    else low = middle + 1
  }
  return high < 0 ? verdict : { ...verdict, atUs: timesUs[high]! }
}

/** The history as it was known at that time. */
export function prefixOf(history: readonly HistoryOperation[], atUs: number): HistoryOperation[] {
  return history
    .filter(({ callUs }) => callUs <= atUs)
    .map((item) =>
      item.returnUs === null || item.returnUs <= atUs
        ? item
        : { ...item, outcome: 'info', returnUs: null, value: null, reason: null },
    )
}
