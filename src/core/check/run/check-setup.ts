import type { DurabilityRule } from '../../trace/durability-rule.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'
import type { Specification } from '../../model/clients/specification.ts'
import type { TableSpec } from '../../model/durable.ts'

/** The checkers' inputs other than the trace. */
export interface CheckSetup extends ClusterContext {
  readonly tables: TableSpec
  readonly invariants: readonly Invariant[]
  readonly durability: readonly DurabilityRule[]
  /** The names of the checks to run. If null, all applicable checks run. */
  readonly checks: readonly string[] | null
  /**
   * The client-side checks that the protocol guarantees; null means all of them. The verdicts of other checks are
   * marked as not guaranteed.
   */
  readonly promises?: readonly string[] | null
  /** True if replicas are eventually consistent. The final reads at each client's home node are then compared. */
  readonly copies?: boolean
  /**
   * The consistency model that a user's protocol declares. `strong`: every read of a counter is checked, not only
   * the final ones. `eventual`: reads of a set may be stale. Such a protocol has no durability rules.
   */
  readonly consistency?: 'strong' | 'eventual' | undefined
  /** For the workload `custom`. */
  readonly specification?: Specification | undefined
  /** Present for a Maelstrom test, which has checks of its own. */
  readonly maelstrom?: MaelstromChecks | undefined
  /** Present for a real system that an adapter runs. A pass then needs the evidence of `Assurance`. */
  readonly system?: SystemChecks | undefined
}

export interface SystemChecks {
  /** The number of faults that are scheduled for after the end of the workload. */
  readonly unreachedFaults: number
}

export interface MaelstromChecks {
  readonly okFractionMin: number
  /** The time at which the quiet period ends and the final reads begin. */
  readonly finalReadsUs: number
  readonly quietUs: number
  /** The time that a client waits for a reply. */
  readonly timeoutUs: number
}
