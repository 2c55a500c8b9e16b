import { assert } from '../../../base/assert.ts'
import type { Json } from '../../../base/json.ts'
import type { TimedOperation } from '../timed-operation.ts'
import type { ValueIds } from '../value-ids.ts'

/** The values that an operation observes and writes, interned as numbers; null where there is none. */
export interface RegisterOperation {
  readonly source: TimedOperation
  /** The value that the register must hold. */
  readonly reads: number | null
  /** A value that the register must not hold. */
  readonly differs: number | null
  readonly writes: number | null
  /** A compare-and-set with an unknown result. It writes only if it found its value. */
  readonly conditional: boolean
}

/** Converts a `read`, `write` or `cas` operation. A `cas` has the input `[from, to]` and the output true or false. */
export function registerOperation(source: TimedOperation, ids: ValueIds): RegisterOperation {
  const create = (
    reads: number | null,
    differs: number | null,
    writes: number | null,
    conditional = false,
  ): RegisterOperation => ({
    source,
    reads,
    differs,
    writes,
    conditional,
  })
  switch (source.f) {
    case 'read':
      return create(source.certain && source.outputKnown ? ids.id(source.output) : null, null, null)
    case 'write':
      return create(null, null, ids.id(source.input))
    default: {
      assert(
        source.f === 'cas',
        `A register knows read, write and cas; operation ${source.index} is ${source.f}.`,
      )
      const [from, to] = source.input as readonly [Json, Json]
      // An indeterminate compare-and-set matters only if it took effect, in which case it found its expected value.
      if (!source.certain) return create(ids.id(from), null, ids.id(to))
      if (!source.outputKnown) return create(ids.id(from), null, ids.id(to), true)
      return source.output === true
        ? create(ids.id(from), null, ids.id(to))
        : create(null, ids.id(from), null)
    }
  }
}
