import type { CheckBudget } from '../../check-budget.ts'
import type { ProcessTies } from '../../process-ties.ts'
import type { Model, Pruner } from '../model.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { EntryList } from './entry-list.ts'
import { MoveTable } from './move-table.ts'
import { StateVector } from './state-vector.ts'

export interface KeyedOperation extends TimedOperation {
  readonly key: string
}

export type TiedResult =
  | { readonly answer: 'ok'; readonly order: readonly KeyedOperation[] }
  /**
   * `open`: the operations pending at the furthest point of the search, and those tied to them. `blocked`: the first of
   * them to return.
   */
  | { readonly answer: 'illegal'; readonly blocked: KeyedOperation; readonly open: readonly KeyedOperation[] }
  | { readonly answer: 'unknown' }

export interface TiedProblem {
  readonly model: Model<unknown>
  /** The operations of all keys, in call order. */
  readonly operations: readonly KeyedOperation[]
  readonly ties: ProcessTies<KeyedOperation>
  /** A guess at the order, as a rank by operation index: tried first. */
  readonly ranks: ReadonlyMap<number, number>
}

/**
 * The search of Wing and Gong (1993) for a precedence that is real time plus the ties of each process. That is not an
 * interval order, so locality (Herlihy and Wing 1990, theorem 1) does not hold: all keys are searched together.
 */
export function searchWithTies(problem: TiedProblem, budget: CheckBudget): TiedResult {
  return new TiedSearch(problem, budget).run()
}

interface KeyModel {
  readonly slot: number
  readonly table: MoveTable<unknown>
  readonly pruner: Pruner<unknown> | undefined
  /** The positions of the key's operations of unknown outcome. */
  readonly optional: number[]
}

interface Frame {
  /** The number of operations placed before the choice that led to this frame. */
  readonly depth: number
  /** The untried choices, the best one last. */
  readonly choices: number[]
}

/** A JavaScript Set or Map holds at most 2^24 entries. */
const entriesMax = 16_000_000
const bytesPerEntry = 100

/** The state of one search. Operations are identified by their position in the problem's list. */
class TiedSearch {
  readonly #problem: TiedProblem
  readonly #budget: CheckBudget
  readonly #keyOf: KeyModel[] = []
  /** Each operation's position among the operations of its key. */
  readonly #local: Int32Array
  /** For a certain operation, its entry; for an optional one, its slot in the vector. */
  readonly #slot: Int32Array
  readonly #certain: number[] = []
  readonly #entries: EntryList
  /** The state of each key, then whether each optional operation was placed. */
  readonly #vector: StateVector
  readonly #isPlaced: Uint8Array
  readonly #placed: number[] = []
  readonly #statesBefore: number[] = []
  readonly #visited = new Set<string>()
  #furthest: readonly number[] = []

  constructor(problem: TiedProblem, budget: CheckBudget) {
    const { model, operations } = problem
    this.#problem = problem
    this.#budget = budget
    this.#local = new Int32Array(operations.length)
    this.#slot = new Int32Array(operations.length)
    this.#isPlaced = new Uint8Array(operations.length)
    const byKey = new Map<string, number[]>()
    for (const [position, { key }] of operations.entries())
      if (!byKey.get(key)?.push(position)) byKey.set(key, [position])
    const keys = [...byKey.values()].map((positions, slot): KeyModel => {
      const keyOperations = positions.map((position) => operations[position]!)
      for (const [local, position] of positions.entries()) this.#local[position] = local
      const optional = positions.filter((position) => !operations[position]!.certain)
      return {
        slot,
        table: new MoveTable(model, keyOperations),
        pruner: model.createPruner?.(keyOperations),
        optional,
      }
    })
    const slots = new Map([...byKey.keys()].map((key, slot) => [key, slot]))
    let length = keys.length
    for (const [position, { key, certain }] of operations.entries()) {
      this.#keyOf.push(keys[slots.get(key)!]!)
      this.#slot[position] = certain ? this.#certain.push(position) - 1 : length++
    }
    this.#vector = new StateVector(length)
    for (const { slot, table } of keys) this.#vector.set(slot, table.initial)
    this.#entries = new EntryList(
      Float64Array.from(this.#certain, (position) => operations[position]!.call),
      Float64Array.from(this.#certain, (position) => operations[position]!.return),
    )
  }

  run(): TiedResult {
    const { operations } = this.#problem
    const frames: Frame[] = []
    for (let depth = 0; ;) {
      const open = this.#placeReadOnly()
      if (open.length === 0)
        return { answer: 'ok', order: this.#placed.map((position) => operations[position]!) }
      const entries = this.#visited.size + this.#vector.entries
      if (!this.#budget.spend(1, entries * bytesPerEntry) || entries > entriesMax)
        return { answer: 'unknown' }
      frames.push({ depth, choices: this.#isNew(open) ? this.#choices(open) : [] })
      while (frames.at(-1)?.choices.length === 0) this.#liftTo(frames.pop()!.depth)
      if (frames.length === 0) break
      depth = this.#placed.length
      this.#place(frames.at(-1)!.choices.pop()!)
    }
    const open = this.#furthest.map((position) => operations[position]!)
    const tied = this.#furthest.flatMap((position) => operations[this.#problem.ties.before(position)] ?? [])
    const blocked = open.reduce((a, b) => (b.return < a.return ? b : a))
    return { answer: 'illegal', blocked, open: [...new Set([...open, ...tied])] }
  }

  /**
   * Places every read-only operation that is valid now, which never rules out a solution. Returns the certain
   * operations that real time allows next.
   */
  #placeReadOnly(): number[] {
    for (;;) {
      const open: number[] = []
      const depth = this.#placed.length
      for (let entry = this.#entries.first; entry < this.#entries.count; entry = this.#entries.after(entry)) {
        const position = this.#certain[entry]!
        if (this.#isReadOnly(position) && this.#isReady(position) && this.#next(position) >= 0)
          this.#place(position)
        else open.push(position)
      }
      if (this.#placed.length === depth) return open
    }
  }

  #isNew(open: readonly number[]): boolean {
    if (this.#furthest.length === 0 || this.#firstReturn(open) > this.#firstReturn(this.#furthest))
      this.#furthest = open
    const { size } = this.#visited
    return this.#visited.add(`${this.#vector.id} ${open.join()}`).size > size
  }

  #choices(open: readonly number[]): number[] {
    const { operations, ranks } = this.#problem
    const ready = open.filter((position) => this.#isReady(position))
    const until = this.#firstReturn(open)
    const choices = ready.filter((position) => !this.#isReadOnly(position) && this.#isUseful(position))
    // An optional operation can always be postponed until the next certain operation on its key. Optional operations of
    // the same kind are interchangeable.
    for (const { optional } of new Set(ready.map((position) => this.#keyOf[position]!))) {
      const kinds = new Set<number>()
      for (const position of optional) {
        if (operations[position]!.call > until) break
        if (this.#isPlaced[position] === 1 || !this.#isReady(position) || kinds.has(this.#kind(position)))
          continue
        kinds.add(this.#kind(position))
        if (this.#next(position) !== this.#state(position) && this.#isUseful(position)) choices.push(position)
      }
    }
    const rank = (position: number): number => ranks.get(operations[position]!.index) ?? Infinity
    return choices.sort((a, b) => rank(b) - rank(a) || operations[b]!.return - operations[a]!.return || b - a)
  }

  #firstReturn(open: readonly number[]): number {
    return open.reduce(
      (first, position) => Math.min(first, this.#problem.operations[position]!.return),
      Infinity,
    )
  }

  #isReady(position: number): boolean {
    const before = this.#problem.ties.before(position)
    return before === -1 || this.#isPlaced[before] === 1
  }

  #isUseful(position: number): boolean {
    const { table, pruner } = this.#keyOf[position]!
    const next = this.#next(position)
    return (
      next >= 0 &&
      pruner?.isDeadEnd(table.state(this.#state(position)), table.state(next), this.#local[position]!) !==
        true
    )
  }

  #kind(position: number): number {
    return this.#keyOf[position]!.table.kindOf[this.#local[position]!]!
  }

  #isReadOnly(position: number): boolean {
    return this.#keyOf[position]!.table.observes(this.#kind(position))
  }

  #state(position: number): number {
    return this.#vector.get(this.#keyOf[position]!.slot)
  }

  /**
   * Returns the state of the operation's key after it, or -1 if it cannot have returned its result in the current
   * state.
   */
  #next(position: number): number {
    return this.#keyOf[position]!.table.next(this.#kind(position), this.#state(position))
  }

  #place(position: number): void {
    const { slot, pruner } = this.#keyOf[position]!
    this.#placed.push(position)
    this.#statesBefore.push(this.#state(position))
    this.#vector.set(slot, this.#next(position))
    this.#isPlaced[position] = 1
    pruner?.onPlaced(this.#local[position]!)
    if (this.#problem.operations[position]!.certain) this.#entries.lift(this.#slot[position]!)
    else this.#vector.set(this.#slot[position]!, 1)
  }

  #liftTo(depth: number): void {
    while (this.#placed.length > depth) {
      const position = this.#placed.pop()!
      const { slot, pruner } = this.#keyOf[position]!
      this.#vector.set(slot, this.#statesBefore.pop()!)
      this.#isPlaced[position] = 0
      pruner?.onLifted(this.#local[position]!)
      if (this.#problem.operations[position]!.certain) this.#entries.unlift(this.#slot[position]!)
      else this.#vector.set(this.#slot[position]!, 0)
    }
  }
}
