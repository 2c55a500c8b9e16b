import type { HistoryBuilder } from '../history-builder.ts'
import { startOf, type TextRecord } from '../history-problem.ts'
import type { CsvDialect } from '../reading-report.ts'
import { CsvCells } from './csv-cells.ts'
import type { CsvHeader } from './csv-header.ts'
import { CsvRows } from './csv-rows.ts'
import type { ShapeOptions } from './history-format.ts'

/** Feeds the rows of a CSV file to a builder. Its methods throw a HistoryParseError for invalid input. */
export class CsvTable {
  readonly #header: CsvHeader
  readonly #builder: HistoryBuilder
  readonly cells: CsvCells
  readonly rows: CsvRows

  constructor(header: CsvHeader, options: ShapeOptions, builder: HistoryBuilder) {
    this.#header = header
    this.#builder = builder
    this.rows = new CsvRows(header, options.parsers, builder.notes)
    this.cells = new CsvCells(header.delimiter, options.parsers, builder.notes, options.numbers ?? 'auto')
  }

  get dialect(): CsvDialect {
    const { delimiter, line } = this.#header
    return { delimiter, decimalMark: this.cells.decimalMark, headerLine: line }
  }

  /** Processes a line. Returns whether a row ended with it. */
  observe(line: TextRecord): boolean {
    const [builder, { rows }] = [this.#builder, this]
    try {
      const row = rows.observe(line)
      if (builder.columns === null && rows.names !== null)
        builder.beginTable(rows.names, startOf(this.#header))
      if (row !== null) builder.addRow(row.cells, row.location, this.cells)
      return row !== null
    } catch (error) {
      throw builder.deferredError?.() ?? error
    }
  }
}
