import type { Violation } from '../../model/verdict.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'

export interface BrokenRule extends Violation {
  readonly invariant: Invariant
  /** The event with which it broke. */
  readonly seq: number
}

/** The first rule that breaks in what may come after a trace. One that broke before is none that can break. */
export function brokenRule(
  invariants: readonly Invariant[],
  context: ClusterContext,
  past: readonly TraceEvent[],
  ahead: readonly TraceEvent[],
): BrokenRule | null {
  // Folds that begin with one context share what they remember.
  const own = { ...context }
  const folds = invariants.map((invariant) => ({ invariant, fold: invariant.begin(own), isOver: false }))
  for (const event of past)
    for (const one of folds) if (!one.isOver && one.fold.see(event) !== null) one.isOver = true
  for (const event of ahead)
    for (const { invariant, fold, isOver } of folds) {
      const violation = isOver ? null : fold.see(event)
      if (violation !== null) return { ...violation, invariant, seq: event.seq }
    }
  return null
}
