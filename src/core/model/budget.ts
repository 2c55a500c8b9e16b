/**
 * What faults may cost, mildest first. `must-survive`: promises hold, and service pauses only for as long as a recovery
 * takes. `may-lose-availability`: promises hold. `beyond-fault-model`: nothing is promised.
 */
export const budgets = ['must-survive', 'may-lose-availability', 'beyond-fault-model'] as const

export type Budget = (typeof budgets)[number]

export function isWithin(spent: Budget, allowed: Budget): boolean {
  return budgets.indexOf(spent) <= budgets.indexOf(allowed)
}
