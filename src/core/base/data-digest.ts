const floatView = new DataView(new ArrayBuffer(8))
/** Type tags, so that an empty list differs from an empty map, and `null` from a number. */
const typeTags = {
  null: 0x6e756c6c,
  true: 0x74727565,
  false: 0x66616c73,
  list: 0x6c697374,
  map: 0x6d617000,
  set: 0x73657400,
  members: 0x6d656d62,
}

/**
 * 52-bit hashes of plain data (objects, lists, maps, sets), wide enough to identify millions of values by hash
 * alone. The order of a set does not matter. Not for security.
 */
export class DataDigest {
  /** The names of the members that are excluded from the hash. */
  readonly #ignoredMembers: ReadonlySet<string>
  /** Interned strings, so that each is scanned only once. */
  readonly #stringIds = new Map<string, number>()
  #low = 0
  #high = 0

  constructor(ignoredMembers: readonly string[] = []) {
    this.#ignoredMembers = new Set(ignoredMembers)
  }

  digest(value: unknown): number {
    this.#low = 0x811c9dc5
    this.#high = 0x41c6ce57
    this.#add(value)
    return (this.#low >>> 6) * 0x4000000 + (this.#high >>> 6)
  }

  #add(value: unknown): void {
    if (typeof value === 'number') this.#addNumber(value)
    else if (typeof value === 'string') this.#addText(value)
    else if (typeof value !== 'object' || value === null) this.#mix(typeTags[`${value as null}`])
    else if (Array.isArray(value)) {
      this.#mix(typeTags.list + value.length)
      for (const item of value) this.#add(item)
    } else if (value instanceof Map) {
      this.#mix(typeTags.map + value.size)
      for (const [key, item] of value) {
        this.#add(key)
        this.#add(item)
      }
    } else if (value instanceof Set) {
      this.#mix(typeTags.set + value.size)
      for (const item of [...value].sort()) this.#add(item)
    } else this.#addMembers(value as { readonly [name: string]: unknown })
  }

  #addMembers(value: { readonly [name: string]: unknown }): void {
    this.#mix(typeTags.members)
    for (const name in value) {
      const member = value[name]
      if (member === undefined || this.#ignoredMembers.has(name)) continue
      this.#addText(name)
      this.#add(member)
    }
    this.#mix(~typeTags.members)
  }

  #addNumber(value: number): void {
    if ((value | 0) === value) return this.#mix(value)
    floatView.setFloat64(0, value)
    this.#mix(floatView.getInt32(0))
    this.#mix(floatView.getInt32(4))
  }

  #addText(text: string): void {
    const stringId = this.#stringIds.getOrInsert(text, this.#stringIds.size)
    this.#mix(~stringId)
  }

  #mix(word: number): void {
    this.#low = Math.imul(this.#low ^ word, 0x01000193)
    this.#low ^= this.#low >>> 15
    this.#high = Math.imul(this.#high ^ word, 0x5bd1e995)
    this.#high ^= this.#high >>> 13
  }
}
