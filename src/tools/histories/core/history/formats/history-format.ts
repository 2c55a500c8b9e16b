import type { NumberReading } from '../mapping/mapping.ts'
import type { ColumnMap } from '../reading-report.ts'
import { findKnownHeader, findUnknownHeader, type CsvHeader } from './csv-header.ts'
import { isLogLine } from './log-line.ts'
import { isRecordLine, type LineMatcher } from './text-line.ts'
import type { TextParsers } from './text-parsers.ts'

/**
 * The history file formats.
 * `edn`: Jepsen's maps, or lines of its older logs.
 * `jsonl`: one JSON map per line, or `history/1`.
 * `json`: a list of such maps, or maps that span several lines.
 * `csv`: a table with a header.
 * `porcupine`: the logs of Porcupine's tests.
 * `text`: lines with `key=value` pairs, with JSON after a prefix, or that match a pattern.
 * `run`: a Faultline run file, which only the host can open.
 */
export type HistoryFormat = TextFormat | 'run'
export type TextFormat = 'edn' | 'jsonl' | 'json' | 'csv' | 'porcupine' | 'text'

export const textFormats: readonly TextFormat[] = ['edn', 'jsonl', 'json', 'csv', 'porcupine', 'text']
export const historyFormats: readonly HistoryFormat[] = [...textFormats, 'run']

/** The format of a text, and how its records are delimited. */
export type TextShape =
  | {
      readonly format: TextFormat
      readonly records: 'edn' | 'json' | 'json-lines' | 'log-lines' | 'text-lines'
    }
  | { readonly format: 'csv'; readonly records: 'csv-lines'; readonly header: CsvHeader }

/** The number of UTF-16 code units at the start of a text that determine its shape. */
export const sampleLength = 65_536

export interface ShapeOptions {
  readonly format: TextFormat | 'auto'
  readonly map: ColumnMap
  readonly numbers?: NumberReading
  readonly parsers: TextParsers
  /** The user's patterns. */
  readonly matchLine?: LineMatcher | undefined
}

/**
 * Detects the shape of a text from its start, never from the file name. Unrecognised text is read as a log, whose first
 * operation may follow a preamble of any length.
 */
export function detectShape(sample: string, { format, map, parsers, matchLine }: ShapeOptions): TextShape {
  if (format === 'text' || matchLine !== undefined) return { format: 'text', records: 'text-lines' }
  const lines = sample.split(/\r?\n/)
  const start = withoutComments(sample)
  const isData = /^(?:[[(]\s*(?:[{#^;/\])]|$)|\{|#[\w{][\w./-]*\s*[[({]|#_|\^)/.test(start)
  const isLog = !isData && lines.some((line) => isLogLine(line))
  if (format === 'jsonl') return { format, records: 'json-lines' }
  if (format === 'json') return { format, records: 'json' }
  if (format === 'auto' && isData) return detectDataShape(start)
  if (format === 'csv' || (format === 'auto' && !isLog)) {
    const known = findKnownHeader(lines, map, parsers, 3)
    const recordLines = known === null && format === 'auto' ? lines.filter(isRecordLine).length : 0
    if (recordLines >= Math.min(2, lines.filter(Boolean).length / 2) && recordLines > 0)
      return { format: 'text', records: 'text-lines' }
    const header =
      known ?? findKnownHeader(lines, map, parsers, 2) ?? findUnknownTable(lines, format, parsers)
    if (header !== null) return { format: 'csv', records: 'csv-lines', header }
  }
  const isComment = start === '' && !isLog
  if (format === 'auto' && isComment && /^\s*\//.test(sample)) return { format: 'json', records: 'json' }
  return { format: format === 'auto' ? 'edn' : format, records: isData || isComment ? 'edn' : 'log-lines' }
}

/** Log lines with `12:00:00,123` in them are as regular as a table, so a table must have more than a few columns. */
function findUnknownTable(
  lines: readonly string[],
  format: 'csv' | 'auto',
  parsers: TextParsers,
): CsvHeader | null {
  const header = findUnknownHeader(lines, parsers)
  if (format === 'csv') return header ?? { delimiter: ',', line: 1 }
  const text = header === null ? '' : lines[header.line - 1]!
  return header !== null && text.split(header.delimiter).length > 3 && !/\d:\d\d/.test(text) ? header : null
}

/** Strips leading whitespace and EDN or JSON comments. */
function withoutComments(sample: string): string {
  const skipped = /\s+|(?:;|\/\/).*|\/\*[^]*?(?:\*\/|$)/y
  let offset = 0
  while (skipped.test(sample)) offset = skipped.lastIndex
  return sample.slice(offset)
}

function detectDataShape(start: string): TextShape {
  const isList = start.startsWith('[')
  const first = isList ? withoutComments(start.slice(1)) : start
  const isJson = first.startsWith('{')
    ? withoutComments(first.slice(1)).startsWith('"')
    : isList && /^\]\s*$/.test(first)
  if (!isJson) return { format: isPorcupineMap(start) ? 'porcupine' : 'edn', records: 'edn' }
  const isLines = !isList && /\}\s*$/.test(start.split('\n')[0]!)
  return isLines ? { format: 'jsonl', records: 'json-lines' } : { format: 'json', records: 'json' }
}

/** Porcupine's key-value logs have a separate `:key`, which Jepsen's maps never have. */
function isPorcupineMap(start: string): boolean {
  return /^\{[^{}\n]*:f :(?:get|put|append)[^{}\n]*:key /.test(start)
}
