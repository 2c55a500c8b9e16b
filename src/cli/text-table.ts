/** Pads cells so that each column is as wide as its widest cell. */
export function textTable(
  lines: readonly (readonly string[])[],
  align: 'left' | 'right' = 'right',
): string[] {
  const widths = lines[0]!.map((_, i) => Math.max(...lines.map((line) => widthOf(line[i]!))))
  const padded = (cell: string, i: number): string => {
    const padding = ' '.repeat(widths[i]! - widthOf(cell))
    return align === 'left' ? cell + padding : padding + cell
  }
  return lines.map((line) => line.map(padded).join('  ').trimEnd())
}

/** Chinese characters and punctuation take two columns of a terminal. */
function widthOf(text: string): number {
  return text.replace(/[\p{Script=Han}\u3000-\u303f\uff01-\uff60]/gu, '  ').length
}
