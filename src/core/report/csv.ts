import type { Measures } from '../measure/measures.ts'
import type { HistoryOperation } from '../trace/history.ts'
import { seriesColumns, windowStarts } from './series-columns.ts'

const columns = [
  'index',
  'client',
  'process',
  'f',
  'arguments',
  'call_us',
  'return_us',
  'outcome',
  'result',
  'reason',
]

/** The history as CSV (RFC 4180), one operation a line; arguments and results are JSON. */
export function* renderCsv(history: readonly HistoryOperation[]): Generator<string> {
  yield csvText([columns])
  for (const operation of history) {
    const { f, ...parameters } = operation.operation
    const row = [
      operation.index,
      operation.client,
      operation.process,
      f,
      jsonCell(parameters),
      operation.callUs,
      operation.returnUs ?? '',
      operation.outcome,
      operation.outcome === 'ok' ? jsonCell(operation.value) : '',
      withoutFormula(operation.reason ?? ''),
    ]
    yield csvText([row])
  }
}

/** The charts' data, one line per window; empty where nothing was measured. */
export function seriesText({ series }: Measures): string {
  const measured = seriesColumns(series)
  const rows = windowStarts(series).map((seconds, i) => [
    seconds,
    ...measured.map(({ values }) => values?.[i] ?? ''),
  ])
  return csvText([['from_s', ...measured.map(({ key }) => key)], ...rows])
}

export function csvText(rows: readonly (readonly (string | number)[])[]): string {
  return rows.map((row) => `${row.map((cell) => quoted(String(cell))).join(',')}\r\n`).join('')
}

/** Where a formula would begin in a spreadsheet that splits at semicolons, tabs or line breaks, whatever the quotes. */
const formulaStart = /(?:^|[;\t\r\n])(?=[ "]*[=+\-@])/g

/** Puts an apostrophe before each part of a text that a spreadsheet could evaluate as a formula. */
export function withoutFormula(text: string): string {
  return text.replace(formulaStart, "$&'")
}

/** An apostrophe would change the value, which an escape does not. */
function jsonCell(value: unknown): string {
  return JSON.stringify(value).replace(/;(?=[ "]*[=+\-@])/g, '\\u003b')
}

function quoted(cell: string): string {
  return /[",\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell
}
