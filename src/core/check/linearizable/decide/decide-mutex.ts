import { PriorityQueue } from '../../../base/priority-queue.ts'
import type { CheckBudget } from '../../check-budget.ts'
import type { TimedOperation } from '../timed-operation.ts'
import type { Decision } from './decision.ts'

/**
 * Checks one lock. Acquisitions and releases alternate, and two of the same kind are interchangeable. The greedy
 * order that always takes the operation that returns first is therefore valid if any order is. Operations with an
 * unknown outcome are used only when no other is available. O(n log n).
 */
export function decideMutex(operations: readonly TimedOperation[], budget: CheckBudget): Decision {
  if (!budget.spend(operations.length)) return { answer: 'unknown' }
  const byCall = [...operations].sort((a, b) => a.call - b.call)
  const byReturn = operations.filter((op) => op.certain).sort((a, b) => a.return - b.return)
  const acquires = new PendingOperations()
  const releases = new PendingOperations()
  const pendingOf = (op: TimedOperation): PendingOperations => (op.f === 'acquire' ? acquires : releases)
  const order: TimedOperation[] = []
  const placed = new Set<TimedOperation>()
  let calledCount = 0
  for (const due of byReturn) {
    for (
      let next = byCall[calledCount];
      next !== undefined && next.call <= due.return;
      next = byCall[++calledCount]
    )
      pendingOf(next).add(next)
    while (!placed.has(due)) {
      const isHeld = order.length % 2 === 1
      const next = (isHeld ? releases : acquires).take()
      if (next === null) return violationAt(due, order)
      placed.add(next)
      order.push(next)
    }
  }
  return { answer: 'ok', order }
}

/**
 * Returns the counterexample: the operation that cannot be linearized, and the last linearized operation of the same
 * kind.
 */
function violationAt(due: TimedOperation, order: readonly TimedOperation[]): Decision {
  const last = order.findLast((op) => op.f === due.f)
  return {
    answer: 'illegal',
    core: last === undefined ? [due] : [last, due],
    blocked: due,
    needsWholeHistory: true,
  }
}

/** The operations of one kind that have been called but not yet linearized. */
class PendingOperations {
  readonly #certain = new PriorityQueue<TimedOperation>(
    (a, b) => a.return < b.return || (a.return === b.return && a.index < b.index),
  )
  readonly #uncertain: TimedOperation[] = []

  add(op: TimedOperation): void {
    if (op.certain) this.#certain.push(op)
    else this.#uncertain.push(op)
  }

  take(): TimedOperation | null {
    return this.#certain.pop() ?? this.#uncertain.shift() ?? null
  }
}
