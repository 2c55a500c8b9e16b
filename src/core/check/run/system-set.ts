import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import { checkSetHistory } from '../workload/set-history.ts'
import { checkRunHistory } from '../workload/workload-check.ts'
import type { Assurance } from './assurance.ts'

/**
 * The set check for a real system, which is about acknowledged additions alone: one is lost if every final read lacks
 * it, and final reads that disagree about one decide nothing. Stale and dirty reads are left to `linearizable`.
 */
export function checkSystemSet(
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  assurance: Assurance,
): Verdict {
  const verdict = checkRunHistory('set', history, budget, (input) =>
    checkSetHistory(input, {
      mayBeStale: true,
      mayBeUnread: true,
      isDeciding: ({ index }) => assurance.isFinalRead(history[index]!),
    }),
  )
  if (verdict.answer !== 'unknown') return verdict
  const isOpen = verdict.kind === 'ambiguous' || verdict.kind === 'no-evidence'
  return { ...verdict, ...(isOpen && assurance.finalReadsGap(history)), witness: noWitness }
}
