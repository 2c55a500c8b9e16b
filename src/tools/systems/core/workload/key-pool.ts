import type { Prng } from '../../../../core/base/prng.ts'

/**
 * The keys in use. As in Elle's generator, each key is twice as likely as the previous key, and a key that reaches its
 * write limit is replaced.
 */
export class KeyPool {
  readonly #active: { key: number; writes: number }[]
  readonly #writesMax: number
  readonly #random: Prng
  #keyCount: number

  constructor({ keyCount, maxWritesPerKey }: { keyCount: number; maxWritesPerKey: number }, random: Prng) {
    this.#active = Array.from({ length: keyCount }, (_, key) => ({ key, writes: 0 }))
    this.#writesMax = maxWritesPerKey
    this.#random = random
    this.#keyCount = keyCount
  }

  pick(): string {
    return String(this.#slot().key)
  }

  /** A key, and a value that is new for it. */
  write(): [key: string, value: number] {
    const slot = this.#slot()
    if (slot.writes >= this.#writesMax) Object.assign(slot, { key: this.#keyCount++, writes: 0 })
    return [String(slot.key), ++slot.writes]
  }

  #slot(): { key: number; writes: number } {
    let index = this.#active.length - 1
    while (index > 0 && this.#random.chance(0.5)) index--
    return this.#active[index]!
  }
}
