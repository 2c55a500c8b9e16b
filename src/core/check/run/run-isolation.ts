import { toRecordedHistory } from '../../history/recorded-operation.ts'
import type { WorkloadId } from '../../model/operation.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import { findUnsupportedOperation } from '../history/check-history.ts'
import { validateHistory } from '../linearizable/validate-history.ts'
import { listAppendModel, rwRegisterModel } from '../transactions/transaction-models.ts'
import { withEvents } from '../workload/workload-check.ts'
import { undecided } from '../../model/results/finding.ts'

/**
 * Checks a run's transactions against the isolation level named by `check`, with the checker for imported histories. A
 * counterexample also says which weaker levels remain possible.
 */
export function checkIsolationLevel(
  check: string,
  workload: WorkloadId,
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  progress: (part: number) => void,
): Verdict {
  const model = workload === 'list-append' ? listAppendModel : rwRegisterModel
  const recorded = toRecordedHistory(history)
  const unsupported = findUnsupportedOperation(recorded, model)
  const problem =
    validateHistory(history) ??
    (unsupported &&
      undecided('malformed-history', 'check.assumption.wrong-answer', { index: unsupported.index, f: 'txn' }))
  if (problem !== null) return { check, ...problem, witness: noWitness }
  const verdict = model.checks['transactions']!({
    history: recorded,
    budget,
    progress,
    extraOptions: { level: check },
  })
  return { ...withEvents(verdict, history), check }
}
