/** A growable list of 32-bit integers in a typed array, used as a stack or as an arena for records. */
export class IntList {
  /** V8 allocates a typed array of up to 64 bytes on its heap, which is much faster. */
  items = new Int32Array(16)
  length = 0

  push(item: number): void {
    if (this.length === this.items.length) this.#grow(this.length + 1)
    this.items[this.length++] = item
  }

  /** Removes and returns the last item. The list must not be empty. */
  pop(): number {
    return this.items[--this.length]!
  }

  /** Appends `count` slots and returns the index of the first one. */
  reserve(count: number): number {
    const start = this.length
    this.length += count
    if (this.length > this.items.length) this.#grow(this.length)
    return start
  }

  #grow(needed: number): void {
    const larger = new Int32Array(Math.max(needed, 2 * this.items.length))
    larger.set(this.items)
    this.items = larger
  }
}
