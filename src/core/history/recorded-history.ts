import type { Json } from '../base/json.ts'
import type { Outcome } from '../model/operation.ts'

/**
 * One recorded operation, independent of its source and format: the input of the history checkers. A transaction is
 * one operation too: `f` is `txn` and `input` and `output` are lists of `[f, key, value]`.
 */
export interface RecordedOperation {
  /** The index in the history, from 0, in call order. */
  readonly index: number
  /**
   * The process: `p3` for process 3 of a Jepsen history, or a client's name. It has one operation outstanding at a
   * time.
   */
  readonly process: string
  /** It is by one of the user's own clients in a run, which make no final reads. */
  readonly isOwn?: true
  /** The conventional operation name: `read`, `write`, `cas`, `add`, `append`, `enqueue`, `acquire`, `txn` … */
  readonly f: string
  /** The object it acts on, or null where the history has one object only. */
  readonly key: Json
  /** The argument: value to write, `[from, to]` of a cas, element to add; null where there is none. */
  readonly input: Json
  /** The result; null if there is none. */
  readonly output: Json
  /** False if it returned but its result was not recorded, so any result is possible. */
  readonly outputKnown: boolean
  readonly call: number
  /** Infinity if the operation's end is unknown. */
  readonly return: number
  /** `fail` certainly did not happen; `info` may take effect at any time after its call, or never. */
  readonly outcome: Outcome
  /** The node that the client sent it to, if the history says. */
  readonly node?: string | undefined
  /** Set on a read that the test made at its end, after the system had recovered, as with Jepsen's `:final? true`. */
  readonly isFinal?: true
}

/** A record of the nemesis as it was written, such as `start-partition`. Its times are on the operations' clock. */
export interface FaultRecord {
  readonly f: string
  readonly value: Json
  readonly call: number
  /** Equal to `call` unless the record has an end of its own. */
  readonly return: number
}

/** A whole history, from a Faultline run or from a file. */
export interface RecordedHistory {
  /** The operations in call order. */
  readonly operations: readonly RecordedOperation[]
  /** The unit of times: microseconds since the start, or positions in the log. */
  readonly clock: 'us' | 'index'
  /**
   * The meaning of the times:
   * - `realtime`: call and return times are real.
   * - `completions`: only the order of completions was recorded.
   * - `session`: only the order within each process was recorded.
   * With the last two, operations of different processes are unordered.
   */
  readonly order: 'realtime' | 'completions' | 'session'
  /** The initial value of an object (of every key in a key-value history), if the file gives one. */
  readonly initial: Json
  /** True if the file gives no initial value, so that `initial` is the default. */
  readonly isInitialGuessed?: boolean
  /** The maximum difference between the clocks of two processes, in the unit of the times. Defaults to 0. */
  readonly clockSkew?: number
  /** The model that the file declares, or null. */
  readonly model: string | null
  /** Set for a Faultline run, whose clients' last reads are final without being marked. */
  readonly hasFinalReads?: true
  /** The records of the nemesis in order of time, if there are any. No verdict depends on them. */
  readonly faults?: readonly FaultRecord[]
}
