import type { Model, Move } from '../model.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { ValueIds } from '../value-ids.ts'

/**
 * Interns a model's moves and states as small integers. Moves with the same effect on every state share a kind, and
 * equal states share a number. Transitions are memoized unless there are many kinds.
 */
export class MoveTable<S> {
  /** The kind of each operation's move. */
  readonly kindOf: Int32Array
  readonly initial: number
  /** Estimated memory of the states. A state is assumed to grow with its key. */
  bytes = 0
  readonly #model: Model<S>
  readonly #moves: Move<S>[] = []
  readonly #ids = new ValueIds()
  readonly #states: S[] = []
  /** By state, then by kind: the next state's number plus 2, 1 if there is none, and 0 if not yet computed. */
  readonly #transitions: Int32Array[] | null

  constructor(model: Model<S>, operations: readonly TimedOperation[]) {
    this.#model = model
    const kinds = new Map<string, number>()
    this.kindOf = Int32Array.from(operations, (operation) => {
      const move = model.move(operation)
      let kind = kinds.get(move.effectKey)
      if (kind === undefined) {
        kind = this.#moves.length
        kinds.set(move.effectKey, kind)
        this.#moves.push(move)
      }
      return kind
    })
    this.#transitions = this.#moves.length <= memoizedKindsMax ? [] : null
    this.initial = this.#numberOf(model.initial)
  }

  get kinds(): number {
    return this.#moves.length
  }

  observes(kind: number): boolean {
    return this.#moves[kind]!.isReadOnly
  }

  state(number: number): S {
    return this.#states[number]!
  }

  /** Returns the state after a move of this kind, or -1 if the move is impossible in this state. */
  next(kind: number, state: number): number {
    if (this.#transitions === null) return this.#apply(kind, state)
    const row = (this.#transitions[state] ??= new Int32Array(this.kinds))
    if (row[kind] === 0) row[kind] = this.#apply(kind, state) + 2
    return row[kind]! - 2
  }

  #apply(kind: number, state: number): number {
    const next = this.#moves[kind]!.apply(this.#states[state]!)
    return next === undefined ? -1 : this.#numberOf(next)
  }

  #numberOf(state: S): number {
    const key = this.#model.key(state)
    const number = this.#ids.id(key)
    if (number === this.#states.length) {
      this.#states.push(state)
      const rowBytes = this.#transitions === null ? 0 : 4 * this.kinds
      this.bytes += stateOverheadBytes + rowBytes + (typeof key === 'string' ? 4 * key.length : 0)
    }
    return number
  }
}

/** With more kinds than this, a row for every state would cost more than it saves. */
const memoizedKindsMax = 256
const stateOverheadBytes = 256
