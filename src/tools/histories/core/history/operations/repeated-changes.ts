/**
 * Detects results that the built-in models ignore: the `true` of a delete or an add may mean "this changed something".
 */
import type { RecordedOperation } from '../../../../../core/history/recorded-history.ts'

/** Returns the second of two operations that both returned true but cannot both have changed their object, or null. */
export function findRepeatedChange(operations: readonly RecordedOperation[]): RecordedOperation | null {
  if (!operations.some(claimsChange)) return null
  // If writes return true as well, `true` is only an acknowledgement.
  if (operations.some(({ f, output }) => f === 'write' && output === true)) return null
  const updates = operations.filter(({ f, outcome }) => f !== 'read' && outcome !== 'fail')
  const isSet = !updates.some(({ f }) => f !== 'add' && f !== 'remove')
  if (isSet && !operations.some(({ f, output }) => f === 'read' && Array.isArray(output))) return null
  const objects = Map.groupBy(updates, ({ key, input }) => JSON.stringify([key, isSet ? input : null]))
  for (const objectUpdates of objects.values())
    for (const f of isSet ? ['add', 'remove'] : ['delete']) {
      const repeated = firstRepeated(objectUpdates, f)
      if (repeated !== null) return repeated
    }
  return null
}

function claimsChange({ f, output }: RecordedOperation): boolean {
  return output === true && (f === 'delete' || f === 'add' || f === 'remove')
}

/**
 * Returns the second of two `f` operations that both claim a change although no other update can lie between them, or
 * null. `updates` must be in call order.
 */
function firstRepeated(updates: readonly RecordedOperation[], f: string): RecordedOperation | null {
  const others = updates.filter((op) => op.f !== f)
  let [next, othersEnd, earlierCall] = [0, -Infinity, -Infinity]
  for (const op of updates) {
    if (op.f !== f || !claimsChange(op)) continue
    for (; next < others.length && others[next]!.call <= op.return; next++)
      othersEnd = Math.max(othersEnd, others[next]!.return)
    if (othersEnd < earlierCall) return op
    earlierCall = op.call
  }
  return null
}
