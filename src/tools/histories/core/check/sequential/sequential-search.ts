import type { CheckBudget } from '../../../../../core/check/check-budget.ts'
import type { Model, Move, Pruner } from '../../../../../core/check/linearizable/model.ts'
import type { Processes } from './processes.ts'

export type SequentialResult =
  /** `order`: the positions of the operations, in an order that respects program order and explains every result. */
  | { readonly answer: 'ok'; readonly order: readonly number[] }
  | { readonly answer: 'illegal' }
  | { readonly answer: 'unknown' }

interface Frame {
  /** The operations placed in this frame: the chosen one, then the read-only ones that became valid. */
  readonly placed: number[]
  /** The state of the chosen operation's object before it was placed. */
  readonly before: unknown
  readonly choices: readonly number[]
  next: number
}

/**
 * Searches for a total order of all operations on all objects that respects each process's program order (Lamport
 * 1979), depth-first with memoization. Unlike linearizability, this cannot be checked object by object. `requirements`
 * are known pairs of indexes whose first must precede the second in every order.
 */
export function searchSequential(
  processes: Processes,
  model: Model<unknown>,
  requirements: readonly (readonly [number, number])[],
  budget: CheckBudget,
): SequentialResult {
  return new SequentialSearch(processes, model, requirements, budget).run()
}

class SequentialSearch {
  readonly #processes: Processes
  readonly #model: Model<unknown>
  readonly #budget: CheckBudget
  readonly #moves: readonly Move<unknown>[]
  readonly #states: unknown[]
  readonly #pruners: readonly (Pruner<unknown> | undefined)[]
  /** Each operation's index among the operations of its object. */
  readonly #localIndex: readonly number[]
  /** The number of placed operations in each process's chain. */
  readonly #chainProgress: number[]
  readonly #isPlaced: boolean[]
  readonly #successors: readonly number[][]
  /** Per operation, the number of required predecessors that are not yet placed. */
  readonly #remainingPredecessors: number[]
  readonly #chainOf: readonly number[]
  readonly #certainCount: number
  #certainPlaced = 0
  readonly #seen = new Set<string>()
  readonly #frames: Frame[] = []

  constructor(
    processes: Processes,
    model: Model<unknown>,
    requirements: readonly (readonly [number, number])[],
    budget: CheckBudget,
  ) {
    this.#processes = processes
    this.#model = model
    this.#budget = budget
    const { operations, objectOf, objects, chains, uncertain } = processes
    this.#moves = operations.map((op) => model.move(op))
    this.#states = objects.map(() => model.initial)
    const byObject = objects.map((): number[] => [])
    this.#localIndex = objectOf.map((object, position) => byObject[object]!.push(position) - 1)
    this.#pruners = byObject.map((members) =>
      model.createPruner?.(members.map((position) => operations[position]!)),
    )
    this.#chainProgress = chains.map(() => 0)
    this.#isPlaced = operations.map(() => false)
    this.#successors = operations.map(() => [])
    this.#remainingPredecessors = operations.map(() => 0)
    for (const [before, after] of requirements) {
      this.#successors[before]!.push(after)
      this.#remainingPredecessors[after]!++
    }
    this.#chainOf = chainsOf(processes)
    this.#certainCount = operations.length - uncertain.length
  }

  run(): SequentialResult {
    if (!this.#budget.spend(this.#processes.operations.length)) return { answer: 'unknown' }
    this.#frames.push(this.#createFrame([], null))
    for (;;) {
      if (this.#certainPlaced === this.#certainCount)
        return { answer: 'ok', order: this.#frames.flatMap((frame) => frame.placed) }
      const frame = this.#frames.at(-1)
      if (frame === undefined) return { answer: 'illegal' }
      const choice = frame.choices[frame.next++]
      if (choice === undefined) {
        this.#frames.pop()
        this.#undo(frame)
        continue
      }
      if (!this.#budget.spend()) return { answer: 'unknown' }
      const object = this.#processes.objectOf[choice]!
      const before = this.#states[object]
      this.#states[object] = this.#moves[choice]!.apply(before)
      this.#setPlaced(choice, true)
      const next = this.#createFrame([choice], before)
      if (this.#isNew()) this.#frames.push(next)
      else this.#undo(next)
    }
  }

  /**
   * Creates a frame and places every read-only operation that is valid in the current state. Placing such an operation
   * early never rules out a valid order.
   */
  #createFrame(placed: number[], before: unknown): Frame {
    const { chains, objectOf } = this.#processes
    for (let hasProgressed = true; hasProgressed;) {
      hasProgressed = false
      for (const [chain, members] of chains.entries()) {
        for (let position = members[this.#chainProgress[chain]!]; position !== undefined;) {
          const move = this.#moves[position]!
          const fits = move.isReadOnly && this.#remainingPredecessors[position] === 0
          if (!fits || move.apply(this.#states[objectOf[position]!]) === undefined) break
          this.#setPlaced(position, true)
          placed.push(position)
          hasProgressed = true
          position = members[this.#chainProgress[chain]!]
        }
      }
    }
    return { placed, before, choices: this.#choices(), next: 0 }
  }

  #choices(): number[] {
    const { chains, uncertain } = this.#processes
    const heads = chains.flatMap((members, chain) => members[this.#chainProgress[chain]!] ?? [])
    const choices = heads.filter(
      (position) => !this.#moves[position]!.isReadOnly && this.#isWorthTrying(position),
    )
    choices.sort((a, b) => a - b)
    const kinds = new Set<string>()
    for (const position of uncertain) {
      if (this.#isPlaced[position] || !this.#isReached(position) || this.#moves[position]!.isReadOnly)
        continue
      // Operations with the same effect are interchangeable, so only one is tried.
      const kind = `${this.#processes.objectOf[position]} ${this.#moves[position]!.effectKey}`
      if (kinds.has(kind) || !this.#isWorthTrying(position)) continue
      kinds.add(kind)
      choices.push(position)
    }
    return choices
  }

  #isReached(open: number): boolean {
    const { chain, after } = this.#processes.anchors.get(open)!
    return this.#chainProgress[chain]! >= after
  }

  #isWorthTrying(position: number): boolean {
    if (this.#remainingPredecessors[position]! > 0) return false
    const object = this.#processes.objectOf[position]!
    const state = this.#states[object]
    const next = this.#moves[position]!.apply(state)
    if (next === undefined) return false
    const isUncertain = !this.#processes.operations[position]!.certain
    if (isUncertain && this.#model.key(next) === this.#model.key(state)) return false
    return this.#pruners[object]?.isDeadEnd(state, next, this.#localIndex[position]!) !== true
  }

  /**
   * Records the current configuration. Returns false if the same states and remaining operations were already visited.
   */
  #isNew(): boolean {
    const used = this.#processes.uncertain.filter((position) => this.#isPlaced[position])
    const states = this.#states.map((state) => this.#model.key(state))
    const key = JSON.stringify([this.#chainProgress, used, states])
    const before = this.#seen.size
    return this.#seen.add(key).size > before
  }

  #setPlaced(position: number, isPlaced: boolean): void {
    const delta = isPlaced ? 1 : -1
    this.#isPlaced[position] = isPlaced
    const pruner = this.#pruners[this.#processes.objectOf[position]!]
    if (isPlaced) pruner?.onPlaced(this.#localIndex[position]!)
    else pruner?.onLifted(this.#localIndex[position]!)
    for (const after of this.#successors[position]!) this.#remainingPredecessors[after]! -= delta
    if (!this.#processes.operations[position]!.certain) return
    this.#certainPlaced += delta
    this.#chainProgress[this.#chainOf[position]!]! += delta
  }

  #undo({ placed, before }: Frame): void {
    for (let i = placed.length - 1; i >= 0; i--) this.#setPlaced(placed[i]!, false)
    const [chosen] = placed
    if (chosen !== undefined && !this.#moves[chosen]!.isReadOnly)
      this.#states[this.#processes.objectOf[chosen]!] = before
  }
}

function chainsOf({ operations, chains }: Processes): number[] {
  const chainOf = operations.map(() => -1)
  for (const [chain, members] of chains.entries()) for (const position of members) chainOf[position] = chain
  return chainOf
}
