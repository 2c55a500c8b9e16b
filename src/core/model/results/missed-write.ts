/** The facts behind a wrong read: who answered it, which write they lacked, and why they lacked it. */
import type { ClientId, NodeId } from '../identity.ts'

/** Why a node answered without a write. */
export const absences = [
  /** No message had carried it there. */
  'unsent',
  'inFlight',
  /**
   * Messages that carried it were dropped, and none had arrived. `cut`: by a partition. `loss`: at random. `down`: the node
   * was down. `stale`: their sender had restarted since. `hand`: by an intervention.
   */
  'cut',
  'loss',
  'down',
  'stale',
  'hand',
  /** A message had brought it, but it never became durable. */
  'unstored',
  /** It had been on the node's disk, and was no longer. */
  'removed',
  /** It was on the node's disk, but not yet in its state machine. */
  'unapplied',
] as const
export type Absence = (typeof absences)[number]

/** Everything is as of `atUs`, when the read was answered. */
export interface MissedWrite {
  readonly atUs: number
  readonly client: ClientId
  readonly key: string
  /** The write, in the notation of operations. */
  readonly write: string
  /** The write's index, if the protocol has a log. */
  readonly entry?: number
  /** Present if the write had not been acknowledged when the read began: the client that had already read it. */
  readonly readBy?: ClientId
  /** The nodes that had the write on disk. */
  readonly holders: readonly NodeId[]
  /** The nodes from whose state the read was answered. */
  readonly answerers: readonly { readonly node: NodeId; readonly absence: Absence }[]
}
