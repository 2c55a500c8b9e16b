import type { Json } from '../../../../core/base/json.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import type { Mapping } from './mapping/mapping.ts'

/** A parse error: its line and column (both from 1), what was found and what was expected. */
export interface HistoryProblem {
  readonly line: number
  readonly column: number
  /** A noun with its article, such as `a map without :type` or `the end of the file`. */
  readonly found: CatalogueText | string
  readonly expected: CatalogueText | string
  /** Set if the problem lies in the mapping: the mappings that may solve it, if any. They have not been tried. */
  readonly repairs?: readonly Mapping[]
}

type Part = CatalogueText | string
type Values = CatalogueText['values']

/** The maximum length of the found and the expected text. Names come from the file and may be arbitrarily long. */
const textLengthMax = 300

/** Formats the problem as the end of a sentence that begins with the name of the file. */
export function problemText({ line, column, found, expected }: HistoryProblem): CatalogueText {
  return textFor('history.parseError', { line, column, found: truncate(found), expected: truncate(expected) })
}

function truncate(text: CatalogueText | string): CatalogueText | string {
  if (typeof text === 'string') return text.length > textLengthMax ? `${text.slice(0, textLengthMax)}…` : text
  const values = Object.entries(text.values).map(([name, it]) => [
    name,
    typeof it === 'number' ? it : truncate(it),
  ])
  return textFor(text.key, Object.fromEntries(values) as Values)
}

/** The error that the parsers in this folder throw. Only `HistoryReader` catches it, and returns it as a value. */
export class HistoryParseError extends Error {
  readonly problem: HistoryProblem

  constructor({ line, column }: TextLocation, found: Part, expected: Part, repairs?: readonly Mapping[]) {
    super('This is not the history that it should be.')
    this.problem = { line, column, found, expected, ...(repairs && { repairs }) }
  }

  /** The same error, with further mappings that may solve it. */
  or(repairs: readonly Mapping[]): HistoryParseError {
    const { found, expected, repairs: own = [] } = this.problem
    return new HistoryParseError(this.problem, found, expected, [...own, ...repairs])
  }
}

/** The error whose two texts are messages of the catalogue, which share their values. */
export function parseError(location: TextLocation, found: string, expected: string, values: Values = {}) {
  return new HistoryParseError(location, textFor(found, values), textFor(expected, values))
}

/** Lines and columns count from 1; a column counts UTF-16 units, as editors do. */
export interface TextLocation {
  readonly line: number
  readonly column: number
}

export function startOf({ line }: { readonly line: number }): TextLocation {
  return { line, column: 1 }
}

/** A piece of the text that is one record, and where it begins. */
export interface TextRecord extends TextLocation {
  readonly text: string
}

/** The position in the file of the code unit at `offset` in the record. */
export function locationIn({ text, line, column }: TextRecord, offset: number): TextLocation {
  const before = text.slice(0, offset)
  const lastBreak = before.lastIndexOf('\n')
  if (lastBreak < 0) return { line, column: column + offset }
  return { line: line + before.split('\n').length - 1, column: offset - lastBreak }
}

/** Quotes foreign text for an error message: short, and on one line. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}…` : text)
}

/** Describes a value for an error message. */
export function describeValue(value: Json): CatalogueText | string {
  if (Array.isArray(value)) return textFor('history.syntax.list')
  if (value !== null && typeof value === 'object') return textFor('history.syntax.map')
  return typeof value === 'string' ? quoted(value) : String(value)
}

/** The limit on a record's length in UTF-16 code units. A longer one indicates a wrong file type. */
export const recordLengthMax = 2 ** 27
