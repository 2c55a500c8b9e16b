import { unreachable } from '../base/unreachable.ts'
import type { LimitReached, CheckBudget } from './check-budget.ts'
import { undecided, type Undecided } from '../model/results/finding.ts'

/** Says which limit ended a check without an answer. */
export function limitReached(budget: CheckBudget): Undecided {
  switch (budget.stopped) {
    case 'cancelled':
      return undecided('cancelled', 'check.cancelled', { steps: budget.steps })
    case 'time':
      return undecided('limit', 'check.bound.time', { steps: budget.steps })
    case 'memory':
      return undecided('limit', 'check.bound.memory', { steps: budget.steps })
    case 'steps':
    case null:
      return undecided('limit', 'check.bound', { steps: budget.stepsMax })
    default:
      return unreachable(budget.stopped)
  }
}

/** The answer of a check that its caller had to terminate. */
export function terminated(bound: LimitReached): Undecided {
  return undecided(bound === 'cancelled' ? 'cancelled' : 'limit', `check.ended.${bound}`)
}
