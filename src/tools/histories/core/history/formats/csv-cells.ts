import type { Json } from '../../../../../core/base/json.ts'
import { parseError, quoted, type TextLocation } from '../history-problem.ts'
import type { NumberReading } from '../mapping/mapping.ts'
import type { Fields } from '../mapping/record-fields.ts'
import type { ReadingNotes } from '../reading-notes.ts'
import type { HistoryField } from '../reading-report.ts'
import { parseCellKey, parseCellValue, isRespelledNumber } from './cell-value.ts'
import type { TextParsers } from './text-parsers.ts'

/** Converts the cells of a CSV file, which are all text, to the types of their fields. */
export class CsvCells {
  readonly #delimiter: string
  readonly #parsers: TextParsers
  readonly #notes: ReadingNotes
  /** The first time value seen with each decimal mark. */
  readonly #firstTimeByMark = new Map<string, string>()
  /** A time such as `1,234` whose mark may be a thousands separator, unless another time proves it decimal. */
  #ambiguousTime: { readonly text: string; readonly location: TextLocation } | null = null
  #isDecimalProved = false
  #hasIntegers = false
  readonly #numbers: NumberReading
  /** The first value such as `1.10` that was read as a number without an explicit option. */
  respelledNumber: string | null = null

  constructor(delimiter: string, parsers: TextParsers, notes: ReadingNotes, numbers: NumberReading) {
    this.#numbers = numbers
    this.#delimiter = delimiter
    this.#parsers = parsers
    this.#notes = notes
  }

  get decimalMark(): '.' | ',' {
    return this.#firstTimeByMark.has(',') ? ',' : '.'
  }

  /** Converts the fields in place. Throws a HistoryParseError. */
  convert(fields: Fields, location: TextLocation): Fields {
    for (const field of Object.keys(fields) as HistoryField[]) {
      const cell = fields[field]
      if (typeof cell === 'string')
        fields[field] = cell === '' ? null : this.#convertCell(field, cell, location)
    }
    return fields
  }

  /** Throws a HistoryParseError if the order of the times depends on whether a mark is decimal. */
  end(): void {
    if (this.#ambiguousTime === null || this.#isDecimalProved || !this.#hasIntegers) return
    throw parseError(
      this.#ambiguousTime.location,
      'history.found.ambiguousTime',
      'history.expected.noThousandsSeparators',
      { time: quoted(this.#ambiguousTime.text) },
    )
  }

  #convertCell(field: HistoryField, cell: string, location: TextLocation): Json {
    if (field === 'call' || field === 'return' || field === 'time' || field === 'duration')
      return this.#parseTime(cell, location)
    if (field === 'key') return parseCellKey(cell, location, this.#parsers)
    if (field === 'process' || field === 'index')
      return /^(?:0|-?[1-9]\d{0,14})(?:\.0)?$/.test(cell) ? Number(cell) : cell
    if (field === 'node') return cell
    if (field === 'f' || field === 'type' || field === 'outcome' || field === 'transaction') return cell
    const value = this.#parseValue(cell, location)
    if (!isRespelledNumber(cell, value)) return value
    if (this.#numbers === 'auto') this.respelledNumber ??= cell
    return this.#numbers === 'text' ? cell : value
  }

  #parseValue(cell: string, location: TextLocation): Json {
    return parseCellValue(cell, location, this.#parsers, (text, value) => {
      const values = { text: quoted(text), value: JSON.stringify(value).slice(0, 40) }
      const kind = `literal ${value !== null && typeof value === 'object' ? '' : text}`
      this.#notes.count('history.valueReadAs', location.line, values, kind)
    })
  }

  #parseTime(cell: string, location: TextLocation): Json {
    if (/^-?\d{1,15}$/.test(cell)) {
      this.#hasIntegers = true
      return Number(cell)
    }
    if (/^(?:null|nil|none|\\N)$/i.test(cell)) return null
    const mark = /^[+-]?\d*([.,])\d+(?:e[+-]?\d+)?$/i.exec(cell)?.[1]
    if (mark === undefined) return cell
    this.#firstTimeByMark.getOrInsert(mark, cell)
    if (this.#firstTimeByMark.size > 1)
      throw parseError(location, 'history.found.twoTimes', 'history.expected.oneDecimalMark', {
        first: quoted(this.#firstTimeByMark.get('.')!),
        second: quoted(this.#firstTimeByMark.get(',')!),
      })
    // Spreadsheets separate with semicolons where the comma is the decimal mark.
    const matchesDelimiter = (mark === ',') === (this.#delimiter === ';')
    if (matchesDelimiter || !/^[1-9]\d{0,2}[.,]\d{3}$/.test(cell)) this.#isDecimalProved = true
    else this.#ambiguousTime ??= { text: cell, location }
    return cell.replace(',', '.')
  }
}
