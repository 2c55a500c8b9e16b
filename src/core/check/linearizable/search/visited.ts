import { IntList } from '../../../base/int-list.ts'

/**
 * The configurations that the search has visited (Lowe's cache). A configuration consists of a state, the open
 * operations that are not yet placed, and the number of used optional moves of each kind. It dominates another with the
 * same state and open operations if it used no more moves of any kind; the dominated one need not be searched.
 *
 * The open operations determine the set of placed ones: every operation called before the next return is either open or
 * placed, and no other is placed. A configuration therefore takes a few numbers, however long the history is.
 */
export class VisitedConfigurations {
  /**
   * Records of the form `next, usages, state, count, ...open`. Those of one bucket are chained by `next`; 0 ends a
   * chain.
   */
  readonly #records = new IntList()
  /** Records of the form `next, count, ...usage`, chained by `next`: the non-dominated usages of one configuration. */
  readonly #usages = new IntList()
  #buckets = new Int32Array(1 << 10)
  size = 0

  constructor() {
    this.#records.push(0)
    this.#usages.push(0)
  }

  get bytes(): number {
    return 4 * (this.#records.items.length + this.#usages.items.length + this.#buckets.length)
  }

  /**
   * Returns true if this configuration, or one that dominates it, was already visited; otherwise records it. `open`
   * lists the open operations. `usage` holds pairs of a kind of optional move and the number used, sorted by kind.
   */
  checkAndAdd(state: number, open: IntList, usage: IntList): boolean {
    const record = this.#find(state, open)
    if (record === null) {
      this.#add(state, open, usage)
      return false
    }
    return !this.#isNewUsage(record, usage)
  }

  #find(state: number, open: IntList): number | null {
    const { items } = this.#records
    const bucket = this.#bucketOf(state, open.items, 0, open.length)
    for (let offset = this.#buckets[bucket]!; offset !== 0; offset = items[offset]!) {
      if (items[offset + 2] !== state || items[offset + 3] !== open.length) continue
      let i = 0
      while (i < open.length && items[offset + 4 + i] === open.items[i]) i++
      if (i === open.length) return offset
    }
    return null
  }

  #add(state: number, open: IntList, usage: IntList): void {
    if (++this.size > this.#buckets.length) this.#rehash()
    const bucket = this.#bucketOf(state, open.items, 0, open.length)
    const offset = this.#records.reserve(4 + open.length)
    const { items } = this.#records
    items[offset] = this.#buckets[bucket]!
    items[offset + 1] = this.#storeUsage(usage, 0)
    items[offset + 2] = state
    items[offset + 3] = open.length
    for (let i = 0; i < open.length; i++) items[offset + 4 + i] = open.items[i]!
    this.#buckets[bucket] = offset
  }

  /**
   * Returns false if a recorded usage dominates this one. Otherwise records it and drops the usages that it dominates.
   */
  #isNewUsage(record: number, usage: IntList): boolean {
    const { items } = this.#usages
    const firstUsage = this.#records.items[record + 1]!
    for (let offset = firstUsage; offset !== 0; offset = items[offset]!)
      if (usesNoMoreThan(items, offset + 2, items[offset + 1]!, usage.items, 0, usage.length)) return false
    let first = 0
    for (let offset = firstUsage, next: number; offset !== 0; offset = next) {
      next = items[offset]!
      if (usesNoMoreThan(usage.items, 0, usage.length, items, offset + 2, items[offset + 1]!)) continue
      items[offset] = first
      first = offset
    }
    this.#records.items[record + 1] = this.#storeUsage(usage, first)
    return true
  }

  #storeUsage(usage: IntList, next: number): number {
    const offset = this.#usages.reserve(2 + usage.length)
    const { items } = this.#usages
    items[offset] = next
    items[offset + 1] = usage.length
    for (let i = 0; i < usage.length; i++) items[offset + 2 + i] = usage.items[i]!
    return offset
  }

  #bucketOf(state: number, open: Int32Array, from: number, count: number): number {
    let hash = Math.imul(state + 1, 0x9e3779b1)
    for (let i = from; i < from + count; i++) hash = Math.imul(hash ^ open[i]!, 0x85ebca6b) ^ (hash >>> 15)
    return (hash ^ (hash >>> 13)) & (this.#buckets.length - 1)
  }

  #rehash(): void {
    this.#buckets = new Int32Array(2 * this.#buckets.length)
    const { items, length } = this.#records
    for (let offset = 1; offset < length; offset += 4 + items[offset + 3]!) {
      const bucket = this.#bucketOf(items[offset + 2]!, items, offset + 4, items[offset + 3]!)
      items[offset] = this.#buckets[bucket]!
      this.#buckets[bucket] = offset
    }
  }
}

/** Whether usage `a` has used no more moves of any kind than usage `b`. */
function usesNoMoreThan(
  a: Int32Array,
  aFrom: number,
  aCount: number,
  b: Int32Array,
  bFrom: number,
  bCount: number,
): boolean {
  let j = bFrom
  for (let i = aFrom; i < aFrom + aCount; i += 2) {
    while (j < bFrom + bCount && b[j]! < a[i]!) j += 2
    if (j >= bFrom + bCount || b[j] !== a[i] || b[j + 1]! < a[i + 1]!) return false
  }
  return true
}
