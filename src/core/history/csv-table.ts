import { CsvCells } from './csv-cells.ts'
import type { CsvHeader } from './csv-header.ts'
import { CsvRows } from './csv-rows.ts'
import { layoutOf } from './field-names.ts'
import type { HistoryBuilder } from './history-builder.ts'
import type { ShapeOptions } from './history-format.ts'
import { HistoryParseError, type TextRecord } from './history-problem.ts'
import { previewRowsMax, type CsvDialect } from './reading-report.ts'

/** Feeds the rows of a CSV file to a builder. Its methods throw a HistoryParseError for invalid input. */
export class CsvTable {
  readonly #header: CsvHeader
  readonly #options: ShapeOptions
  readonly #builder: HistoryBuilder
  readonly #cells: CsvCells
  /** The header's error, deferred until there are rows to show to the user who maps the columns. */
  #deferredError: (() => HistoryParseError) | null = null
  readonly rows: CsvRows

  constructor(header: CsvHeader, options: ShapeOptions, builder: HistoryBuilder) {
    this.#header = header
    this.#options = options
    this.#builder = builder
    this.rows = new CsvRows(header, options.parsers, builder.notes)
    this.#cells = new CsvCells(header.delimiter, options.parsers, builder.notes, options.numbers ?? 'auto')
  }

  get respelledNumber(): string | null {
    return this.#cells.respelledNumber
  }

  get dialect(): CsvDialect {
    const { delimiter, line } = this.#header
    return { delimiter, decimalMark: this.#cells.decimalMark, headerLine: line }
  }

  /** Processes a line. Returns whether a row ended with it. */
  observe(line: TextRecord): boolean {
    const builder = this.#builder
    try {
      const row = this.rows.observe(line)
      if (builder.columns === null && this.rows.names !== null) this.#begin(this.rows.names)
      if (row === null) return false
      if (this.#deferredError === null) builder.addRow(row.cells, row.location, this.#cells)
      else builder.columns!.preview(row.cells, row.location.line)
    } catch (error) {
      throw this.#deferredError?.() ?? error
    }
    if (this.#deferredError !== null && line.line >= this.#header.line + previewRowsMax)
      throw this.#deferredError()
    return true
  }

  end(): void {
    if (this.#deferredError !== null) throw this.#deferredError()
    this.#cells.end()
  }

  #begin(names: readonly string[]): void {
    try {
      const layout = layoutOf(names, this.#options.map) ?? 'operations'
      this.#builder.begin(names, { line: this.#header.line, column: 1 }, layout)
      if (this.#builder.lacksFields) this.#deferredError = () => this.#builder.missingFieldsError()
    } catch (error) {
      if (!(error instanceof HistoryParseError)) throw error
      this.#deferredError = () => error
    }
  }
}
