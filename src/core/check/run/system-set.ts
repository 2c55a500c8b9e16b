import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import { checkSetHistory } from '../workload/set-history.ts'
import { checkRunHistory } from '../workload/workload-check.ts'
import type { Assurance } from './assurance.ts'
import { prefixOf, withFirstViolationTime } from './first-violation.ts'

/**
 * The set check for a real system, which is about acknowledged additions alone: one is lost if every final read lacks
 * it, and final reads that disagree about one decide nothing. Stale and dirty reads are left to `linearizable`.
 */
export function checkSystemSet(
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  assurance: Assurance,
): Verdict {
  const check = (part: readonly HistoryOperation[]): Verdict =>
    checkRunHistory('set', part, budget, (input) =>
      checkSetHistory(input, {
        mayBeStale: true,
        mayBeUnread: true,
        isDeciding: ({ index }) => assurance.isFinalRead(part[index]!),
      }),
    )
  const verdict = check(history)
  if (verdict.answer === 'illegal') {
    // The counterexample is chosen by key, and another key may have been violated earlier.
    const early = withFirstViolationTime(
      history.filter((item) => !assurance.isFinalRead(item)),
      check,
    )
    const { atUs } = early
    if (early.answer !== 'illegal' || atUs === undefined) return verdict
    // Only the whole history shows lost writes.
    const { lost = 0 } = (verdict.witness.data ?? {}) as { readonly lost?: number }
    const first = lost > 0 ? verdict : check(prefixOf(history, atUs))
    return { ...(first.answer === 'illegal' ? first : verdict), atUs }
  }
  if (verdict.answer !== 'unknown') return verdict
  const isOpen = verdict.kind === 'ambiguous' || verdict.kind === 'no-evidence'
  return { ...verdict, ...(isOpen && assurance.finalReadsGap(history)), witness: noWitness }
}
