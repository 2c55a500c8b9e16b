import type { Json } from '../../../../../core/base/json.ts'
import {
  registerOperation,
  type RegisterOperation,
} from '../../../../../core/check/linearizable/register/register-operation.ts'
import { ValueIds } from '../../../../../core/check/linearizable/value-ids.ts'
import type { Processes } from './processes.ts'

/** One reads-from edge. Numbers are indexes, as in `Processes`. */
export interface ReadEdge {
  readonly reader: number
  /** Null if the reader saw the initial value. */
  readonly writer: number | null
}

export type ReadEdgesResult =
  | {
      readonly kind: 'clear'
      readonly readEdges: readonly ReadEdge[]
      /** The operations that definitely took effect or were observed. */
      readonly effective: ReadonlySet<number>
      readonly isWrite: (position: number) => boolean
    }
  /** `reader` observed a value that was never written. `readEdges` are those found before it. */
  | { readonly kind: 'unwritten'; readonly reader: number; readonly readEdges: readonly ReadEdge[] }
  /** Some value may come from several writes. */
  | { readonly kind: 'ambiguous' }

/** Computes the reads-from relation, for registers that all have the same initial value. */
export function readEdgesOf({ operations, objectOf, objects }: Processes, initial: Json): ReadEdgesResult {
  const ids = objects.map(() => new ValueIds())
  const initialIds = ids.map((values) => values.id(initial))
  const registerOperations = operations.map((op, position) =>
    registerOperation(op, ids[objectOf[position]!]!),
  )
  const writers = objects.map(() => new Map<number, number[]>())
  for (const [position, { writes }] of registerOperations.entries()) {
    if (writes === null) continue
    const map = writers[objectOf[position]!]!
    map.set(writes, [...(map.get(writes) ?? []), position])
  }
  const effective = new Set(operations.flatMap(({ certain }, position) => (certain ? [position] : [])))
  const readEdges: ReadEdge[] = []
  // The set grows while it is traversed, because an observed indeterminate compare-and-set has itself observed a
  // value.
  for (const reader of effective) {
    const { reads, conditional } = registerOperations[reader]!
    if (conditional) return { kind: 'ambiguous' }
    if (reads === null) continue
    const candidates = writers[objectOf[reader]!]!.get(reads) ?? []
    const isInitial = reads === initialIds[objectOf[reader]!]
    if (candidates.length + Number(isInitial) > 1) return { kind: 'ambiguous' }
    if (candidates.length === 0 && !isInitial) return { kind: 'unwritten', reader, readEdges }
    const writer = candidates[0] ?? null
    if (writer !== null) effective.add(writer)
    readEdges.push({ reader, writer })
  }
  return {
    kind: 'clear',
    readEdges,
    effective,
    isWrite: (position) => writesSomething(registerOperations[position]!),
  }
}

function writesSomething({ writes }: RegisterOperation): boolean {
  return writes !== null
}
