/** Compares the output that a page shows with the real one. documented-commands.ts describes the convention. */

const figure = String.raw`\d+(?:[.,]\d+)*`

/** Returns the first line of `shown` that `printed` lacks at that place, or null if `shown` is an excerpt of it. */
export function firstWrongLine(
  shown: string,
  printed: string,
  varyingFigures: readonly string[] = [],
): string | null {
  const patternOf = (lines: readonly string[]): string =>
    lines
      .join('\n')
      .split(new RegExp(String.raw`(${figure}|\s+|…)`))
      .map((part) => {
        if (varyingFigures.includes(part)) return figure
        if (part === '…') return '.*'
        return /^\s/.test(part) ? String.raw`\s+` : part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
      })
      .join('')

  let rest = printed
  for (const passage of shown.split(/^ *… *$/m)) {
    const lines = passage
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== '')
    if (lines.length === 0) continue
    const match = new RegExp(`^ *${patternOf(lines)} *$`, 'm').exec(rest)
    if (match === null) {
      const isFound = (count: number): boolean =>
        new RegExp(String.raw`^ *${patternOf(lines.slice(0, count))}(?!\S)`, 'm').test(rest)
      return lines.find((_, index) => !isFound(index + 1)) ?? lines.at(-1)!
    }
    rest = rest.slice(match.index + match[0].length)
  }
  return null
}
