import { recogniseColumn } from '../mapping/field-names.ts'
import type { ColumnMap } from '../reading-report.ts'
import type { TextParsers } from './text-parsers.ts'

export interface CsvHeader {
  readonly delimiter: string
  /** The line number, from 1. Earlier lines are a title, comments, or Excel's `sep=` line. */
  readonly line: number
}

const delimiters = [',', ';', '\t', '|']
const linesMax = 200

/** Returns the first line that names at least `fieldsMin` different fields. */
export function findKnownHeader(
  lines: readonly string[],
  map: ColumnMap,
  parsers: TextParsers,
  fieldsMin: number,
): CsvHeader | null {
  return findHeader(lines, parsers, (cells) =>
    (['operations', 'events'] as const).some((layout) => {
      const fields = new Set(
        cells.slice(0, 200).map((cell) => recogniseColumn(cell.trim(), layout, map).field),
      )
      fields.delete(null)
      fields.delete('node')
      return fields.size >= fieldsMin
    }),
  )
}

/**
 * Returns the first line with as many cells as the next one: the header of a table whose names the user has yet to map.
 */
export function findUnknownHeader(lines: readonly string[], parsers: TextParsers): CsvHeader | null {
  return findHeader(lines, parsers, (cells, delimiter, line) => {
    const next = parsers.csvRow(lines[line] ?? '', delimiter)
    return (
      cells.filter((cell) => cell.trim() !== '').length > 1 &&
      Array.isArray(next) &&
      next.length === cells.length
    )
  })
}

function findHeader(
  lines: readonly string[],
  parsers: TextParsers,
  isHeader: (cells: readonly string[], delimiter: string, line: number) => boolean,
): CsvHeader | null {
  for (const [index, text] of lines.slice(0, linesMax).entries()) {
    if (/^#\s/.test(text)) continue
    for (const delimiter of delimiters) {
      const cells = parsers.csvRow(text, delimiter)
      if (Array.isArray(cells) && cells.length > 1 && isHeader(cells, delimiter, index + 1))
        return { delimiter, line: index + 1 }
    }
  }
  return null
}
