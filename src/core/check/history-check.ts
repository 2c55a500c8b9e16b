import type { Words } from '../model/sentence.ts'
import type { Verdict } from '../model/verdict.ts'
import type { RecordedHistory, RecordedOperation } from '../history/recorded-history.ts'
import type { Budget } from './budget.ts'
import type { ValueShape } from './objects/operation-shape.ts'

/** The input of a history check. */
export interface HistoryCheckInput {
  readonly history: RecordedHistory
  readonly budget: Budget
  /** Reports the share of the work that is done, from 0 to 1. */
  readonly progress: (part: number) => void
  readonly wishes: ExtraCheckOptions
}

/** Options beyond the model. A check ignores those that do not apply to it. */
export interface ExtraCheckOptions {
  /** The isolation level that transactions are held against; null: the strongest that the recording can refute. */
  readonly level: string | null
}

/**
 * Checks one history. It is a pure function, is bounded by the budget, and never throws because of the history's
 * content.
 */
export type HistoryCheck = (matter: HistoryCheckInput) => Verdict

/** A data model against which histories are checked. A new one is one file and one line in `history-models.ts`. */
export interface HistoryModel {
  /** Its public name: `register`, `list-append` … */
  readonly id: string
  /** `{ en: { title, operations } }`: its name, and in a line which operations with which values it knows. */
  readonly words: Words
  /** By name of the verdict, in the order of the verdicts. */
  readonly checks: { readonly [name: string]: HistoryCheck }
  /** Names of checks that are made only when asked for. */
  readonly onRequest: readonly string[]
  /** The allowed shape of an initial value; absent: the initial value cannot be set. */
  readonly begins?: ValueShape | undefined
  /** Expresses operations that its checks do not know, such as a delete, by those that they know. */
  readonly normalize?: ((history: RecordedHistory) => RecordedHistory) | undefined
  /** A description of what the model expected instead of this operation, as the end of a sentence; null if it fits. */
  expected(operation: RecordedOperation): string | null
}
