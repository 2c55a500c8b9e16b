/**
 * Parses values as people type them into a CSV cell or an option: JSON, the literals of other languages, or a bare
 * word.
 */
import type { Json } from '../../../../../core/base/json.ts'
import { HistoryParseError, type TextLocation, type TextRecord } from '../history-problem.ts'
import { readEdn, parseInteger } from './edn-reader.ts'
import type { TextParsers } from './text-parsers.ts'

/** Null as JSON, Clojure, Python, SQL and Go write it. */
const nulls = new Set(['null', 'NULL', 'Null', 'nil', 'None', '\\N', '<nil>'])
const booleanPattern = /^(?:true|True|TRUE|(false|False|FALSE))$/
const jsonNumber = /^-?(?:0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/

/** Called with each non-JSON literal and the value that it was read as. */
export type LiteralCallback = (text: string, value: Json) => void

/** Whether a cell is a number that prints differently, such as `1.10`. Data frames write the integer 1 as `1.0`. */
export function isRespelledNumber(text: string, value: Json): boolean {
  return typeof value === 'number' && String(value) !== text && `${value}.0` !== text
}

/** Parses a cell. Throws a HistoryParseError for a malformed list, map or quoted string. */
export function parseCellValue(
  cell: string,
  location: TextLocation,
  parsers: TextParsers,
  onLiteral: LiteralCallback,
): Json {
  const text = cell.trim()
  if (text === '') return null
  if (/^(?:[[{"]|#\{)/.test(text))
    return parseStructure({ text, line: location.line, column: 1 }, parsers, onLiteral)
  const literal = literalOf(text)
  if (literal === undefined) return numberOf(text) ?? text
  if (text !== String(literal)) onLiteral(text, literal)
  return literal
}

/** Parses a key. Different spellings are different keys, so `1.10` and `None` stay text. */
export function parseCellKey(cell: string, location: TextLocation, parsers: TextParsers): Json {
  const text = cell.trim()
  const value = parseCellValue(text, location, parsers, () => undefined)
  return text === '' || /^[[{"]/.test(text) || JSON.stringify(value) === text ? value : text
}

function literalOf(text: string): boolean | null | undefined {
  if (nulls.has(text)) return null
  const match = booleanPattern.exec(text)
  return match === null ? undefined : match[1] === undefined
}

function numberOf(text: string): Json | undefined {
  const found = jsonNumber.exec(text)
  if (found === null) return undefined
  if (found[1] === undefined && found[2] === undefined) return parseInteger(text)
  return Number.isFinite(Number(text)) ? Number(text) : undefined
}

/** Parses JSON, or else a list or map as Python or Clojure print it. On failure, throws the JSON error. */
function parseStructure(record: TextRecord, parsers: TextParsers, onLiteral: LiteralCallback): Json {
  const json = tryParse(() => parsers.json(record))
  if (!(json instanceof HistoryParseError)) return json ?? null
  const text = record.text.replace(/'[^'"\\]*'|"[^"]*"|[A-Za-z]+/g, (token) => {
    if (token.startsWith("'")) return `"${token.slice(1, -1)}"`
    const literal = literalOf(token)
    return literal === undefined ? token : literal === null ? '\0' : String(literal)
  })
  const python = tryParse(() => parsers.json({ ...record, text: text.replaceAll('\0', 'null') }))
  const edn = tryParse(() => readEdn({ ...record, text: text.replaceAll('\0', 'nil') }))
  const isEdn = !(edn instanceof HistoryParseError) && edn.length === 1 && !/['":]\s*:|['"]$/.test(text)
  if (python instanceof HistoryParseError && !isEdn) throw json
  const value = (python instanceof HistoryParseError ? (edn as Json[])[0] : python) ?? null
  onLiteral(record.text, value)
  return value
}

function tryParse<T>(read: () => T): T | HistoryParseError {
  try {
    return read()
  } catch (error) {
    if (error instanceof HistoryParseError) return error
    throw error
  }
}
