import type { Json } from '../base/json.ts'
import type { ClientId, NodeId } from './identity.ts'
import type { Message } from './message.ts'
import type { Operation } from './operation.ts'

/** An operator command to a running node. */
export type AdminCommand =
  | { readonly kind: 'transferLeadership'; readonly to: NodeId }
  | { readonly kind: 'addMember'; readonly node: NodeId }
  | { readonly kind: 'addLearner'; readonly node: NodeId }
  | { readonly kind: 'removeMember'; readonly node: NodeId }
  | { readonly kind: 'snapshot' }
  /** Manual failover: take over, regardless of the current leader. */
  | { readonly kind: 'promote' }
  /** One of the actions of a real system's adapter. */
  | { readonly kind: 'action'; readonly name: string }

/**
 * An input to a node, which is the only way its state changes. `nowUs` is the node's monotonic clock in whole
 * microseconds, used for timeouts and leases. `wallUs` is its wall clock where that differs; see `wallTime`. The
 * first input of every incarnation is `started`; they are numbered from 1. `persisted` arrives once for each persist effect that carried
 * `done`, in order, when it is durable.
 */
export type Input<M extends Message = Message> = { readonly wallUs?: number } & (
  | { readonly kind: 'started'; readonly nowUs: number; readonly incarnation: number }
  | { readonly kind: 'received'; readonly nowUs: number; readonly from: NodeId; readonly message: M }
  | { readonly kind: 'fired'; readonly nowUs: number; readonly timer: string }
  | {
      readonly kind: 'requested'
      readonly nowUs: number
      readonly client: ClientId
      readonly seq: number
      readonly operation: Operation
      /** The node's next input is a request for an update, so it may wait and handle both together. Live driver only. */
      readonly more?: true
    }
  | { readonly kind: 'persisted'; readonly nowUs: number; readonly done: Json }
  | { readonly kind: 'administered'; readonly nowUs: number; readonly command: AdminCommand }
)

/**
 * The wall-clock time, for timestamps that other nodes compare. It may jump in either direction, even below zero,
 * so it must not measure durations.
 */
export function wallTime({ nowUs, wallUs }: Input): number {
  return wallUs ?? nowUs
}

/** An input before its time stamp. A mapped type over the closed union, so that nothing is lost by `Omit`. */
export type UntimedInput = Input extends infer I ? (I extends Input ? Omit<I, 'nowUs'> : never) : never
