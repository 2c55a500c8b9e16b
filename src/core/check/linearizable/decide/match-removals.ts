import type { TimedOperation } from '../timed-operation.ts'
import type { ValueIds } from '../value-ids.ts'

/**
 * Returns the operation that removed each element from a collection of distinct elements. `insertions` holds the
 * inserting operation by element id. Returns a contradiction instead if an element was removed without being inserted,
 * or removed twice.
 */
export function matchRemovals(
  operations: readonly TimedOperation[],
  removalName: 'dequeue' | 'pop',
  insertions: ReadonlyMap<number, TimedOperation>,
  ids: ValueIds,
): Map<number, TimedOperation> | { readonly core: readonly TimedOperation[] } {
  const removals = new Map<number, TimedOperation>()
  for (const op of operations) {
    if (op.f !== removalName || op.output === null || !op.outputKnown) continue
    const id = ids.id(op.output)
    const previous = removals.get(id)
    if (previous?.certain === true && op.certain) return { core: [previous, op] }
    if (op.certain && !insertions.has(id)) return { core: [op] }
    if (previous?.certain !== true) removals.set(id, op)
  }
  return removals
}
