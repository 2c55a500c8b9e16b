/** Failure-free delivery: the publisher logs an entry, and subscribers apply and acknowledge it. */
import type { Json } from '../../base/json.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Operation, Reply } from '../../model/operation.ts'
import { note, send, sendReply, sendReplyEarly } from '../_parts/effects.ts'
import { persistEntry } from './durability.ts'
import { publisherOf } from './membership.ts'
import type { MessageOf } from './messages.ts'
import { readReplica } from './read.ts'
import { fetchMissing } from './recovery.ts'
import { replicaOf, publicationOf, type PubSubNode } from './state.ts'

export function onRequested(node: PubSubNode, client: ClientId, op: number, operation: Operation): void {
  if (operation.f === 'read-log') return readReplica(node, client, op, operation.key)
  if (operation.f !== 'append') {
    node.say?.('unsupported')
    return sendReply(node, client, op, { kind: 'rejected', reason: `topics do not serve ${operation.f}` })
  }
  const publisher = publisherOf(operation.key, node.publishers)
  if (publisher === node.self) return publish(node, client, op, operation.key, operation.value)
  const redirect: Reply = { kind: 'redirected', reason: 'not the publisher', to: publisher }
  node.say?.('redirected', { to: publisher })
  sendReplyEarly(node, client, op, redirect)
}

/** PS-2: the publisher numbers the entry, persists it and sends it to all subscribers. */
function publish(node: PubSubNode, client: ClientId, op: number, topic: string, value: Json): void {
  const { isLog, acknowledgements } = node.settings
  const replica = replicaOf(node, topic)
  const seq = ++replica.last
  replica.values.push(value)
  replica.numbers.push(seq)
  note(node, { kind: 'published', topic, seq, value, client, op })
  persistEntry(node, topic, seq, value)
  const to = node.nodes.filter((other) => other !== node.self && (isLog || node.subscribers.has(other)))
  node.say?.(to.length === 0 ? 'publishedToNobody' : 'published', { seq, value, to })
  for (const other of to) send(node, other, { type: 'Publish', topic, seq, value })
  if (!isLog || node.rules.repliesWithoutAcks || acknowledgements === 0) {
    node.say?.('answersAtOnce')
    return sendReply(node, client, op, { kind: 'done', value: null })
  }
  node.say?.('awaitsSubscribers', { needed: acknowledgements })
  publicationOf(node, topic).waiting.push({ seq, client, op })
}

/** PS-3, PS-4: applies the next entry in sequence and ignores duplicates. A later number reveals a gap. */
export function onPublish(node: PubSubNode, from: NodeId, { topic, seq, value }: MessageOf<'Publish'>): void {
  const replica = replicaOf(node, topic)
  const { isLog } = node.settings
  if (seq <= replica.last && !node.rules.appliesDuplicates) {
    node.say?.('duplicate', { seq, last: replica.last })
    if (isLog) send(node, from, { type: 'Ack', topic, upTo: replica.last })
    return
  }
  if (seq > replica.last + 1) {
    if (isLog && !node.rules.ignoresGaps) return fetchMissing(node, from, topic, seq)
    node.say?.('skipsGap', { seq, expected: replica.last + 1, count: seq - replica.last - 1 })
    replica.missed += seq - replica.last - 1
    note(node, { kind: 'missed', topic, from: replica.last + 1, upTo: seq - 1 })
  } else node.say?.(seq > replica.last ? 'takesNext' : 'takesAgain', { seq })
  apply(node, topic, seq, value)
  if (isLog) acknowledge(node, from, topic)
}

/** Appends an entry to this node's replica. */
export function apply(node: PubSubNode, topic: string, seq: number, value: Json): void {
  const replica = replicaOf(node, topic)
  replica.last = Math.max(replica.last, seq)
  replica.values.push(value)
  replica.numbers.push(seq)
  persistEntry(node, topic, seq, value)
}

/** PS-5: acknowledges up to the newest entry. The message is sent once those entries are durable. */
export function acknowledge(node: PubSubNode, publisher: NodeId, topic: string): void {
  const message = { type: 'Ack', topic, upTo: replicaOf(node, topic).last } as const
  node.say?.('acknowledges', { upTo: message.upTo })
  const early = node.rules.acknowledgesEarly ? { early: true as const } : {}
  node.effects.push({ kind: 'send', to: publisher, message, ...early })
}

/** PS-6: answers the clients whose entries enough subscribers have stored. */
export function onAck(node: PubSubNode, from: NodeId, { topic, upTo }: MessageOf<'Ack'>): void {
  const publication = publicationOf(node, topic)
  publication.acked.set(from, Math.max(upTo, publication.acked.get(from) ?? 0))
  node.say?.('ackNoted', { from, upTo })
  const { acknowledgements } = node.settings
  if (acknowledgements === 0) return
  const stored = [...publication.acked.values()].sort((a, b) => b - a)[acknowledgements - 1] ?? 0
  const ready = publication.waiting.filter(({ seq }) => seq <= stored)
  publication.waiting = publication.waiting.filter(({ seq }) => seq > stored)
  for (const { seq, client, op } of ready) {
    node.say?.('answersStored', { seq, needed: acknowledgements })
    sendReply(node, client, op, { kind: 'done', value: null })
  }
}
