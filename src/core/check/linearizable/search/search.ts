import { IntList } from '../../../base/int-list.ts'
import type { CheckBudget } from '../../check-budget.ts'
import type { Model, Pruner } from '../model.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { EntryList } from './entry-list.ts'
import { MoveTable } from './move-table.ts'
import { optionalMoves, type OptionalMove } from './optional-moves.ts'
import { VisitedConfigurations } from './visited.ts'

export type SearchResult =
  /** `order`: the indexes of the operations, in an order that explains every result. */
  | { readonly answer: 'ok'; readonly order: readonly number[] }
  /**
   * `blocked`: the index of the operation with the latest return that the search reached. All earlier returns can be
   * explained.
   */
  | { readonly answer: 'illegal'; readonly blocked: number }
  /** `blocked` is as above, for the part searched before the budget ran out; null if there was none. */
  | { readonly answer: 'unknown'; readonly blocked: number | null }

export interface SearchOptions {
  readonly budget: CheckBudget
  /** A guess at the order, as a rank for each operation: tried first. */
  readonly ranks?: readonly number[]
}

/**
 * Searches depth-first for an order that respects real time and the model: the algorithm of Wing and Gong (1993) with
 * Lowe's cache (2017). The search ends as soon as only indeterminate operations are left.
 *
 * Four reductions preserve the result:
 * - A read-only operation that is valid in the current state is placed at once ("absorbed").
 * - Among equivalent moves, only the move that returns first is tried, since they are interchangeable.
 * - Indeterminate operations are counted by kind (see `VisitedConfigurations`).
 * - An indeterminate operation is placed only if the very next operation needs it.
 */
export function search<S>(
  model: Model<S>,
  operations: readonly TimedOperation[],
  options: SearchOptions,
): SearchResult {
  return new Search(model, operations, options).run()
}

/**
 * A frame holds four numbers: the state, the choice that led to it, and the offsets of its absorbed read-only
 * operations and of its choices.
 */
const frameSize = 4

/**
 * The state of one search. A choice is either an entry (the index of a certain operation among the certain ones) or a
 * group of optional moves, encoded as -1 - its index; `rootChoice` leads to the initial state. All data is held in flat
 * lists of numbers, so the inner loop allocates no objects.
 */
class Search<S> {
  readonly #budget: CheckBudget
  readonly #ranks: readonly number[] | undefined
  readonly #table: MoveTable<S>
  readonly #pruner: Pruner<S> | undefined
  /**
   * Per entry: the operation's index in the input, its return time and its kind of move. Only certain operations have
   * entries.
   */
  readonly #indexes: readonly number[]
  readonly #returns: Float64Array
  readonly #kindOf: Int32Array
  readonly #entries: EntryList
  readonly #optional: readonly OptionalMove[]
  readonly #used: Int32Array
  readonly #visited = new VisitedConfigurations()
  readonly #frames = new IntList()
  readonly #absorbed = new IntList()
  /** A stack of untried choices. Those of the top frame are at the end, the best one last. */
  readonly #choices = new IntList()
  #furthest = -1
  // Scratch lists for visiting a configuration, allocated once.
  readonly #pending = new IntList()
  readonly #usage = new IntList()
  readonly #pendingKinds = new IntList()
  /**
   * Per kind: the last visit in which such a move was pending, and the pending entry of that kind that returns first.
   */
  readonly #seenAt: Int32Array
  readonly #firstOf: Int32Array
  #visit = 0

  constructor(model: Model<S>, operations: readonly TimedOperation[], { budget, ranks }: SearchOptions) {
    this.#budget = budget
    this.#ranks = ranks
    this.#table = new MoveTable(model, operations)
    this.#indexes = operations.flatMap((operation, index) => (operation.certain ? [index] : []))
    this.#returns = Float64Array.from(this.#indexes, (index) => operations[index]!.return)
    this.#kindOf = Int32Array.from(this.#indexes, (index) => this.#table.kindOf[index]!)
    const calls = Float64Array.from(this.#indexes, (index) => operations[index]!.call)
    this.#entries = new EntryList(calls, this.#returns)
    this.#optional = optionalMoves(this.#table, operations)
    this.#used = new Int32Array(this.#optional.length)
    this.#seenAt = new Int32Array(this.#table.kinds)
    this.#firstOf = new Int32Array(this.#table.kinds)
    this.#pruner = model.createPruner?.(operations)
  }

  run(): SearchResult {
    if (!this.#budget.spend(this.#indexes.length)) return { answer: 'unknown', blocked: null }
    if (this.#enter(this.#table.initial, rootChoice)) return { answer: 'ok', order: this.#order() }
    const frames = this.#frames
    while (frames.length > 0) {
      const top = frames.length - frameSize
      if (this.#choices.length === frames.items[top + 3]) {
        frames.length = top
        this.#leave(frames.items[top + 1]!, frames.items[top + 2]!)
        continue
      }
      if (!this.#budget.spend(1, this.#visited.bytes + this.#table.bytes))
        return { answer: 'unknown', blocked: this.#indexes[this.#furthest]! }
      const choice = this.#choices.pop()
      const state = this.#table.next(this.#kindOfChoice(choice), frames.items[top]!)
      this.#place(choice)
      if (this.#enter(state, choice)) return { answer: 'ok', order: this.#order() }
    }
    return { answer: 'illegal', blocked: this.#indexes[this.#furthest]! }
  }

  /**
   * Enters a state. Returns true once every certain operation is placed. Undoes `choice` if the configuration was
   * already visited.
   */
  #enter(state: number, choice: number): boolean {
    const absorbedFrom = this.#absorbed.length
    const end = this.#absorb(state)
    if (end === 2 * this.#entries.count) {
      this.#pushFrame(state, choice, absorbedFrom)
      return true
    }
    const first = end - this.#entries.count
    if (this.#furthest < 0 || this.#returns[first]! > this.#returns[this.#furthest]!) this.#furthest = first
    if (this.#visited.checkAndAdd(state, this.#pending, this.#currentUsage())) {
      this.#leave(choice, absorbedFrom)
      return false
    }
    const isUnusedOptional = choice < 0 && choice !== rootChoice && this.#absorbed.length === absorbedFrom
    const previousState = isUnusedOptional ? this.#frames.items[this.#frames.length - frameSize]! : -1
    this.#pushFrame(state, choice, absorbedFrom)
    this.#choose(state, this.#returns[first]!, previousState)
    return false
  }

  /**
   * Places the pending read-only operations that are valid in the state, and lists the other pending operations.
   * Returns the entry that follows them.
   */
  #absorb(state: number): number {
    this.#pending.length = 0
    let entry = this.#entries.first
    for (; entry < this.#entries.count; entry = this.#entries.after(entry)) {
      const kind = this.#kindOf[entry]!
      if (this.#table.observes(kind) && this.#table.next(kind, state) >= 0) {
        this.#place(entry)
        this.#absorbed.push(entry)
      } else this.#pending.push(entry)
    }
    return entry
  }

  #currentUsage(): IntList {
    this.#usage.length = 0
    for (let kind = 0; kind < this.#used.length; kind++) {
      if (this.#used[kind] === 0) continue
      this.#usage.push(kind)
      this.#usage.push(this.#used[kind]!)
    }
    return this.#usage
  }

  #pushFrame(state: number, choice: number, absorbedFrom: number): void {
    this.#frames.push(state)
    this.#frames.push(choice)
    this.#frames.push(absorbedFrom)
    this.#frames.push(this.#choices.length)
  }

  #leave(choice: number, absorbedFrom: number): void {
    while (this.#absorbed.length > absorbedFrom) this.#lift(this.#absorbed.pop())
    if (choice !== rootChoice) this.#lift(choice)
  }

  /**
   * Lists the candidates to place next, so that definite operations are tried before optional moves. `previousState` is
   * the state before the optional move that led here, if no operation has used that move yet; else -1.
   */
  #choose(state: number, until: number, previousState: number): void {
    this.#findFirstOfEachKind()
    for (let groupIndex = this.#optional.length - 1; groupIndex >= 0; groupIndex--) {
      const { kind, calls } = this.#optional[groupIndex]!
      const used = this.#used[groupIndex]!
      if (used === calls.length || calls[used]! > until || this.#seenAt[kind] === this.#visit) continue
      if (this.#isWorthTrying(state, -1 - groupIndex, previousState)) this.#choices.push(-1 - groupIndex)
    }
    const { items, length } = this.#pendingKinds
    if (this.#ranks !== undefined)
      items.subarray(0, length).sort((a, b) => this.#rank(this.#firstOf[a]!) - this.#rank(this.#firstOf[b]!))
    for (let i = length - 1; i >= 0; i--) {
      const entry = this.#firstOf[items[i]!]!
      if (this.#isWorthTrying(state, entry, previousState)) this.#choices.push(entry)
    }
  }

  /** Lists the kinds of the pending updates and, for each kind, the entry that returns first. */
  #findFirstOfEachKind(): void {
    this.#pendingKinds.length = 0
    this.#visit++
    for (let i = 0; i < this.#pending.length; i++) {
      const entry = this.#pending.items[i]!
      const kind = this.#kindOf[entry]!
      if (this.#table.observes(kind)) continue
      if (this.#seenAt[kind] !== this.#visit) {
        this.#seenAt[kind] = this.#visit
        this.#firstOf[kind] = entry
        this.#pendingKinds.push(kind)
      } else if (this.#returns[entry]! < this.#returns[this.#firstOf[kind]!]!) this.#firstOf[kind] = entry
    }
  }

  #isWorthTrying(state: number, choice: number, previousState: number): boolean {
    const kind = this.#kindOfChoice(choice)
    const next = this.#table.next(kind, state)
    if (next < 0) return false
    // The optional move that led here would be redundant: this choice reaches the same state without it.
    if (previousState >= 0 && this.#table.next(kind, previousState) === next) return false
    // A move of unknown outcome that does not change the state can be skipped.
    if (choice < 0 && next === state) return false
    if (this.#pruner === undefined) return true
    return !this.#pruner.isDeadEnd(this.#table.state(state), this.#table.state(next), this.#indexOf(choice))
  }

  #rank(entry: number): number {
    return this.#ranks![this.#indexes[entry]!]!
  }

  #kindOfChoice(choice: number): number {
    return choice < 0 ? this.#optional[-1 - choice]!.kind : this.#kindOf[choice]!
  }

  /** Returns the choice's index in the input. For an optional move, that is the next unused operation of its group. */
  #indexOf(choice: number): number {
    if (choice >= 0) return this.#indexes[choice]!
    const groupIndex = -1 - choice
    return this.#optional[groupIndex]!.indexes[this.#used[groupIndex]!]!
  }

  #place(choice: number): void {
    this.#pruner?.onPlaced(this.#indexOf(choice))
    if (choice < 0) this.#used[-1 - choice]!++
    else this.#entries.lift(choice)
  }

  #lift(choice: number): void {
    if (choice < 0) this.#used[-1 - choice]!--
    else this.#entries.unlift(choice)
    this.#pruner?.onLifted(this.#indexOf(choice))
  }

  #order(): number[] {
    const order: number[] = []
    const used = this.#used.map(() => 0)
    for (let offset = 0; offset < this.#frames.length; offset += frameSize) {
      const choice = this.#frames.items[offset + 1]!
      if (choice >= 0) order.push(this.#indexes[choice]!)
      else if (choice !== rootChoice) order.push(this.#optional[-1 - choice]!.indexes[used[-1 - choice]!++]!)
      const next = offset + frameSize
      const until = next < this.#frames.length ? this.#frames.items[next + 2]! : this.#absorbed.length
      for (let i = this.#frames.items[offset + 2]!; i < until; i++)
        order.push(this.#indexes[this.#absorbed.items[i]!]!)
    }
    return order
  }
}

const rootChoice = -(2 ** 31)
