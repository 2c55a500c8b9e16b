/** The checks of a run that use the workload checkers for imported histories. */
import type { Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import { finalReads } from './findings.ts'
import { noFinalReads } from '../workload/counter-bounds.ts'
import { checkCounterHistory } from '../workload/counter-history.ts'
import { checkListsHistory } from '../workload/lists-history.ts'
import { checkSetHistory } from '../workload/set-history.ts'
import { checkRunHistory } from '../workload/workload-check.ts'

/**
 * Checks that acknowledged additions are never lost, that no element appears that was never added, and that nothing a
 * read has shown is missing from a later one. (Jepsen's `set-full` names: lost, stale, never-read.)
 */
export function checkSet(
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  { mayBeStale = false } = {},
): Verdict {
  return checkRunHistory('set', history, budget, (input) =>
    checkSetHistory(input, { mayBeStale, mayBeUnread: true }),
  )
}

/**
 * Checks that every read that began after the last increment returns the sum of the acknowledged increments, plus any
 * whose outcome is unknown. (This is Jepsen's counter check, applied to the final reads, since replicas may lag until
 * then.) With `checksAllReads`, every other read must lie between the acknowledged sum and the invoked sum.
 * With `mayLag`, a final read is a violation only if no subset of the updates gives its value.
 */
export function checkCounter(
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  { checksAllReads = false, mayLag = false, isUnfinished = false } = {},
): Verdict {
  return checkRunHistory('counter', history, budget, (input) => {
    if (checksAllReads) return checkCounterHistory(input, () => true, { isUnfinished })
    const finalReadIndexes = new Set(finalReads(history).map((read) => read.index))
    return finalReadIndexes.size === 0
      ? noFinalReads()
      : checkCounterHistory(input, (read) => finalReadIndexes.has(read.index), { mayLag })
  })
}

/** Checks the topics of a Faultline run, which are read whole; see `checkListsHistory`. */
export function checkLog(history: readonly HistoryOperation[], budget: CheckBudget): Verdict {
  return checkRunHistory('log', history, budget, (input) => {
    const finalReadIndexes = new Set(finalReads(history).map((read) => read.index))
    return finalReadIndexes.size === 0
      ? noFinalReads()
      : checkListsHistory(input, (read) => finalReadIndexes.has(read.index))
  })
}
