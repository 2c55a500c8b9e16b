import type { NodeId } from '../model/identity.ts'
import type { EventOf } from './event.ts'

/** Faults of one kind that start together, described as one. */
export interface Incident {
  readonly kind: string
  /** The time at which the fault took effect. A live node crashes some time after the command. */
  readonly atUs: number
  /** Null if the fault lasted to the end. */
  readonly untilUs: number | null
  /** The affected nodes; for a partition, those isolated from most others. */
  readonly nodes: readonly NodeId[]
  /** The nodes that led just before, highest epoch first. */
  readonly leaders: readonly Leader[]
  readonly events: readonly EventOf<'injected'>[]
}

export interface Leader {
  readonly node: NodeId
  readonly role: string
}
