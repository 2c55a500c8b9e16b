import type { RecordedOperation } from '../core/history/recorded-history.ts'
import type { Localised } from './lab.ts'

/** The size of an upload chunk: small enough for a responsive page and for the server's request limit. */
export const uploadChunkBytes = 3 * 1024 * 1024

/** An operation in JSON form. JSON has no infinity, so `return` is null for an operation that never returned. */
export type SerializedOperation = Omit<RecordedOperation, 'return'> & { readonly return: number | null }

/** The interval of a fault, drawn behind the operations, in the history's clock. */
export interface HistoryBand {
  readonly kind: string
  readonly text: string
  readonly from: number
  /** Null if the fault lasted to the end. */
  readonly to: number | null
}

export interface HistorySample {
  readonly id: string
  readonly title: Localised
  /** The description. */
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
  /**
   * A checker is running. `part` is its progress from 0 to 1; `done` counts the finished checks and `of` all checks.
   */
  | {
      readonly kind: 'checking'
      readonly check: string
      readonly part: number
      readonly done: number
      readonly of: number
    }
  /** No work is in progress. */
  | { readonly kind: 'idle' }
