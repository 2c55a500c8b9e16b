import type { Json } from '../base/json.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import type { Conclusion, Step } from './results/finding.ts'
import type { NodeId } from './identity.ts'

/** A violation: its explanation, and the `seq` of the trace events that prove it, in ascending order. */
export interface Violation {
  /** Default: `invariant`. */
  readonly kind?: 'exception'
  readonly sentence: CatalogueText
  readonly events: readonly number[]
  /** When it happened, if that was before the check found it. */
  readonly atUs?: number
  readonly omission?: Omission
}

/** A violation that consists in what a node had not done by a deadline. A verdict has it in the witness's data. */
export type Omission = { readonly node: NodeId; readonly deadlineUs: number }

export function omissionOf({ witness }: Verdict): Omission | undefined {
  return (witness.data as { readonly omission?: Omission } | null)?.omission
}

export type Answer = 'ok' | 'illegal' | 'unknown'

/**
 * The result of one check. `witness` is the counterexample, and is never empty for `illegal`.
 */
export type Verdict = Conclusion & VerdictDetails

export interface VerdictDetails {
  /** `linearizable`, `set`, `bank`, `durable-before-send`, `R1` … */
  readonly check: string
  readonly witness: Witness
  /** False if the protocol does not guarantee this property with these settings, so that a violation is not a bug. */
  readonly promised?: false
  /** False if the settings switch this check off. Its answer then says nothing about the run. */
  readonly applies?: false
  /** While a run goes on: the check is unknown only because it needs later operations. Never stored. */
  readonly isPending?: true
  /** For a violation, the time of the run at which it became detectable, in microseconds. */
  readonly atUs?: number
}

export interface Witness {
  /** The `seq` of the trace events that together prove the violation, ascending. */
  readonly events: readonly number[]
  /** The history indexes of the smallest contradictory set of operations, ascending. */
  readonly operations: readonly number[]
  /** The steps of the explanation, one sentence each. */
  readonly reasons: readonly Step[]
  /** The numbers behind the sentence, in machine-readable form. */
  readonly data: Json
  /** The longest valid order of operations, as history indexes from first to last. */
  readonly order?: readonly number[]
  /** The index of the operation that no order can explain, at which the longest order ends. */
  readonly blocked?: number
  /** A dependency cycle of transactions, each edge with the operations that cause it. */
  readonly cycle?: readonly CycleEdge[]
}

/**
 * A dependency from one transaction to another. `ww`: it wrote a version that the other replaced. `wr`: the other read
 * what it wrote. `rw`: it read a version that the other replaced. `process`: the same process ran it first. `realtime`:
 * it returned before the other was called.
 */
export interface CycleEdge {
  /** The history indexes of the two operations. */
  readonly from: number
  readonly to: number
  readonly kind: 'ww' | 'wr' | 'rw' | 'process' | 'realtime'
  readonly sentence: CatalogueText
}

export const noWitness: Witness = { events: [], operations: [], reasons: [], data: null }

/** A verdict's display status: its answer, or `unpromised` for a violated check that is not guaranteed. */
export function toneOf({ answer, promised }: Pick<Verdict, 'answer' | 'promised'>): Answer | 'unpromised' {
  return answer === 'illegal' && promised === false ? 'unpromised' : answer
}

/** A verdict's display status in a list of checks, which also marks checks that do not apply. */
export function listedToneOf(verdict: Verdict): ReturnType<typeof toneOf> | 'inapplicable' {
  return verdict.applies === false ? 'inapplicable' : toneOf(verdict)
}

/** A verdict as any release stored it. */
export type StoredVerdict = Omit<Verdict, 'kind'> & { readonly kind?: NonNullable<Verdict['kind']> }
