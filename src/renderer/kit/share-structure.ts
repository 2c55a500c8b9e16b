type Members = Record<string, unknown>

/**
 * Structural sharing for JSON: returns a value equal to `next`, in which every part that `before` has in the same place is
 * that of `before`. Vue compares by identity, so only the readers of a changed part run again.
 */
export function shareStructure<T>(before: unknown, next: T): T {
  if (before === next || !hasMembers(before) || !hasMembers(next)) return next
  if (Array.isArray(before) !== Array.isArray(next)) return next
  const [keysBefore, keys] = [Object.keys(before), Object.keys(next)]
  const values = keys.map((key) =>
    Object.hasOwn(before, key) ? shareStructure(before[key], next[key]) : next[key],
  )
  const isEqual =
    keys.length === keysBefore.length &&
    keys.every((key, i) => key === keysBefore[i] && values[i] === before[key])
  if (isEqual) return before as T
  return (Array.isArray(next) ? values : Object.fromEntries(keys.map((key, i) => [key, values[i]]))) as T
}

function hasMembers(value: unknown): value is Members {
  return typeof value === 'object' && value !== null
}
