import type { Mapping } from '../core/history/mapping.ts'
import type { ColumnMap, ReadingReport } from '../core/history/reading-report.ts'
import type { RecordedHistory, RecordedOperation } from '../core/history/recorded-history.ts'
import type { Sentence } from '../core/model/sentence.ts'
import type { Localised } from './lab.ts'
import type { Verdict } from '../core/model/verdict.ts'

/** The source of a history: an upload, a bundled sample, or a run in the library. */
export type HistorySource =
  | { readonly kind: 'upload'; readonly id: string }
  | { readonly kind: 'sample'; readonly id: string }
  | { readonly kind: 'run'; readonly id: string }

/** The size of an upload chunk: small enough for a responsive page and for the server's request limit. */
export const partBytes = 3 * 1024 * 1024

/** The supported file formats. `auto` detects the format from the file's name and first bytes. */
export const historyFormats = ['auto', 'edn', 'jsonl', 'json', 'csv', 'porcupine', 'run'] as const
export type HistoryFormat = (typeof historyFormats)[number]

export type { ColumnMap, ReadingReport }

/** How to read a file, besides its format. An upload is consumed by opening it: send it again to change these. */
export interface HistoryReadChoices extends Mapping {
  /** As `check --clock-skew`. */
  readonly clockSkewMs?: number
  /** As `check --lenient`: accepts a truncated file, and processes that continue after an unknown outcome. */
  readonly lenient?: boolean
}

/** An operation as it travels: JSON knows no infinity, so a return that never came is null. */
export type CarriedOperation = Omit<RecordedOperation, 'return'> & { readonly return: number | null }

/** A data model against which a history can be checked. Titles need not be unique; ids are. */
export interface HistoryModelCard {
  readonly id: string
  readonly title: Localised
  /** Which operations with which values it knows. */
  readonly operations: Localised
  /** In the order of the verdicts. */
  readonly checks: readonly string[]
  /** Those that are made only when asked for. */
  readonly onRequest: readonly string[]
  /** Whether the user may set the objects' initial value. */
  readonly begins: boolean
}

/** A history that the host holds open. Its operations are fetched in pages. */
export interface OpenedHistory {
  readonly kind: 'opened'
  readonly name: string
  readonly format: string
  /** The history's model, if the file names it or the operations determine it. */
  readonly model: string | null
  /** Models that know every operation of it. */
  readonly fitting: readonly string[]
  readonly operationCount: number
  readonly keyCount: number
  readonly processCount: number
  readonly clock: RecordedHistory['clock']
  readonly order: RecordedHistory['order']
  /** The line on which time goes back, or null, and whether the times were taken all the same or the order of the entries. */
  readonly timeFallsLine: number | null
  readonly isByTimes: boolean
  /** How the file was read: dialect, columns, notes and first rows. */
  readonly reading?: ReadingReport
  readonly bands: readonly HistoryBand[]
  /** The stored verdicts of a Faultline run; null if the history has not been checked yet. */
  readonly verdicts: readonly Verdict[] | null
}

/** A fault behind the operations, in the history's clock. */
export interface HistoryBand {
  readonly kind: string
  readonly text: string
  readonly from: number
  /** Null: it lasted to the end. */
  readonly to: number | null
}

/** Why a file cannot be read. */
export interface HistoryProblem {
  readonly kind: 'refused'
  readonly sentence: Sentence
  /** From 1; null where the place is not known. */
  readonly line: number | null
  readonly column: number | null
  /** The line itself, shortened around the column, where it is text that can be shown. */
  readonly excerpt: string | null
  /** How far the file was read; absent where it was refused before any text was seen. */
  readonly reading?: ReadingReport
}

/** The options for checking an opened history. */
export interface HistoryQuestion {
  readonly model: string
  /** Names of checks of the model; null: all that are made by default. */
  readonly checks: readonly string[] | null
  /** Isolation level that transactions are held against; null: the strongest that the recording can refute. */
  readonly level: string | null
  /**
   * The initial value of every object, as JSON or a bare word. Null: the value in the file, or else the model's
   * default.
   */
  readonly initial: string | null
  readonly budgetSeconds: number
}

export interface HistorySample {
  readonly id: string
  readonly title: Localised
  readonly story: Localised
  readonly model: string
}

/** The progress of reading or checking a history. */
export type HistoryProgress =
  | {
      readonly kind: 'reading'
      readonly bytes: number
      readonly of: number | null
      readonly operations: number
    }
  /** `check` is at work, `part` (0 to 1) of it done; `done` of `of` are finished. */
  | {
      readonly kind: 'judging'
      readonly check: string
      readonly part: number
      readonly done: number
      readonly of: number
    }
  /** A history was opened past the page, by the window's menu. */
  | {
      readonly kind: 'arrived'
      readonly name: string
      readonly answer: OpenedHistory | HistoryProblem
    }
  /** Nothing goes on any more. */
  | { readonly kind: 'idle' }
