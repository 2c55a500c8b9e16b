import type { Json } from '../base/json.ts'
import type { Sentence } from './sentence.ts'

/** A violation: its explanation, and the `seq` of the trace events that prove it, in ascending order. */
export interface Violation {
  readonly sentence: Sentence
  readonly events: readonly number[]
}

export type Answer = 'ok' | 'illegal' | 'unknown'

/**
 * The result of one check. `sentence` states what was checked and found; for `unknown` it names the bound that was
 * reached. `witness` is the counterexample, and is never empty for `illegal`.
 */
export interface Verdict {
  /** `linearizable`, `set`, `bank`, `durable-before-send`, `R1` … */
  readonly check: string
  readonly answer: Answer
  readonly sentence: Sentence
  readonly witness: Witness
  /** False if the protocol does not guarantee this property with these settings, so that a violation is not a bug. */
  readonly promised?: false
  /** False if the settings switch this check off. Its answer then says nothing about the run. */
  readonly applies?: false
  /** Of an illegal one: the run's time at which it could be known, in microseconds. */
  readonly atUs?: number
}

export interface Witness {
  /** `seq` of the trace events that together prove the violation, rising. */
  readonly events: readonly number[]
  /** Operations (index in the history) of the smallest contradictory set, rising. */
  readonly operations: readonly number[]
  /** Further sentences, one step of the argument each. */
  readonly reasons: readonly Sentence[]
  /** Numbers behind the sentence, for programs. */
  readonly data: Json
  /** The longest order that explains every answer in it: operations (index in the history), first to last. */
  readonly order?: readonly number[]
  /** The operation (index) that no order can explain: where the longest one ends. */
  readonly blocked?: number
  /** A cycle of transactions, each edge with the operations that make it one. */
  readonly cycle?: readonly CycleEdge[]
}

/**
 * Why one transaction must come before another: `ww` it wrote a version that the other replaced, `wr` the other read what it
 * wrote, `rw` it read a version that the other replaced, `process` the same process did it first, `realtime` it had
 * returned before the other was called.
 */
export interface CycleEdge {
  /** Operations (index in the history). */
  readonly from: number
  readonly to: number
  readonly kind: 'ww' | 'wr' | 'rw' | 'process' | 'realtime'
  readonly sentence: Sentence
}

export const noWitness: Witness = { events: [], operations: [], reasons: [], data: null }

/** A verdict's tone: its answer, or `unpromised` for a violated check that is not guaranteed. */
export function toneOf({ answer, promised }: Pick<Verdict, 'answer' | 'promised'>): Answer | 'unpromised' {
  return answer === 'illegal' && promised === false ? 'unpromised' : answer
}

/** How a list of checks shows a verdict: by its tone, unless the check does not apply. */
export function listedToneOf(verdict: Verdict): ReturnType<typeof toneOf> | 'inapplicable' {
  return verdict.applies === false ? 'inapplicable' : toneOf(verdict)
}
