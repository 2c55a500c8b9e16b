/**
 * The functions with which a protocol's handlers emit effects. Each appends to the effects of the current step, whose
 * type restricts messages and notes to the protocol's own. `Effect` defines the order in which they take place.
 */
import type { Json } from '../../base/json.ts'
import type { DurableWrite } from '../../model/durable.ts'
import type { Effect, Note } from '../../model/effect.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Message } from '../../model/message.ts'
import type { Reply } from '../../model/operation.ts'

/** Collects the effects of one step. In most protocols this is the node itself. */
export interface Outbox<M extends Message = never, N extends Note = never> {
  readonly effects: { readonly push: (effect: Effect<M, N>) => unknown }
}

/** Records a fact in the trace. */
export function note<N extends Note>(outbox: Outbox<never, N>, fact: NoInfer<N>): void {
  outbox.effects.push({ kind: 'note', note: fact })
}

/** Sends a message once all earlier writes are durable. */
export function send<M extends Message>(outbox: Outbox<M>, to: NodeId, message: NoInfer<M>): void {
  outbox.effects.push({ kind: 'send', to, message })
}

/** Sends a message at once. It must not depend on a pending write. */
export function sendEarly<M extends Message>(outbox: Outbox<M>, to: NodeId, message: NoInfer<M>): void {
  outbox.effects.push({ kind: 'send', to, message, early: true })
}

/** Replies to a client once all earlier writes are durable. */
export function sendReply(outbox: Outbox, client: ClientId, seq: number, reply: Reply): void {
  outbox.effects.push({ kind: 'reply', client, seq, reply })
}

/**
 * Replies to a client at once. The reply must not depend on a pending write of this node: it is a redirect, for
 * example, or a result that is already durable on a quorum.
 */
export function sendReplyEarly(outbox: Outbox, client: ClientId, seq: number, reply: Reply): void {
  outbox.effects.push({ kind: 'reply', client, seq, reply, early: true })
}

/** Writes atomically. If `done` is given, the node receives it in a `persisted` input once the writes are durable. */
export function persist(outbox: Outbox, writes: readonly DurableWrite[], done?: Json): void {
  outbox.effects.push(done === undefined ? { kind: 'persist', writes } : { kind: 'persist', writes, done })
}

/** Sets or replaces a timer. The delay is drawn uniformly from [fromUs, toUs]. */
export function setTimer(outbox: Outbox, timer: string, fromUs: number, toUs: number = fromUs): void {
  outbox.effects.push({ kind: 'setTimer', timer, fromUs, toUs })
}

export function cancelTimer(outbox: Outbox, timer: string): void {
  outbox.effects.push({ kind: 'cancelTimer', timer })
}
