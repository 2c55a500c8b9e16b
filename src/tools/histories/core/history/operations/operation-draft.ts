import type { Json } from '../../../../../core/base/json.ts'
import type { FaultRecord, RecordedOperation } from '../../../../../core/history/recorded-history.ts'

/** An operation while its history is being read; `index` and the key of a tuple are set when all are known. */
export type OperationDraft = { -readonly [name in keyof RecordedOperation]: RecordedOperation[name] } & {
  /** The line on which the operation begins, from 1. */
  readonly line: number
  /** The cells of columns that were unused or not understood. */
  rest: { [column: string]: Json } | undefined
  /** Whether the outcome was inferred, because the log has none, or none in Jepsen's terms. */
  isImplied: boolean
  /** When the client stopped waiting for an unknown outcome, and was free to go on. `return` is infinite then. */
  gaveUpAt?: number
  /** The id of the transaction that this statement belongs to. */
  transaction?: Json
  /** The lines of its further records: its completion, or the later statements of a transaction. */
  laterLines?: readonly number[]
  /** In a log with durations, the interval before it was widened by a tick of the clock. */
  asWritten?: { readonly call: number; readonly return: number } | undefined
  /** The index of the source file, if there are several. */
  part?: number
}

/** A record of the nemesis, whose times may still be shifted. */
export type FaultDraft = { -readonly [name in keyof FaultRecord]: FaultRecord[name] }

/** The result of a format's reader at the end of the text. */
export interface DraftHistory {
  /** The operations in call order. */
  readonly operations: OperationDraft[]
  readonly faults: readonly FaultDraft[]
  readonly clock: 'us' | 'index'
  readonly order: 'realtime' | 'completions' | 'session'
}
