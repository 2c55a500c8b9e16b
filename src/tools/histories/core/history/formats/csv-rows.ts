import { textFor } from '../../../../../core/text/catalogue-text.ts'
import {
  HistoryParseError,
  parseError,
  quoted,
  recordLengthMax,
  type TextLocation,
  type TextRecord,
} from '../history-problem.ts'
import type { Members } from '../mapping/record-fields.ts'
import type { ReadingNotes } from '../reading-notes.ts'
import type { CsvHeader } from './csv-header.ts'
import type { TextParsers } from './text-parsers.ts'

/** A comment, or the rule under the header or the count of rows that a database shell prints. */
const nonData = /^(?:#|[-+]{3,}$|\(\d+ rows?\)$)/

/** Joins lines into the rows of a table and skips other lines. A row spans several lines while a quote is open. */
export class CsvRows {
  readonly #header: CsvHeader
  readonly #parsers: TextParsers
  readonly #notes: ReadingNotes
  #rowStart: TextRecord | null = null
  #text = ''
  #headerText = ''
  /** Null until the header was read. */
  names: readonly string[] | null = null
  /** Whether the last row had all cells. A short row at the end of a file means that the file is truncated. */
  hasAllCells = true

  constructor(header: CsvHeader, parsers: TextParsers, notes: ReadingNotes) {
    this.#header = header
    this.#parsers = parsers
    this.#notes = notes
  }

  /** Returns the row that ends with this line, by column name, or null. Throws a HistoryParseError. */
  observe(line: TextRecord): { readonly cells: Members; readonly location: TextLocation } | null {
    if (line.line < this.#header.line) {
      if (!/^(?:[\s,;|"]*|"?sep=.*)$/i.test(line.text)) this.#skip(line)
      return null
    }
    const location = this.#rowStart ?? line
    const cells = this.#cells(line)
    if (cells === null || cells.every((cell) => cell.trim() === '')) return null
    if (this.names === null) {
      this.names = namesOf(cells, location)
      this.#headerText = this.#text
      return null
    }
    const { names } = this
    if (this.#text === this.#headerText || (cells.length !== names.length && nonData.test(this.#text))) {
      this.#skip(location)
      return null
    }
    this.hasAllCells = cells.length >= names.length
    if (!this.hasAllCells || cells.slice(names.length).some((cell) => cell.trim() !== ''))
      throw new HistoryParseError(
        location,
        textFor('history.found.rowOfCells', { count: cells.length }),
        textFor('history.expected.headerCellCount', { count: names.length }),
      )
    return { cells: Object.fromEntries(names.map((name, column) => [name, cells[column]!.trim()])), location }
  }

  /** Returns the start of the unfinished row at the end of the text, or null. */
  end(): TextLocation | null {
    return this.#rowStart
  }

  #cells(line: TextRecord): string[] | null {
    const isContinued = this.#rowStart !== null
    this.#rowStart ??= line
    this.#text = isContinued ? `${this.#text}\n${line.text}` : line.text
    if (this.#text.length > recordLengthMax)
      throw parseError(this.#rowStart, 'history.found.unterminatedString', 'history.expected.closingQuote')
    // Only a line with an odd number of quotes can close the cell; parsing at every line would be quadratic.
    if (isContinued && line.text.split('"').length % 2 === 1) return null
    const cells = this.#parsers.csvRow(this.#text, this.#header.delimiter)
    if (cells === 'unclosed') return null
    if (cells === 'malformed')
      throw parseError(this.#rowStart, 'history.found.textAfterQuote', 'history.expected.delimiter')
    this.#rowStart = null
    return cells
  }

  #skip({ line }: TextLocation): void {
    this.#notes.count('history.nonDataLinesSkipped', line)
  }
}

function namesOf(cells: readonly string[], location: TextLocation): string[] {
  const names = cells.map((cell, column) => cell.trim() || `#${column + 1}`)
  const seen = new Set<string>()
  const repeated = names.find((name) => seen.size === seen.add(name).size)
  if (repeated !== undefined)
    throw parseError(location, 'history.found.duplicateColumn', 'history.expected.distinctColumns', {
      column: quoted(repeated),
    })
  return names
}
