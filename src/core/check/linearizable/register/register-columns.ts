import { IntList } from '../../../base/int-list.ts'
import type { Json } from '../../../base/json.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { ValueIds } from '../value-ids.ts'
import { registerOperation } from './register-operation.ts'

/** Marks a missing value in a column. */
export const noValue = -1

/**
 * One register's operations in columnar form, because a key may have a million of them. Rows are in call order and
 * values are interned as numbers. The fields are those of `RegisterOperation`.
 */
export class RegisterColumns {
  readonly operations: readonly TimedOperation[]
  readonly call: Float64Array
  readonly return: Float64Array
  readonly reads: Int32Array
  readonly differs: Int32Array
  readonly writes: Int32Array
  /** The id of the initial value. */
  readonly initial = 0
  readonly valueCount: number
  /** Whether some compare-and-set returned with an unknown result. */
  readonly hasConditional: boolean
  /** The operations that definitely took effect: those that returned, and indeterminate ones whose value was observed. */
  readonly effectiveRows: IntList

  constructor(operations: readonly TimedOperation[], initial: Json) {
    const inOrder = operations.every((op, row) => row === 0 || operations[row - 1]!.call <= op.call)
    this.operations = inOrder ? operations : [...operations].sort((a, b) => a.call - b.call)
    const count = operations.length
    this.call = new Float64Array(count)
    this.return = new Float64Array(count)
    this.reads = new Int32Array(count)
    this.differs = new Int32Array(count)
    this.writes = new Int32Array(count)
    const ids = new ValueIds()
    ids.id(initial)
    let hasConditional = false
    for (let row = 0; row < count; row++) {
      const { source, reads, differs, writes, conditional } = registerOperation(this.operations[row]!, ids)
      this.call[row] = source.call
      this.return[row] = source.return
      this.reads[row] = reads ?? noValue
      this.differs[row] = differs ?? noValue
      this.writes[row] = writes ?? noValue
      if (conditional) hasConditional = true
    }
    this.valueCount = ids.size
    this.hasConditional = hasConditional
    this.effectiveRows = this.#effectiveRows()
  }

  isRelevant(row: number): boolean {
    return this.reads[row] !== noValue || this.writes[row] !== noValue || this.differs[row] !== noValue
  }

  /** Leaves out indeterminate operations whose value was never observed, since they may never have happened. */
  #effectiveRows(): IntList {
    const effective = new IntList()
    // The uncertain writers of each value as chains, in the order of their calls.
    const first = new Int32Array(this.valueCount).fill(noValue)
    const next = new Int32Array(this.operations.length).fill(noValue)
    for (let row = this.operations.length - 1; row >= 0; row--) {
      if (this.operations[row]!.certain || this.writes[row] === noValue) continue
      next[row] = first[this.writes[row]!]!
      first[this.writes[row]!] = row
    }
    for (let row = 0; row < this.operations.length; row++)
      if (this.operations[row]!.certain && this.isRelevant(row)) effective.push(row)
    // The list grows while it is traversed, because an operation that happened may have observed another.
    for (let i = 0; i < effective.length; i++) {
      const value = this.reads[effective.items[i]!]!
      if (value === noValue) continue
      for (let writer = first[value]!; writer !== noValue; writer = next[writer]!) effective.push(writer)
      first[value] = noValue
    }
    return effective
  }
}
