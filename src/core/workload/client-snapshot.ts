/** A client's state at one instant, from which another run can continue it. */
import type { Json } from '../base/json.ts'
import type { NodeId } from '../model/identity.ts'
import type { InterventionAction } from '../model/intervention.ts'
import type { Operation } from '../model/operation.ts'

export interface ClientSnapshot {
  /** Its process number for the current or next operation. */
  readonly process: number
  /** The number of operations it has invoked. */
  readonly asked: number
  /** The outstanding operation, if any. */
  readonly pending: { readonly operation: Operation; readonly sinceUs: number } | null
  /** If omitted, the client takes its outstanding operation to be in doubt. */
  readonly progress?: ClientProgress
}

/** A client's progress as a trace shows it, beyond its operations. */
export interface ClientProgress {
  /** The node that it has asked or heard last; null before its first request. */
  readonly target: NodeId | null
  /** The requests of interventions that it has not issued yet. */
  readonly queued: readonly (InterventionAction & { readonly kind: 'ask' })[]
  /** Its successful operations by their numbers, if its workload depends on them. */
  readonly results: ReadonlyMap<number, { readonly operation: Operation; readonly value: Json }>
  /** The other members describe the outstanding operation, as in `Client`. */
  readonly isDirected: boolean
  readonly isPinned: boolean
  readonly attempts: number
  readonly inDoubt: boolean
  /** When each unanswered request was sent, by node. */
  readonly callsUs: ReadonlyMap<NodeId, number>
  readonly answers: ReadonlyMap<NodeId, string>
}
