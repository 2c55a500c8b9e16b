import { computed, type ComputedRef } from 'vue'

/**
 * A computed value of plain data that keeps its identity while it is equal, so that its readers do not run on every frame.
 * As with `computed`, `latest` gets the previous value.
 */
export function stable<T>(latest: (before?: T) => T): ComputedRef<T> {
  let key: string | undefined
  return computed((before) => {
    const next = latest(before)
    const nextKey = JSON.stringify(next)
    if (before !== undefined && nextKey === key) return before
    key = nextKey
    return next
  })
}
