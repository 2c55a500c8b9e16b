import type { Address, NodeId } from '../../../core/model/identity.ts'
import type { Message } from '../../../core/model/message.ts'

/** Messages that leave one thread for another together, over a direct port. One text is much cheaper to post than objects. */
export type MessageBatch = string

/** Who posted a parcel in which life, and the client of each message where the threads alone do not say it. */
type Label = readonly [thread: number, incarnation: number, firstId: number, clients: readonly Address[]]

/** `texts`: the JSON of each message. */
export function packed(label: Label, texts: readonly string[]): MessageBatch {
  return `[${JSON.stringify(label)},[${texts.join()}]]`
}

export function unpacked(batch: MessageBatch): [Label, Message[]] {
  return JSON.parse(batch) as [Label, Message[]]
}

/** One message that travels alone: a fault rule touches its link and it passes the switch, or it is forged. */
export interface Letter {
  readonly id: number
  readonly from: Address
  readonly to: Address
  readonly incarnation: number
  readonly text: string
  /** In whose name a traitor sends it. */
  readonly as?: NodeId
  /** The network made several of it: each arrival says again what it is. */
  readonly isRestated?: true
  /** Hands took it out of a wire: its receiver leaves that one out and takes this. */
  readonly isInstead?: true
}

/** What comes out of a port between two threads. */
export type InFlightMessage =
  | MessageBatch
  | { readonly kind: 'letters'; readonly letters: readonly Letter[] }
  /** Requests that the switch could not deliver, because the node was down when they got there. */
  | { readonly kind: 'returned'; readonly letters: readonly Letter[] }
  /** That message, which lies in a wire of the receiver, is to be left out. */
  | { readonly kind: 'void'; readonly id: number }
