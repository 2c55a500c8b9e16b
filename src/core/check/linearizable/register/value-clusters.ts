import { IntList } from '../../../base/int-list.ts'
import { noValue, type RegisterColumns } from './register-columns.ts'

/**
 * For each value of a register with distinct values, by value number: its writer, its readers, and the
 * compare-and-set that replaced it. Operations are row indexes of the columns.
 */
export class ValueClusters {
  readonly writer: Int32Array
  readonly replacer: Int32Array
  readonly readerCount: Int32Array
  /** Among each value's readers, the one that returned first and the one that was called last. */
  readonly firstReturned: Int32Array
  readonly lastCalled: Int32Array
  /** The number of operations that observed or wrote a value. */
  operationCount = 0
  readonly #columns: RegisterColumns

  constructor(columns: RegisterColumns) {
    this.#columns = columns
    const column = (): Int32Array => new Int32Array(columns.valueCount).fill(noValue)
    this.writer = column()
    this.replacer = column()
    this.readerCount = new Int32Array(columns.valueCount)
    this.firstReturned = column()
    this.lastCalled = column()
    for (let i = 0; i < columns.effectiveRows.length; i++) {
      const row = columns.effectiveRows.items[i]!
      if (columns.writes[row] !== noValue) this.writer[columns.writes[row]!] = row
      if (columns.writes[row] !== noValue || columns.reads[row] !== noValue) this.operationCount++
    }
  }

  /** Records an observer of a value. Returns an earlier compare-and-set that replaced the same value, if there is one. */
  addReader(row: number): number {
    const value = this.#columns.reads[row]!
    if (this.#columns.writes[row] !== noValue) {
      if (this.replacer[value] !== noValue) return this.replacer[value]!
      this.replacer[value] = row
      return noValue
    }
    const { call, return: end } = this.#columns
    const first = this.firstReturned[value]!
    const last = this.lastCalled[value]!
    if (first === noValue || end[row]! < end[first]!) this.firstReturned[value] = row
    if (last === noValue || call[row]! > call[last]!) this.lastCalled[value] = row
    this.readerCount[value]!++
    return noValue
  }

  /** Whether a block begins with this value: the initial value, or one written by a plain write. */
  isHead(value: number): boolean {
    const writer = this.writer[value]!
    if (value === this.#columns.initial)
      return this.readerCount[value]! > 0 || this.replacer[value] !== noValue
    return writer !== noValue && this.#columns.reads[writer] === noValue
  }

  /** Returns the value written by the compare-and-set that replaced this one, or `noValue`. */
  nextValue(value: number): number {
    const replacer = this.replacer[value]!
    return replacer === noValue ? noValue : this.#columns.writes[replacer]!
  }

  /**
   * Lists the operations of the blocks that begin with these values: a write, its readers in call order, the
   * compare-and-set to the next value, and so on.
   */
  order(heads: Int32Array): IntList {
    const { effectiveRows, reads, writes } = this.#columns
    const start = new Int32Array(this.readerCount.length + 1)
    for (let value = 0; value < this.readerCount.length; value++)
      start[value + 1] = start[value]! + this.readerCount[value]!
    const readers = new Int32Array(start.at(-1)!)
    const nextSlot = start.slice()
    for (let i = 0; i < effectiveRows.length; i++) {
      const row = effectiveRows.items[i]!
      const value = reads[row]!
      if (value !== noValue && writes[row] === noValue) readers[nextSlot[value]!++] = row
    }
    const order = new IntList()
    for (const head of heads) {
      for (let value = head; value !== noValue; value = this.nextValue(value)) {
        if (this.writer[value] !== noValue) order.push(this.writer[value]!)
        for (let i = start[value]!; i < start[value + 1]!; i++) order.push(readers[i]!)
      }
    }
    return order
  }

  /** Two operations of one block, and the compare-and-sets that link them. */
  between(a: number, b: number): number[] {
    const [from, to] = [this.#valueOf(a), this.#valueOf(b)]
    const links = this.#casPath(from, to) ?? this.#casPath(to, from) ?? []
    return [a, ...links.filter((row) => row !== a && row !== b), b]
  }

  /** A cycle of compare-and-sets, each of which found the value that another wrote. */
  findCasCycle(): number[] {
    const reached = new Uint8Array(this.writer.length)
    for (let head = 0; head < reached.length; head++) {
      if (!this.isHead(head)) continue
      for (let value = head; value !== noValue; value = this.nextValue(value)) reached[value] = 1
    }
    const isOnCycle = (value: number): boolean => reached[value] === 0 && this.replacer[value] !== noValue
    const start = reached.findIndex((_, value) => isOnCycle(value))
    const casRows: number[] = []
    for (let value = start; value !== start || casRows.length === 0; value = this.nextValue(value))
      casRows.push(this.replacer[value]!)
    return casRows
  }

  /** The value whose cluster an operation belongs to. A write belongs to the value that it wrote. */
  #valueOf(row: number): number {
    const value = this.#columns.writes[row]!
    return value === noValue ? this.#columns.reads[row]! : value
  }

  /**
   * Returns the compare-and-sets that lead from one value to a later one of the same block, or null if there is no such
   * path.
   */
  #casPath(from: number, to: number): number[] | null {
    const casRows: number[] = []
    for (let value = from; value !== to; value = this.nextValue(value)) {
      if (value === noValue) return null
      if (this.replacer[value] !== noValue) casRows.push(this.replacer[value]!)
    }
    return casRows
  }
}
