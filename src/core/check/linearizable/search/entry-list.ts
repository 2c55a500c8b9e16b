import { argsort } from '../../../base/argsort.ts'

/**
 * The calls and returns of operations in time order, as a doubly linked list. An operation can be lifted out and put
 * back in constant time (Wing and Gong 1993, in the form of Lowe 2017). Operations are identified by their index in the
 * input; a call comes before a return at the same time.
 */
export class EntryList {
  /** The number of operations. Entries below it are calls, and the others are returns. */
  readonly count: number
  readonly #next: Int32Array
  readonly #previous: Int32Array

  constructor(calls: Float64Array, returns: Float64Array) {
    const count = calls.length
    this.count = count
    const times = new Float64Array(2 * count)
    times.set(calls)
    times.set(returns, count)
    // Entry e < count is the call of operation e, and entry count + e is its return. The last entry is the sentinel.
    const sentinel = 2 * count
    this.#next = new Int32Array(sentinel + 1)
    this.#previous = new Int32Array(sentinel + 1)
    let last = sentinel
    const link = (entry: number): void => {
      this.#next[last] = entry
      this.#previous[entry] = last
      last = entry
    }
    argsort(times).forEach(link)
    link(sentinel)
  }

  /** The first entry, or `2 * count` if the list is empty. The calls before the first return are the pending ones. */
  get first(): number {
    return this.#next[2 * this.count]!
  }

  /** Returns the next entry. Also valid for a lifted entry, which keeps its link to its successor. */
  after(entry: number): number {
    return this.#next[entry]!
  }

  lift(operation: number): void {
    this.#unlink(operation + this.count)
    this.#unlink(operation)
  }

  /** Puts a lifted operation back. Operations must be put back in the reverse order of lifting. */
  unlift(operation: number): void {
    this.#relink(operation)
    this.#relink(operation + this.count)
  }

  #unlink(entry: number): void {
    const before = this.#previous[entry]!
    const after = this.#next[entry]!
    this.#next[before] = after
    this.#previous[after] = before
  }

  #relink(entry: number): void {
    this.#next[this.#previous[entry]!] = entry
    this.#previous[this.#next[entry]!] = entry
  }
}
