import type { Json } from '../../../base/json.ts'
import type { CheckBudget } from '../../check-budget.ts'
import { minimize, type ConflictCore } from '../explain/shrink.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { RegisterWindow } from './register-window.ts'

/**
 * Returns a minimal contradictory set of operations at the end of a register's history. It finds the shortest
 * contradictory suffix, then relaxes the operations that are not needed. Returns null if the budget runs out.
 */
export function shrinkRegister(
  history: readonly TimedOperation[],
  initial: Json,
  budget: CheckBudget,
): ConflictCore | null {
  const window = findIllegalWindow(history, initial, budget)
  if (window === null) return null
  const decideSubset = (subset: readonly TimedOperation[]): ReturnType<RegisterWindow['decide']> =>
    window.decide(subset, () => budget.child(stepsPerAttempt))
  return { ...minimize(window.completed, decideSubset), since: window.since }
}

/** Returns the shortest contradictory suffix, found by growing the window by half each time, or null. */
export function findIllegalWindow(
  history: readonly TimedOperation[],
  initial: Json,
  budget: CheckBudget,
  countMax = Infinity,
): RegisterWindow | null {
  for (let count = 1; count <= countMax; count += Math.ceil(count / 2)) {
    const window = new RegisterWindow(history, count, initial)
    if (window.decide(window.completed, () => budget.child(stepsPerAttempt)) === 'illegal') return window
    if (window.since === -Infinity || budget.stopped !== null) return null
  }
  return null
}

const stepsPerAttempt = 20_000
