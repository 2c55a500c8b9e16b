import { graphOf, topologicalOrder, type EdgeSource } from '../../../../../core/check/graph/graph.ts'

/**
 * The happens-before relation from known pairs. Each operation has a vector clock over the chains (Fidge and
 * Mattern 1988), so any pair is looked up in constant time. Memory: operations times chains.
 */
export class HappensBefore {
  readonly #chains: readonly (readonly number[])[]
  readonly #chainOf: Int32Array
  readonly #rankOf: Int32Array
  readonly #clocks: Int32Array

  /** `chains` are disjoint lists of operations. An operation that is in no chain is ignored. */
  constructor(count: number, chains: readonly (readonly number[])[]) {
    this.#chains = chains
    this.#chainOf = new Int32Array(count).fill(-1)
    this.#rankOf = new Int32Array(count)
    this.#clocks = new Int32Array(count * chains.length)
    for (const [chain, positions] of chains.entries()) {
      for (const [rank, position] of positions.entries()) {
        this.#chainOf[position] = chain
        this.#rankOf[position] = rank
      }
    }
  }

  /** Recomputes the clocks from the known pairs. Returns false if they form a cycle. */
  computeClocks(pairs: EdgeSource): boolean {
    const width = this.#chains.length
    const graph = graphOf(this.#chainOf.length, pairs)
    const order = topologicalOrder(graph)
    if (order.length < graph.nodes) return false
    const clocks = this.#clocks.fill(0)
    for (const position of order) {
      if (this.#chainOf[position] === -1) continue
      const clock = position * width
      const ownEntry = clock + this.#chainOf[position]!
      clocks[ownEntry] = Math.max(clocks[ownEntry]!, this.#rankOf[position]! + 1)
      for (let e = graph.first[position]!; e < graph.first[position + 1]!; e++) {
        const other = graph.to[e]! * width
        for (let chain = 0; chain < width; chain++)
          if (clocks[clock + chain]! > clocks[other + chain]!) clocks[other + chain] = clocks[clock + chain]!
      }
    }
    return true
  }

  /** True when `a` comes before `b`, or is `b`. */
  has(a: number, b: number): boolean {
    return this.#clocks[b * this.#chains.length + this.#chainOf[a]!]! > this.#rankOf[a]!
  }
}
