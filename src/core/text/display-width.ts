/** Measures and fits text for a terminal. */

/** Chinese characters and punctuation take two columns, and a control character is printed as an escape of six. */
export function widthOf(text: string): number {
  return text.replace(/[\p{Script=Han}\u3000-\u303f\uff01-\uff60]/gu, '  ').replace(/\p{Cc}/gu, '\\u0000')
    .length
}

export function padToWidth(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)))
}

/** Breaks a text at spaces and after Chinese characters into at most `linesMax` lines. An ellipsis marks a cut. */
export function wrapToWidth(text: string, width: number, linesMax = Infinity): string[] {
  const lines: string[] = []
  let rest = text
  while (widthOf(rest) > width) {
    if (lines.length + 1 >= linesMax) return [...lines, `${prefixOfWidth(rest, width - 1).trimEnd()}…`]
    const fitting = prefixOfWidth(rest, width)
    // The character after the line decides whether it may end there.
    const ahead = rest.slice(0, fitting.length + 1)
    const line = /^.+(?:(?= )|[\p{Script=Han}，。：；、](?=[^，。：；、）]))/su.exec(ahead)?.[0] ?? fitting
    lines.push(line.trimEnd())
    rest = rest.slice(line.length).trimStart()
  }
  return [...lines, rest]
}

function prefixOfWidth(text: string, width: number): string {
  let [prefix, used] = ['', 0]
  for (const character of text) {
    used += widthOf(character)
    if (used > width) break
    prefix += character
  }
  return prefix
}
