import type { CatalogueText } from '../../../../core/text/catalogue-text.ts'
import type { Ambiguity } from './ambiguity/ambiguity.ts'
import type { HistoryFormat } from './formats/history-format.ts'
import type { Mapping } from './mapping/mapping.ts'

/**
 * `operations`: one record holds an operation's call and return. `events`: calls and returns are separate records, as
 * in Jepsen.
 */
export type RecordLayout = 'operations' | 'events'

const contentFields = ['f', 'key', 'value', 'expected', 'output'] as const
const contextFields = ['transaction', 'node', 'final'] as const
const operationFields = [
  'call',
  'return',
  'duration',
  'outcome',
  ...contextFields,
  'txn',
  'outputKnown',
] as const
const eventFields = ['type', ...contentFields, 'outcome', 'time', 'index', ...contextFields] as const

/** The fields of a record. `layoutFields` says which ones each layout has. */
export type HistoryField = 'process' | (typeof operationFields | typeof eventFields)[number]

/** The fields that a column can be mapped to, in the order in which to offer them. */
export const layoutFields: { readonly [layout in RecordLayout]: readonly HistoryField[] } = {
  operations: ['process', ...contentFields, ...operationFields],
  events: ['process', ...eventFields],
}

/** The targets of a column that also serves as the process, in a log that names no client, with their fields. */
export const jointTargets: ReadonlyMap<string, HistoryField> = new Map([
  ['key_and_process', 'key'],
  ['transaction_and_process', 'transaction'],
])

export const timeFields: readonly HistoryField[] = ['call', 'return', 'duration', 'time']

export const timeUnits = ['ns', 'us', 'ms', 's'] as const
export type TimeUnit = (typeof timeUnits)[number]

/**
 * The user's mapping from column (or JSON or EDN field) name to target. A target is a field (`key`), a time field with
 * a unit (`call_ms`, `return_ms`, `time_us`), `ignore`, `members` for a map whose members are columns,
 * `entry` for values such as `{"x": 1}` that name their key, or one of `jointTargets`. Columns that are not listed are
 * recognised by name.
 * `input.op` is a member of a nested map. Several columns for `key` or `process` form a composite; for another field,
 * the first that is not empty counts.
 */
export type ColumnMap = { readonly [column: string]: string }

/** A column of a CSV file, or a field of JSON or EDN records. */
export interface ReadColumn {
  /** As written in the file, and as `ColumnMap` expects it. A CSV column without a name is `#3`. */
  readonly name: string
  /** Null if the column is ignored. */
  readonly field: HistoryField | null
  /** The unit of a time field, if its name or mapping gives one. */
  readonly unit: TimeUnit | null
  /**
   * The source of the field: its standard name, a synonym, or the user's map. Null if the column was not recognised.
   */
  readonly source: 'name' | 'synonym' | 'map' | null
  /** Set if the column has one of `jointTargets`. */
  readonly isAlsoProcess?: true
}

/** The target that a column was read as, as a `ColumnMap` spells it. */
export function targetOf({ field, unit, isAlsoProcess }: ReadColumn): string {
  if (field === null) return 'ignore'
  if (isAlsoProcess) return `${field}_and_process`
  return unit === null ? field : `${field}_${unit}`
}

/** A column, or a value in it, whose meaning neither the format nor the user's mapping gives. */
export interface Guess {
  readonly column: string
  /** The value, or the first one of a column that is not read; null for a column that is. */
  readonly value: string | null
  readonly line: number
  /** The index of the file. */
  readonly part: number
}

/** A record as the file has it. */
export interface SourceLine {
  readonly line: number
  /** Set if the history has several files. */
  readonly file?: string
  readonly text: string
}

/** How a log was understood whose reading rests on a guess. */
export interface GuessedReading {
  /** The columns whose meaning was guessed, in whole or in part, and settings such as `--order`. */
  readonly subjects: readonly string[]
  /** A write, a read and each kind of failure: the records, and the operation that they were read as. */
  readonly examples: readonly { readonly source: readonly SourceLine[]; readonly operation: string }[]
}

export interface CsvDialect {
  readonly delimiter: string
  readonly decimalMark: '.' | ','
  /** The line of the header, from 1. */
  readonly headerLine: number
}

/** A record as written: one cell for each of the report's columns, shortened, empty where the record has none. */
export interface PreviewRow {
  readonly line: number
  readonly cells: readonly string[]
}

/** A report on how a file was interpreted. For a rejected file it holds what was known when reading stopped. */
export interface ReadingReport {
  /** Null if the format was not recognised. */
  readonly format: HistoryFormat | null
  /** Null for a run file. */
  readonly encoding: string | null
  /** Null unless the format is CSV. */
  readonly dialect: CsvDialect | null
  /** Null if the records have no named fields that could be mapped, as in logs and run files. */
  readonly layout: RecordLayout | null
  /** The columns in file order. */
  readonly columns: readonly ReadColumn[]
  /** Names of the columns that hold data and were not read. */
  readonly ignored: readonly string[]
  /** The missing fields for which the file was rejected. */
  readonly missing: readonly HistoryField[]
  /** Everything that was skipped, renamed or assumed, one sentence each. Show them with the verdict. */
  readonly notes: readonly CatalogueText[]
  /** The first `previewRowsMax` records. */
  readonly rows: readonly PreviewRow[]
  /** Aspects of the file that have more than one plausible reading. */
  readonly ambiguities?: readonly Ambiguity[]
  /** The whole reading, with every column and outcome value. For a rejected file it is a draft with open entries. */
  readonly mapping?: Mapping
  /** Set if the reading rests on a guess. */
  readonly guessed?: GuessedReading
}

/** The report on a file of which no text was read. */
export const emptyReport: ReadingReport = {
  format: null,
  encoding: null,
  dialect: null,
  layout: null,
  columns: [],
  ignored: [],
  missing: [],
  notes: [],
  rows: [],
}

export const previewRowsMax = 10
