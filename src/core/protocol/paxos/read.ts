import type { ClientId, NodeId } from '../../model/identity.ts'
import { send, sendEarly, sendReplyEarly } from '../_parts/effects.ts'
import type { MessageOf } from './messages.ts'
import { learn } from './learner.ts'
import { reply, type PaxosNode } from './state.ts'

/** The maximum number of decrees in one response to a Pull. */
const decreesMax = 200

/** Reads this node's learner. Null does not imply that nothing is chosen (PAXOS-13). */
export function onRead(node: PaxosNode, client: ClientId, seq: number, key: string): void {
  if (node.isLearner) {
    node.say?.('readAnswered', { isKnown: node.learned.has(key), value: node.learned.get(key) })
    return reply(node, client, seq, node.learned.get(key) ?? null)
  }
  const to = node.roles.learners[0]!
  node.say?.('redirected', { to })
  sendReplyEarly(node, client, seq, { kind: 'redirected', reason: 'no learner', to })
}

/** A learner replies with the chosen value, an acceptor with its vote (PAXOS-12). */
export function onQuery(node: PaxosNode, from: NodeId, { key }: MessageOf<'Query'>): void {
  const value = node.learned.get(key)
  if (value !== undefined) {
    node.say?.('tellsChosen', { value })
    return sendEarly(node, from, { type: 'Chosen', decrees: [{ key, value }], upTo: null })
  }
  const vote = node.decrees.get(key)?.vote
  if (vote === undefined || vote === null) return node.say?.('nothingToTell')
  node.say?.('tellsAccepted', vote)
  send(node, from, { type: 'Accepted', key, ballot: vote.ballot, value: vote.value })
}

/**
 * The response waits for pending writes. The requester never asks for these decrees again, so their positions in the
 * list must be durable (PAXOS-14).
 */
export function onPull(node: PaxosNode, from: NodeId, { after }: MessageOf<'Pull'>): void {
  const upTo = Math.min(node.learnedOrder.length, after + decreesMax)
  if (upTo <= after) return node.say?.('nothingToTell')
  const keys = node.learnedOrder.slice(after, upTo)
  const decrees = keys.map((key) => ({ key, value: node.learned.get(key)! }))
  for (const { value } of decrees) node.say?.('tellsChosen', { value })
  send(node, from, { type: 'Chosen', decrees, upTo })
}

export function onChosen(node: PaxosNode, from: NodeId, { decrees, upTo }: MessageOf<'Chosen'>): void {
  for (const { key, value } of decrees) {
    if (node.learned.has(key)) node.say?.('knownAlready', { value: node.learned.get(key) })
    else node.say?.('toldChosen', { from, value })
    learn(node, key, value)
  }
  if (upTo !== null) node.pulled.set(from, Math.max(upTo, node.pulled.get(from) ?? 0))
}
