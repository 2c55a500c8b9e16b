import { widthOf } from '../../core/text/display-width.ts'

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
