import type { Json } from '../../../../../core/base/json.ts'

const depthMax = 8
const digitsMax = 15
const cacheSize = 1024

/** 1 for the characters of a plain keyword. */
const inKeyword = new Uint8Array(128)
for (const char of 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_?.!/*')
  inKeyword[char.charCodeAt(0)] = 1

/**
 * The fast path for Jepsen's output: a map on one line with keywords as keys, and with keywords, nil, integers and
 * vectors of them as values. It reads such a map in one pass, whereas splitting and `readEdn` take two and allocate
 * every token. It declines anything else, including malformed input.
 */
export class PlainEdnMap {
  /** After `read`, the offset just past the map. */
  end = 0
  #text = ''
  /** A cache of keywords by hash. A history repeats a few keywords millions of times. */
  readonly #keywords = Array.from({ length: cacheSize }, () => '')
  readonly #items: Json[] = []

  /** The map whose `{` is at `start`, or undefined. */
  read(text: string, start: number): Json | undefined {
    this.#text = text
    this.end = start + 1
    const map: { [key: string]: Json } = {}
    for (let next = this.#skipBlanks(); next !== 125; next = this.#skipBlanks()) {
      const key = next === 58 ? this.#keyword() : undefined
      // Also declines the names that every object inherits.
      if (key === undefined || map[key] !== undefined) return undefined
      const value = this.#value(this.#skipBlanks(), 0, 0)
      if (value === undefined) return undefined
      map[key] = value
    }
    this.end++
    return map
  }

  /** Returns the next non-blank character, or 0 at the end of the text. */
  #skipBlanks(): number {
    const text = this.#text
    for (let offset = this.end; offset < text.length; offset++) {
      const unit = text.charCodeAt(offset)
      if (unit === 32 || unit === 44) continue
      this.end = offset
      return unit
    }
    return 0
  }

  /** Reads a value. `used` is the number of entries of `#items` that belong to enclosing vectors. */
  #value(first: number, depth: number, used: number): Json | undefined {
    if (first === 58) return this.#keyword()
    if (first >= 48 && first <= 57) return this.#integer()
    if (first === 110)
      return this.#text.startsWith('nil', this.end) && this.#endToken(this.end + 3) ? null : undefined
    if (first !== 91 || depth === depthMax) return undefined
    this.end++
    let count = used
    for (let next = this.#skipBlanks(); next !== 93; next = this.#skipBlanks()) {
      const item = this.#value(next, depth + 1, count)
      if (item === undefined) return undefined
      this.#items[count++] = item
    }
    this.end++
    // A copy has no spare capacity, whereas an array with two pushed items has room for fifteen more.
    return this.#items.slice(used, count)
  }

  #integer(): number | undefined {
    const text = this.#text
    let offset = this.end
    let value = 0
    for (; offset < text.length; offset++) {
      const digit = text.charCodeAt(offset) - 48
      if (digit < 0 || digit > 9) break
      value = value * 10 + digit
    }
    return offset - this.end <= digitsMax && this.#endToken(offset) ? value : undefined
  }

  #keyword(): string | undefined {
    const text = this.#text
    const start = this.end + 1
    let offset = start
    let hash = 0
    for (; offset < text.length; offset++) {
      const unit = text.charCodeAt(offset)
      if (unit >= 128 || inKeyword[unit] === 0) break
      hash = (hash * 31 + unit) & (cacheSize - 1)
    }
    if (!this.#endToken(offset)) return undefined
    const cached = this.#keywords[hash]!
    let matchedLength = cached.length === offset - start ? 0 : -1
    while (
      matchedLength >= 0 &&
      matchedLength < cached.length &&
      cached.charCodeAt(matchedLength) === text.charCodeAt(start + matchedLength)
    )
      matchedLength++
    if (matchedLength === cached.length) return cached
    // Using the text as a property name interns it, so that it no longer retains the source string.
    return (this.#keywords[hash] = Object.keys({ [text.slice(start, offset)]: 0 })[0]!)
  }

  /** Moves past a token, and returns whether a delimiter follows it. */
  #endToken(offset: number): boolean {
    const unit = offset < this.#text.length ? this.#text.charCodeAt(offset) : 0
    this.end = offset
    return unit === 32 || unit === 44 || unit === 93 || unit === 125
  }
}
