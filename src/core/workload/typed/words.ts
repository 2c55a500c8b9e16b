/** The words of a typed request, and the keys and values that they stand for. */
import type { Json } from '../../base/json.ts'
import { halfWidth } from '../../model/settings/typed-number.ts'

/** An input method alternates its opening and closing quotes, so either may come first. */
const quoted = /"(?:[^"\\]|\\.)*"|'[^']*'|[“”][^“”]*[“”]|[‘’][^‘’]*[‘’]|＂[^＂]*＂|＇[^＇]*＇/
const wholeQuoted = new RegExp(`^(?:${quoted.source})$`)
/** The apostrophe of `it's` opens nothing. */
const quotedOrBracket = new RegExp(`(?<![\\p{L}\\p{N}])(?:${quoted.source})|[[\\]{}]`, 'gu')

/** Splits at a global pattern, except within quotes or balanced brackets. */
export function splitOutsideQuotes(text: string, separator: RegExp): string[] {
  const enclosed = new Uint8Array(text.length)
  const opened: number[] = []
  for (const { 0: found, index } of text.matchAll(quotedOrBracket)) {
    if (found.length > 1) enclosed.fill(1, index, index + found.length)
    else if ('[{'.includes(found)) opened.push(index)
    else enclosed.fill(1, opened.pop() ?? index, index)
  }
  const parts: string[] = []
  let start = 0
  for (const { 0: found, index } of text.matchAll(separator)) {
    if (enclosed[index] === 1) continue
    parts.push(text.slice(start, index))
    start = index + found.length
  }
  return [...parts, text.slice(start)]
}

/** For comparing a word with a name of ours, such as an operation or an account. */
export function folded(word: string): string {
  return halfWidth(word).toLowerCase()
}

export function withoutPunctuation(word: string): string {
  return word.replace(/(?<=.)[,;，；。]$/, '')
}

/** A key keeps its letter case. `ｘ` is the key x, unless it is quoted. */
export function keyOfWord(word: string): string {
  const bare = withoutPunctuation(word)
  return unquoted(bare) ?? (/^\w+$/.test(halfWidth(bare)) ? halfWidth(bare) : bare)
}

/** A quoted string, JSON, or else the word exactly as written. Undefined for a number that would lose digits. */
export function valueOfWord(word: string): Json | undefined {
  const bare = withoutPunctuation(word)
  // Strings within a list or an object keep their full-width characters.
  const json = /["＂]/.test(bare) ? bare : halfWidth(bare)
  const value = unquoted(bare) ?? parsedOr(json, word)
  if (typeof value !== 'number') return value
  const isExact = Number.isFinite(value) && (!/^-?\d{16,}$/.test(json) || String(value) === json)
  return isExact ? value : undefined
}

function unquoted(word: string): string | null {
  return wholeQuoted.test(word) ? (parsedOr(word, word.slice(1, -1)) as string) : null
}

function parsedOr(json: string, fallback: string): Json {
  try {
    return JSON.parse(json) as Json
  } catch {
    return fallback
  }
}
