/** A vector of small integers with an id that identifies its contents. Hash consing updates the id in O(log length). */
export class StateVector {
  /** A binary tree in heap layout; the second half holds the elements. */
  readonly #nodes: Int32Array
  readonly #size: number
  readonly #pairs = new Map<number, number>([[0, 0]])

  /** All elements begin as 0. */
  constructor(length: number) {
    this.#size = 2 ** Math.ceil(Math.log2(Math.max(length, 1)))
    this.#nodes = new Int32Array(2 * this.#size)
  }

  /** Equal for equal contents. */
  get id(): number {
    return this.#nodes[1]!
  }

  /** The number of distinct subtrees interned so far. */
  get entries(): number {
    return this.#pairs.size
  }

  get(index: number): number {
    return this.#nodes[this.#size + index]!
  }

  /** `value` must be below 2^26. */
  set(index: number, value: number): void {
    const nodes = this.#nodes
    if (nodes[this.#size + index] === value) return
    nodes[this.#size + index] = value
    for (let node = (this.#size + index) >> 1; node > 0; node >>= 1) {
      const pair = nodes[2 * node]! * 2 ** 26 + nodes[2 * node + 1]!
      nodes[node] = this.#pairs.getOrInsert(pair, this.#pairs.size)
    }
  }
}
