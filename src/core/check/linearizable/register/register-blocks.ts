import { IntList } from '../../../base/int-list.ts'
import { argsort } from '../../../base/argsort.ts'
import { noValue, type RegisterColumns } from './register-columns.ts'
import type { ValueClusters } from './value-clusters.ts'

/** A valid order of a register's blocks, or two blocks that conflict. */
export type BlockOrder =
  | { readonly conflict: readonly [number, number] }
  | { readonly conflict: null; readonly heads: Int32Array }

/**
 * The blocks of a register, identified by number. A block's operations are contiguous in every order. A block must
 * precede another if its first return (`from`) is before the other's last call (`to`).
 */
export class RegisterBlocks {
  /** Two operations of one block whose order contradicts real time, or null. */
  inversion: readonly [number, number] | null = null
  /** The total number of operations in all blocks. */
  operationCount = 0
  readonly #columns: RegisterColumns
  readonly #clusters: ValueClusters
  /** Per block: its first value, the operation that returned first, and the one that was called last. */
  readonly #heads = new IntList()
  readonly #firstReturned = new IntList()
  readonly #lastCalled = new IntList()

  constructor(columns: RegisterColumns, clusters: ValueClusters) {
    this.#columns = columns
    this.#clusters = clusters
    const chain = new IntList()
    for (let head = 0; head < columns.valueCount && this.inversion === null; head++) {
      if (!clusters.isHead(head)) continue
      chain.length = 0
      // This terminates: a value is replaced once, and the first has no compare-and-set before it.
      for (let value = head; value !== noValue; value = clusters.nextValue(value)) chain.push(value)
      this.#add(head, chain)
    }
  }

  /** Returns the two operations that bound a block in time. The block of the initial value starts at -Infinity. */
  span(block: number): [number, number] {
    const value = this.#heads.items[block]!
    const last = this.#lastCalled.items[block]!
    if (value !== this.#columns.initial) return [this.#firstReturned.items[block]!, last]
    const first = this.#clusters.firstReturned[value]!
    return [first === noValue ? this.#clusters.replacer[value]! : first, last]
  }

  /**
   * Returns a valid order, or two blocks that must each precede the other. Gibbons and Korach (1997) proved that
   * checking pairs suffices; the proof only requires that the operations of a block are contiguous.
   */
  findOrder(): BlockOrder {
    const count = this.#heads.length
    const starts = new Float64Array(count)
    for (let block = 0; block < count; block++) starts[block] = Math.min(this.#from(block), this.#to(block))
    const order = argsort(starts)
    this.#breakTies(order, starts)
    // A forward block (`from` < `to`) covers the interval in which its value was certainly current. A backward block
    // can be placed at any instant between `to` and `from`.
    let current = noValue
    for (const block of order) {
      if (current !== noValue && this.#mustPrecede(current, block) && this.#mustPrecede(block, current))
        return { conflict: [current, block] }
      if (this.#isForward(block)) current = block
    }
    return { conflict: null, heads: order.map((block) => this.#heads.items[block]!) }
  }

  /**
   * Adds a block. Walks its values backwards, and records an inversion if a later operation returned before an earlier
   * operation was called.
   */
  #add(head: number, chain: IntList): void {
    const { call, return: end } = this.#columns
    const { writer, readerCount, firstReturned, lastCalled } = this.#clusters
    let firstReturnedRow = noValue
    let lastCalledRow = noValue
    const include = (first: number, last: number): void => {
      if (first === noValue) return
      if (firstReturnedRow !== noValue && end[firstReturnedRow]! < call[last]!)
        this.inversion ??= [last, firstReturnedRow]
      if (firstReturnedRow === noValue || end[first]! < end[firstReturnedRow]!) firstReturnedRow = first
      if (lastCalledRow === noValue || call[last]! > call[lastCalledRow]!) lastCalledRow = last
    }
    for (let i = chain.length - 1; i >= 0; i--) {
      const value = chain.items[i]!
      include(firstReturned[value]!, lastCalled[value]!)
      include(writer[value]!, writer[value]!)
      this.operationCount += readerCount[value]! + (writer[value] === noValue ? 0 : 1)
    }
    this.#heads.push(head)
    this.#firstReturned.push(firstReturnedRow)
    this.#lastCalled.push(lastCalledRow)
  }

  /** Sorts blocks that begin at the same time: backward blocks first, then by end time. */
  #breakTies(order: Int32Array, starts: Float64Array): void {
    for (let start = 0, end: number; start < order.length; start = end) {
      for (end = start + 1; end < order.length && starts[order[end]!] === starts[order[start]!];) end++
      if (end - start < 2) continue
      order
        .subarray(start, end)
        .sort((a, b) => Number(this.#isForward(a)) - Number(this.#isForward(b)) || this.#to(a) - this.#to(b))
    }
  }

  #mustPrecede(a: number, b: number): boolean {
    return this.#from(a) < this.#to(b)
  }

  #isForward(block: number): boolean {
    return this.#from(block) < this.#to(block)
  }

  #from(block: number): number {
    if (this.#heads.items[block] === this.#columns.initial) return -Infinity
    return this.#columns.return[this.#firstReturned.items[block]!]!
  }

  #to(block: number): number {
    return this.#columns.call[this.#lastCalled.items[block]!]!
  }
}
