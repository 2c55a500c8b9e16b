/**
 * Finds the TeX formulas in a lab's text: `\(…\)` within a line, and `\[…\]` on lines of its own, because elsewhere `\[` is
 * Markdown's escape for a bracket. Dollar signs and anything in code are text.
 */

export interface Formula {
  readonly tex: string
  readonly display: boolean
  /** As written, with its delimiters. */
  readonly source: string
}

/** Code and an escaped backslash come first, so that delimiters in them are skipped. */
const pattern =
  /(?<!`)(`+)[^`][\s\S]*?\1|\\\\|\\\(([\s\S]+?)\\\)|(?<=^[ \t]*)\\\[((?:(?!\\\])[\s\S])+)\\\](?=[ \t]*$)/gm

/** The text in order, as prose and formulas. */
export function splitFormulas(text: string): (string | Formula)[] {
  const parts: (string | Formula)[] = []
  let end = 0
  for (const { 0: source, 2: inline, 3: display, index } of text.matchAll(pattern)) {
    const tex = inline ?? display
    if (tex === undefined) continue
    parts.push(text.slice(end, index), { tex, display: display !== undefined, source })
    end = index + source.length
  }
  return [...parts, text.slice(end)].filter((part) => part !== '')
}

export function formulasIn(text: string): Formula[] {
  return splitFormulas(text).filter((part) => typeof part !== 'string')
}

/** Applies `change` to the text between the formulas. */
export function mapProse(text: string, change: (prose: string) => string): string {
  return splitFormulas(text)
    .map((part) => (typeof part === 'string' ? change(part) : part.source))
    .join('')
}

/** The text with a space in place of each formula. */
export function withoutFormulas(text: string): string {
  return splitFormulas(text)
    .map((part) => (typeof part === 'string' ? part : ' '))
    .join('')
}

/** The text without formulas and code. */
export function proseOf(markdown: string): string {
  return withoutFormulas(markdown).replace(/(`+)[^`][\s\S]*?\1/g, ' ')
}

/** For KaTeX, in the app and in `labs check-file`. A formula can neither link nor load anything, and its size is bounded. */
export const katexOptions = { trust: false, strict: 'ignore', maxSize: 20, maxExpand: 1000 } as const
