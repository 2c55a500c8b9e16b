import type { Json } from '../base/json.ts'
import type { NodeId } from '../model/identity.ts'
import type { WorkloadId } from '../model/operation.ts'
import type { Violation } from '../model/verdict.ts'
import type { EventKind, TraceEvent } from './event.ts'
import type { Conclusion, Finding } from '../model/results/finding.ts'

/** A cluster-wide invariant, checked as a fold over the trace. */
export interface Invariant {
  /** The invariant's id, such as `R1`, `MP1` or `AC1`. */
  readonly id: string
  /** The rule in the protocol's README that the invariant checks, such as `RAFT-1`. */
  readonly rule: string
  /** The message key of the invariant's title. */
  readonly title: string
  /** Starts a fold over one run. Folds that begin with the same context are fed together and may share state. */
  begin(context: ClusterContext): InvariantFold
}

export interface InvariantFold {
  /** Checks the next event. A violation ends the fold. */
  observe(event: TraceEvent): Violation | null
  /** The events that the fold checks. If omitted, the fold must see every event. */
  readonly subscription?: Subscription
  /** Checks the state after the last event so far. It may be called repeatedly while a trace grows. */
  end(): Violation | null
  /**
   * Returns the fold's own verdict if there is no violation. By default, the verdict is that the invariant held in all
   * events.
   */
  conclusion?(): Exclude<Conclusion, Finding>
}

/** Invariants that must hold only once the cluster has been left alone for its recovery time. The caller knows when that is. */
export interface FinalCheck {
  observe(event: TraceEvent): void
  /** The first invariant that is false now. */
  finding(): Finding | null
}

/** The events that a fold checks: by event kind, by the type of a sent message, or by the kind of a note. */
export interface Topics {
  readonly events?: readonly EventKind[]
  readonly messages?: readonly string[]
  readonly notes?: readonly string[]
}

/** For an event outside the topics, a caller may call `skip` instead of `observe`, once for all folds that share the function. */
export interface Subscription extends Topics {
  readonly skip?: (event: TraceEvent) => void
}

export interface ClusterContext {
  readonly nodes: readonly NodeId[]
  readonly config: { readonly [name: string]: Json }
  readonly workload: WorkloadId
  /** The number of accounts of the bank workload, if it differs from the default. */
  readonly accounts?: number | undefined
}
