import type { TimedOperation } from '../timed-operation.ts'

/** The context for explaining a violation on one key. */
export interface ExplainContext {
  /** The key for display. A history of one object has a description instead. */
  readonly key: string
  /** All operations of the key. */
  readonly operations: readonly TimedOperation[]
  /** Formats a time of this history. */
  readonly formatTime: (time: number) => string
  /**
   * Whether the operation with this index is a read that was made after the system had recovered.
   * Null for a run, whose metrics tell a lost write from a stale read.
   */
  readonly isFinalRead: ((index: number) => boolean) | null
}
