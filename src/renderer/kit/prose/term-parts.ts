/** A piece of a sentence. `term` is its key in the glossary, or null for plain text. */
export interface TermPart {
  readonly text: string
  readonly term: string | null
}

/** Splits a text at the first occurrence of each term. `labels` maps glossary keys to their words, in lower case. */
export function termParts(text: string, labels: ReadonlyMap<string, string>): readonly TermPart[] {
  const unseen = new Map([...labels].map(([term, label]) => [label, term]))
  // Word boundaries are spelled out because \b does not match next to Chinese characters.
  const pattern = new RegExp(`(?<![a-z-])(${[...unseen.keys()].join('|')})(?![a-z-])`, 'i')
  return text
    .split(pattern)
    .filter((part) => part !== '')
    .map((part) => {
      const term = unseen.get(part.toLowerCase()) ?? null
      unseen.delete(part.toLowerCase())
      return { text: part, term }
    })
}
