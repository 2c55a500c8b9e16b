import type { TimedOperation } from '../timed-operation.ts'
import type { MoveTable } from './move-table.ts'

/**
 * Operations of unknown outcome that have the same effect. Only the number that took effect matters, not which ones.
 */
export interface OptionalMove {
  /** The kind in the `MoveTable`. */
  readonly kind: number
  /** The operations' indexes, in call order. */
  readonly indexes: number[]
  readonly calls: number[]
}

/** Groups the indeterminate operations by their effect. Read-only ones carry no information and are left out. */
export function optionalMoves<S>(table: MoveTable<S>, operations: readonly TimedOperation[]): OptionalMove[] {
  const groups = new Map<number, OptionalMove>()
  const indexes = operations.flatMap((operation, index) => (operation.certain ? [] : [index]))
  indexes.sort((a, b) => operations[a]!.call - operations[b]!.call || a - b)
  for (const index of indexes) {
    const kind = table.kindOf[index]!
    if (table.observes(kind)) continue
    const group = groups.getOrInsertComputed(kind, () => ({ kind, indexes: [], calls: [] }))
    group.indexes.push(index)
    group.calls.push(operations[index]!.call)
  }
  return [...groups.values()]
}
