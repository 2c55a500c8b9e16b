import type { Json } from '../../../base/json.ts'
import type { CheckBudget } from '../../check-budget.ts'
import type { Decision } from './decision.ts'
import { stackModel } from '../models/stack.ts'
import { precedes } from '../precedence.ts'
import { search } from '../search/search.ts'
import { matchRemovals } from './match-removals.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { ValueIds } from '../value-ids.ts'

/**
 * Checks one stack. If every element was pushed once, an element popped without a push, twice or too early is found
 * at once. The LIFO order is checked by the search.
 */
export function decideStack(
  operations: readonly TimedOperation[],
  initial: readonly Json[],
  budget: CheckBudget,
): Decision {
  if (!budget.spend(operations.length)) return { answer: 'unknown' }
  const core = initial.length > 0 ? null : findImpossiblePops(operations)
  if (core !== null) return { answer: 'illegal', core, blocked: null }
  const result = search(stackModel(initial), operations, { budget })
  if (result.answer === 'illegal')
    return { answer: 'illegal', core: null, blocked: operations[result.blocked]! }
  if (result.answer === 'unknown') return { answer: 'unknown' }
  return { answer: 'ok', order: result.order.map((index) => operations[index]!) }
}

/** Returns a counterexample for pops that are impossible in any order, or null. */
function findImpossiblePops(operations: readonly TimedOperation[]): readonly TimedOperation[] | null {
  const ids = new ValueIds()
  const pushes = new Map<number, TimedOperation>()
  for (const op of operations) {
    if (op.f !== 'push') continue
    const id = ids.id(op.input)
    if (pushes.has(id)) return null
    pushes.set(id, op)
  }
  const pops = matchRemovals(operations, 'pop', pushes, ids)
  if ('core' in pops) return pops.core
  for (const [id, push] of pushes) {
    const pop = pops.get(id)
    if (pop !== undefined && precedes(pop, push)) return [pop, push]
  }
  return null
}
