/** Compares a run with the fault budget of its schedule. */
import type { Measures } from '../../measure/measures.ts'
import { isLivenessCheck } from '../../model/check-table.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Verdict } from '../../model/verdict.ts'
import type { FaultBudget } from './fault-budget.ts'
import { checkLiveness, isNeverServed } from './liveness.ts'

export interface BudgetOutcome {
  /** Whether the guarantee was met. Null if nothing was guaranteed, or the run does not show it. */
  readonly isKept: boolean | null
  readonly sentence: CatalogueText
}

export function budgetOutcome(
  budget: FaultBudget,
  measures: Measures,
  verdicts: readonly Verdict[],
): BudgetOutcome {
  const liveness = verdicts.find(({ check }) => isLivenessCheck(check)) ?? checkLiveness(budget, measures)
  const answers = verdicts.flatMap((verdict) =>
    verdict.promised === false || verdict === liveness ? [] : [verdict.answer],
  )
  const isStalled = liveness.answer === 'illegal' || liveness.kind === 'host-overloaded'
  const longestUs = Math.max(
    0,
    ...(isStalled ? measures.stalls : measures.downtimes).map(({ fromUs, untilUs }) => untilUs - fromUs),
  )
  const outcome = (isKept: boolean | null, key: string): BudgetOutcome => ({
    isKept,
    sentence: textFor(`budget.outcome.${key}`, { seconds: (longestUs / 1_000_000).toFixed(1) }),
  })
  const isBeyond = budget.kind === 'beyond-fault-model'
  if (answers.includes('illegal')) return isBeyond ? outcome(null, 'broke') : outcome(false, 'broken')
  if (liveness.answer === 'illegal') return outcome(false, 'stopped')
  if (liveness.kind === 'host-overloaded') return outcome(null, 'busy')
  if (longestUs === 0 && isNeverServed(measures)) return outcome(null, 'unserved')
  if (budget.kind === 'must-survive' && liveness.answer === 'unknown')
    return outcome(null, isNeverServed(measures) ? 'unserved' : 'unknown')
  if (verdicts.length === 0 || answers.includes('unknown')) return outcome(null, 'unknown')
  if (isBeyond) return outcome(null, 'lucky')
  if (longestUs > 0) return outcome(true, 'paused')
  const availability = measures.availability ?? 1
  if (availability > 1 - 1e-11) return outcome(true, 'steady')
  // Rounding must not hide the unserved time.
  const share = Math.min(availability * 100, 99.9).toFixed(1)
  return { isKept: true, sentence: textFor('budget.outcome.partial', { share }) }
}
