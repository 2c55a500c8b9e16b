import type { Message } from '../message.ts'

/**
 * A message's purpose, independent of the protocol: a client `request`, a `vote`, replication (`copy`), a `decision`,
 * catch-up or data transfer (`move`), a heartbeat (`life`), or `other` for a type that the protocol does not list.
 */
export const purposes = ['request', 'vote', 'copy', 'decision', 'move', 'life', 'other'] as const
export type Purpose = (typeof purposes)[number]

/** The purpose of each message type of a protocol, or of the request that it answers. */
export type MessagePurposes<M extends Message = Message> = {
  readonly [T in M['type']]: Purpose | `${Purpose} answer`
}

/** The messages common to all protocols: those of clients and of the failure detector. */
const common: MessagePurposes = { Request: 'request', Response: 'request answer', Detector: 'life' }

/** The purpose of a message type. An unknown type counts as a response if it is named like Maelstrom's replies. */
export function purposeOf(
  messages: MessagePurposes,
  type: string,
): { readonly purpose: Purpose; readonly isAnswer: boolean } {
  // A user's protocol may name a message like a member of Object.prototype.
  const table = [messages, common].find((table) => Object.hasOwn(table, type))
  const guessed = type.endsWith('_ok') || type === 'error' ? 'other answer' : 'other'
  const [purpose, answer] = (table?.[type] ?? guessed).split(' ') as [Purpose, 'answer'?]
  return { purpose, isAnswer: answer !== undefined }
}

/** The purposes of a protocol whose messages are wrapped in another's, as `Raft.AppendEntries`. */
export function purposesWithin(prefix: string, messages: MessagePurposes): MessagePurposes {
  return Object.fromEntries(Object.entries(messages).map(([type, purpose]) => [`${prefix}.${type}`, purpose]))
}
