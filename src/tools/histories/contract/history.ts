import type { HistoryBand } from '../../../contract/history.ts'
import type { Localised } from '../../../contract/lab.ts'
import type { RecordedHistory } from '../../../core/history/recorded-history.ts'
import type { Verdict } from '../../../core/model/verdict.ts'
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { Mapping } from '../core/history/mapping/mapping.ts'
import type { ReadingReport } from '../core/history/reading-report.ts'

/** The source of a history: an upload, a bundled sample, or a run in the library. */
export type HistorySource =
  | { readonly kind: 'upload'; readonly id: string }
  /** Several files that are merged by time. */
  | { readonly kind: 'uploads'; readonly ids: readonly string[] }
  | { readonly kind: 'sample'; readonly id: string }
  | { readonly kind: 'run'; readonly id: string }

/** The maximum number of files that are uploaded for one history. */
export const uploadsMax = 1000

/** The supported file formats. `auto` detects the format from the file's name and first bytes. */
export const historyFormats = ['auto', 'edn', 'jsonl', 'json', 'csv', 'porcupine', 'text', 'run'] as const
export type HistoryFormat = (typeof historyFormats)[number]

export type { ReadingReport }

/**
 * Options for reading a file, besides its format. Opening consumes an upload, so changing them requires a new upload.
 */
export interface HistoryParseOptions extends Mapping {
  /** The same as `faultline check --clock-skew`. */
  readonly clockSkewMs?: number
  /** As `check --lenient`: accepts a truncated file, and processes that continue after an unknown outcome. */
  readonly lenient?: boolean
}

/** A data model against which a history can be checked. Titles need not be unique; ids are. */
export interface HistoryModelInfo {
  readonly id: string
  readonly title: Localised
  /** A description of the operations and values that the model supports. */
  readonly operations: Localised
  /** The names of the model's checks, in the order of their verdicts. */
  readonly checks: readonly string[]
  /** The checks that run only when requested. */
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
  /** The models that support every operation in the history. */
  readonly fitting: readonly string[]
  readonly operationCount: number
  readonly keyCount: number
  readonly processCount: number
  readonly clock: RecordedHistory['clock']
  readonly order: RecordedHistory['order']
  /**
   * The line on which timestamps go backwards, or null. `isByTimes` says whether timestamps, rather than the order of
   * entries, were still used.
   */
  readonly timeFallsLine: number | null
  readonly isByTimes: boolean
  /** A report on the parsing: dialect, columns, notes and first rows. */
  readonly reading?: ReadingReport
  readonly bands: readonly HistoryBand[]
  /** The stored verdicts of a Faultline run; null if the history has not been checked yet. */
  readonly verdicts: readonly Verdict[] | null
}

/** The reason why a file cannot be read. */
export interface HistoryProblem {
  readonly kind: 'refused'
  readonly sentence: CatalogueText
  /** 1-based; null if the position is unknown. */
  readonly line: number | null
  readonly column: number | null
  /** The offending line, truncated around the column; null if it is not printable text. */
  readonly excerpt: string | null
  /** The parsing report up to the error; absent if the file was rejected before any text was read. */
  readonly reading?: ReadingReport
}

/** The options for checking an opened history. */
export interface HistoryCheckRequest {
  readonly model: string
  /** The names of the model's checks to run; null runs the default ones. */
  readonly checks: readonly string[] | null
  /** The isolation level to check transactions for; null selects the strongest that the history can refute. */
  readonly level: string | null
  /**
   * The initial value of every object, as JSON or a bare word. Null: the value in the file, or else the model's
   * default.
   */
  readonly initial: string | null
  readonly budgetSeconds: number
}
