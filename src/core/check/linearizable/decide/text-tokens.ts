/**
 * Splits a string into the tokens that were concatenated to make it. The split is unique, because no token is a
 * prefix of another.
 */
export class TextTokens<T> {
  readonly #owners = new Map<string, T>()
  readonly #lengths: readonly number[]

  /**
   * Creates the tokenizer. Returns null if parsing would be ambiguous, because a token is empty, repeated, or a prefix
   * of another token.
   */
  static of<T>(tokens: readonly (readonly [string, T])[]): TextTokens<T> | null {
    const sorted = tokens.map(([text]) => text).sort()
    // In sorted order, a prefix is directly followed by the strings that start with it.
    const isPrefixFree = sorted.every(
      (text, index) => text !== '' && sorted[index + 1]?.startsWith(text) !== true,
    )
    return isPrefixFree ? new TextTokens(tokens) : null
  }

  private constructor(tokens: readonly (readonly [string, T])[]) {
    for (const [text, owner] of tokens) this.#owners.set(text, owner)
    this.#lengths = [...new Set(tokens.map(([text]) => text.length))].sort((a, b) => a - b)
  }

  /** The token at a position of the string, or null. */
  at(text: string, from: number): { readonly owner: T; readonly end: number } | null {
    for (const length of this.#lengths) {
      const end = from + length
      if (end > text.length) return null
      const owner = this.#owners.get(text.slice(from, end))
      if (owner !== undefined) return { owner, end }
    }
    return null
  }
}
