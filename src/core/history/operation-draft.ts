import type { Json } from '../base/json.ts'
import type { RecordedOperation } from './recorded-history.ts'

/** An operation while its history is being read; `index` and the key of a tuple are set when all are known. */
export type OperationDraft = { -readonly [name in keyof RecordedOperation]: RecordedOperation[name] } & {
  /** The line that it begins on, from 1. */
  readonly line: number
  /** Its cells in columns that were not read, or not understood. */
  rest: { [column: string]: Json } | undefined
  /** Whether its outcome was inferred: the log has none, or none in Jepsen's words. */
  isImplied: boolean
  /** The id of the transaction that it is a statement of. */
  transaction?: Json
  /** Which of several files has it. */
  part?: number
}

/** The result of a format's reader at the end of the text. */
export interface DraftHistory {
  /** In order of call. */
  readonly operations: OperationDraft[]
  readonly clock: 'us' | 'index'
  readonly order: 'realtime' | 'completions' | 'session'
}
