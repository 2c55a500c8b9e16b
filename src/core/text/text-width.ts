/** Estimates the width of a text without a browser, generously, so that labels can be placed in the core. */

export interface Font {
  readonly size: number
  readonly isBold?: boolean
  readonly isMono?: boolean
}

export const small: Font = { size: 12 }
export const smallBold: Font = { size: 12, isBold: true }

/** Advance widths in em, slightly above those of Noto Sans. */
const advances: readonly (readonly [characters: RegExp, em: number])[] = [
  [/\p{Mn}/u, 0],
  [/[ ijl.,:;'!·]/, 0.28],
  [/[frtI()\-/“”]/, 0.39],
  [/[mwMW%@&…]/, 0.94],
  [/[cksvxyz]/, 0.52],
  [/[A-Z]/, 0.72],
  [/[\da-z]/, 0.6],
  [/\p{Lu}/u, 1],
  [/[ -\u052f–]/, 0.64],
]
/** Null for a character that is as wide in every face. */
const knownAdvances = new Map<string, number | null>()

export function textWidth(text: string, { size, isBold = false, isMono = false }: Font): number {
  let em = 0
  for (const character of text) {
    const advance = advanceOf(character)
    // A control character is written as an escape of six.
    if (advance === null) em += character < ' ' ? 3.6 : character.length > 1 ? 1.3 : 1
    else em += isMono ? 0.6 : isBold ? advance * 1.06 : advance
  }
  return em * size
}

function advanceOf(character: string): number | null {
  return (
    knownAdvances.getOrInsertComputed(
      character,
      () => advances.find(([characters]) => characters.test(character))?.[1] ?? null,
    ) ?? null
  )
}

/** The text, or as much of it as fits before an ellipsis. */
export function fitText(text: string, width: number, font: Font): string {
  if (textWidth(text, font) <= width) return text
  let [fitting, used] = ['', textWidth('…', font)]
  for (const character of text) {
    used += textWidth(character, font)
    if (used > width) break
    fitting += character
  }
  return fitting === '' ? '' : `${fitting.trimEnd()}…`
}

/** A word, or a Han character, with the punctuation and the spaces that follow it. */
const unbreakable = /(?:\p{Ps}*\p{sc=Han}|[^\s\p{sc=Han}]+)[\p{Pe}\p{Po}]*\s*/gu

/** The text in lines of at most that width. An ellipsis stands for the rest of a longer word, and for further lines. */
export function wrapText(text: string, width: number, font: Font, linesMax: number): string[] {
  const lines: string[] = []
  for (const [word] of text.matchAll(unbreakable)) {
    const joined = `${lines.at(-1)}${word}`
    if (lines.length === linesMax || (lines.length > 0 && textWidth(joined.trimEnd(), font) <= width))
      lines[lines.length - 1] = joined
    else lines.push(word)
  }
  return lines.map((line) => fitText(line.trimEnd(), width, font))
}

/** A line on which labels are placed one after another, the most important first, so that none overlaps. */
export class LabelLine {
  readonly #taken: (readonly [from: number, until: number])[] = []
  readonly #left: number
  readonly #right: number

  constructor(left: number, right: number) {
    this.#left = left
    this.#right = right
  }

  /** Takes the first free place of those that start at `starts`, moved within the line, and returns its start. */
  place(width: number, ...starts: readonly number[]): number | null {
    const start = starts
      .map((x) => Math.max(this.#left, Math.min(x, this.#right - width)))
      .find((x) => x + width <= this.#right + 0.5 && this.isFree(x, x + width))
    if (start === undefined) return null
    this.take(start, start + width)
    return start
  }

  take(from: number, until: number): void {
    this.#taken.push([from, until])
  }

  isFree(from: number, until: number, gap = 6): boolean {
    return this.#taken.every(([start, end]) => until + gap <= start || from - gap >= end)
  }
}
