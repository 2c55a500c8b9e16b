/**
 * The expected impact of a fault schedule, mildest first. `must-survive`: guarantees hold, and service pauses only
 * for recovery. `may-lose-availability`: guarantees hold. `beyond-fault-model`: nothing is guaranteed.
 */
export const faultBudgetKinds = ['must-survive', 'may-lose-availability', 'beyond-fault-model'] as const

export type FaultBudgetKind = (typeof faultBudgetKinds)[number]

export function isWithinBudget(actual: FaultBudgetKind, allowed: FaultBudgetKind): boolean {
  return faultBudgetKinds.indexOf(actual) <= faultBudgetKinds.indexOf(allowed)
}
