/** Compares a run with the fault budget of its schedule. */
import type { Measures } from '../../measure/measures.ts'
import { isLivenessCheck } from '../../model/results/check-table.ts'
import type { Verdict } from '../../model/verdict.ts'
import type { FaultBudget } from './fault-budget.ts'
import { checkLiveness, isNeverServed } from './liveness.ts'

/** Whether the budget's guarantee was met, for the JSON. Null if nothing was guaranteed, or the run does not show it. */
export function isBudgetKept(
  budget: FaultBudget,
  measures: Measures,
  verdicts: readonly Verdict[],
): boolean | null {
  const liveness = verdicts.find(({ check }) => isLivenessCheck(check)) ?? checkLiveness(budget, measures)
  const answers = verdicts.flatMap((verdict) =>
    verdict.promised === false || verdict === liveness ? [] : [verdict.answer],
  )
  const isBeyond = budget.kind === 'beyond-fault-model'
  if (answers.includes('illegal')) return isBeyond ? null : false
  if (liveness.answer === 'illegal') return false
  if (isBeyond || liveness.kind === 'host-overloaded') return null
  if (measures.outages.length === 0 && isNeverServed(measures)) return null
  if (budget.kind === 'must-survive' && liveness.answer === 'unknown') return null
  return verdicts.length === 0 || answers.includes('unknown') ? null : true
}
