/** The wire format of messages between threads. */
import type { Address, NodeId } from '../../../core/model/identity.ts'
import type { Message } from '../../../core/model/message.ts'

/** Messages from one thread to another over a direct port. One string is much cheaper to post than objects. */
export type MessageBatch = string

/**
 * A batch's header: the sending thread and its incarnation, the first message id, and each message's client if the
 * threads do not determine it.
 */
type BatchHeader = readonly [
  thread: number,
  incarnation: number,
  firstId: number,
  clients: readonly Address[],
]

/** `texts`: the JSON of each message. */
export function packBatch(header: BatchHeader, texts: readonly string[]): MessageBatch {
  return `[${JSON.stringify(header)},[${texts.join()}]]`
}

export function unpackBatch(batch: MessageBatch): [BatchHeader, Message[]] {
  return JSON.parse(batch) as [BatchHeader, Message[]]
}

/** A message that travels on its own, because a fault rule routes it through the switch or because it is forged. */
export interface SingleMessage {
  readonly id: number
  readonly from: Address
  readonly to: Address
  readonly incarnation: number
  readonly text: string
  /** The node that a Byzantine sender impersonates. */
  readonly as?: NodeId
  /** The network duplicated the message, so each delivery event repeats its content. */
  readonly repeatsContent?: true
  /**
   * An intervention took over the original, which is in a direct channel. The receiver skips the original and takes
   * this one.
   */
  readonly isReplacement?: true
}

/** Anything received on a port between two threads. */
export type InFlightMessage =
  | MessageBatch
  | { readonly kind: 'messages'; readonly messages: readonly SingleMessage[] }
  /** Requests that the switch could not deliver, because the node was down. */
  | { readonly kind: 'returned'; readonly messages: readonly SingleMessage[] }
  /** The receiver must skip this message, which is queued in one of its channels. */
  | { readonly kind: 'skip'; readonly id: number }
