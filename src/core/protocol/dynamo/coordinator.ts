/**
 * Request coordination: routing a request to its coordinator, and writing to replicas (Dynamo, sections 4.4 and 4.5).
 */
import { assert } from '../../base/assert.ts'
import { mergeSiblings, siblingsText, writeOver } from '../../model/algorithms/dotted-versions.ts'
import type { NodeId } from '../../model/identity.ts'
import { isReadOnly, type Operation, type Reply } from '../../model/operation.ts'
import { emptyVector, type VersionVector } from '../../model/algorithms/version-vector.ts'
import { cancelTimer, note, send, sendEarly, sendReply, setTimer } from '../_parts/effects.ts'
import { onHandedOff } from './hinted-handoff.ts'
import { hintKey, persistVersions, persistHint } from './durability.ts'
import { coordinatorFor, isReplicaOf, slotsOf } from './preference-list.ts'
import type { MessageOf } from './messages.ts'
import { beginRead } from './read.ts'
import {
  phasesOfForward,
  versionsAt,
  type Requester,
  type DynamoNode,
  type Slot,
  type PendingOperation,
  type Write,
} from './state.ts'

type SupportedOperation = Operation & { f: 'read' | 'write' | 'put' | 'read-siblings' }

/** DYN-1: a replica of the key coordinates a client's request; any other node forwards it. */
export function onRequested(node: DynamoNode, requester: Requester, operation: Operation): void {
  if (!isSupported(operation)) {
    node.say?.('unsupported')
    return replyToRequester(node, requester, {
      kind: 'rejected',
      reason: `Dynamo does not serve ${operation.f}`,
    })
  }
  if (!isReadOnly(operation)) {
    if ((node.asked.get(requester.client) ?? 0) >= requester.seq) return node.say?.('duplicate')
    node.asked.set(requester.client, requester.seq)
  }
  if (isReplicaOf(node, operation.key)) coordinate(node, requester, operation)
  else forward(node, requester, operation)
}

function isSupported(operation: Operation): operation is SupportedOperation {
  return ['read', 'write', 'put', 'read-siblings'].includes(operation.f)
}

function forward(node: DynamoNode, { client, seq }: Requester, operation: SupportedOperation): void {
  const to = coordinatorFor(node, operation.key)
  node.say?.('forwards', { key: operation.key, to })
  node.forwarded.set(requestId(client, seq), to)
  send(node, to, { type: 'Forward', client, seq, operation })
  setTimer(node, `forward ${requestId(client, seq)}`, phasesOfForward * node.settings.timeoutUs)
}

export function onForward(node: DynamoNode, from: NodeId, message: MessageOf<'Forward'>): void {
  const { client, seq, operation } = message
  if (isSupported(operation)) coordinate(node, { client, seq, via: from }, operation)
}

export function onAnswer(node: DynamoNode, { client, seq, reply }: MessageOf<'Answer'>): void {
  const id = requestId(client, seq)
  if (!node.forwarded.delete(id)) return node.say?.('lateAnswer')
  node.say?.('relays', { client })
  cancelTimer(node, `forward ${id}`)
  replyToRequester(node, { client, seq, via: null }, reply)
}

export function requestId(client: string, seq: number): string {
  return `${client}/${seq}`
}

/** DYN-1: a write that this node has already coordinated is a network duplicate and is not applied again. */
function coordinate(node: DynamoNode, requester: Requester, operation: SupportedOperation): void {
  const isDone = !isReadOnly(operation) && (node.durable.clients.get(requester.client) ?? 0) >= requester.seq
  if (isDone || node.works.has(requestId(requester.client, requester.seq))) return node.say?.('duplicate')
  // DYN-13. The outcome is unknown, not a rejection: a duplicate of the request may arrive after the replica is
  // repaired.
  if (node.searches.has(operation.key))
    return replyToRequester(node, requester, {
      kind: 'unknown',
      reason: 'the copy of the coordinator is damaged',
    })
  if (operation.f !== 'put') return beginRead(node, requester, operation)
  const context = (operation.context ?? emptyVector) as VersionVector
  beginWrite(node, requester, operation, { value: operation.value, context })
}

/** DYN-3: the coordinator creates the new version, stores it and sends all siblings to the other replicas. */
export function beginWrite(
  node: DynamoNode,
  requester: Requester,
  operation: SupportedOperation,
  { value, context }: Write,
): void {
  const { key } = operation
  const { client, seq } = requester
  if ((node.durable.clients.get(client) ?? 0) >= seq) return node.say?.('duplicate')
  const current = versionsAt(node, key)
  const created = writeOver(current, { actor: node.self, context, value, nowUs: node.nowUs }).version
  const version = { ...created, past: node.rules.past(context, created.dot) }
  const siblings = mergeSiblings(current, [version])
  node.durable.clients.set(client, seq)
  persistVersions(node, key, siblings, [{ kind: 'put', table: 'clients', key: client, value: seq }])
  node.say?.('writeBegins', { key, value })
  const phase = { kind: 'writing', version, siblings } as const
  beginOperation(node, {
    id: `${requestId(client, seq)}/w`,
    asker: requester,
    key,
    operation,
    slots: slotsOf(node, key),
    phase,
    isAnswered: false,
    isLate: false,
  })
}

/** Sends the request to the node in each slot of the preference list, and waits. */
export function beginOperation(node: DynamoNode, pending: PendingOperation): void {
  const { id, key, slots } = pending
  node.works.set(id, pending)
  note(node, { kind: 'began', id, key, list: slots.map(({ primary }) => primary) })
  const primaries = new Set(slots.map(({ primary }) => primary))
  for (const primary of primaries) if (primary !== node.self) sendToReplica(node, pending, primary, null)
  for (const slot of slots) sendToSubstitute(node, pending, slot)
  setTimer(node, `work ${id}`, node.settings.timeoutUs)
  if (pending.phase.kind === 'writing') checkWriteQuorum(node, pending)
}

export function sendToSubstitute(
  node: DynamoNode,
  pending: PendingOperation,
  { primary, substitute }: Slot,
): void {
  if (substitute === null) return
  node.say?.('asksSubstitute', { replica: primary, substitute })
  if (pending.phase.kind === 'writing')
    note(node, { kind: 'hinted', key: pending.key, owner: primary, at: substitute })
  sendToReplica(node, pending, substitute, primary)
}

function sendToReplica(
  node: DynamoNode,
  { id, key, phase }: PendingOperation,
  to: NodeId,
  hintFor: NodeId | null,
): void {
  if (phase.kind === 'reading') return send(node, to, { type: 'Get', id, key })
  send(node, to, { type: 'Store', id, key, versions: phase.siblings, hintFor, purpose: 'write' })
}

/** Merges incoming versions and acknowledges them once they are durable (DYN-4). */
export function onStore(node: DynamoNode, from: NodeId, message: MessageOf<'Store'>): void {
  const { id, key, versions, hintFor, purpose } = message
  if (node.searches.has(key)) return
  if (hintFor === null) {
    const current = versionsAt(node, key)
    const merged =
      purpose === 'repair' ? node.rules.repaired(current, versions) : mergeSiblings(current, versions)
    if (siblingsText(merged) !== siblingsText(current)) persistVersions(node, key, merged)
    node.say?.(purpose === 'repair' ? 'storesRepair' : 'stores', {
      key,
      versions: merged,
      count: merged.length,
    })
  } else {
    const current = node.durable.hints.get(hintKey(hintFor, key))?.versions ?? []
    const merged = mergeSiblings(current, versions)
    if (siblingsText(merged) !== siblingsText(current)) persistHint(node, hintFor, key, merged)
    node.say?.('storesHint', { key, replica: hintFor })
  }
  const dots = versions.map(({ dot }) => dot)
  const stored = { type: 'Stored', id, key, dots, hintFor, purpose } as const
  if (node.rules.acknowledgesEarly) sendEarly(node, from, stored)
  else send(node, from, stored)
}

export function onStored(node: DynamoNode, from: NodeId, message: MessageOf<'Stored'>): void {
  if (message.purpose === 'handoff') return onHandedOff(node, from, message)
  const pending = node.works.get(message.id ?? '')
  if (pending?.phase.kind !== 'writing') return node.say?.('lateAnswer')
  recordResponse(pending, from)
  checkWriteQuorum(node, pending)
}

export function recordResponse({ slots }: PendingOperation, from: NodeId): void {
  for (const slot of slots)
    if (slot.answeredBy === null && (slot.primary === from || slot.substitute === from))
      slot.answeredBy = from
}

export function respondersOf({ slots }: PendingOperation): NodeId[] {
  return [...new Set(slots.flatMap(({ answeredBy }) => (answeredBy === null ? [] : [answeredBy])))]
}

export function countResponses({ slots }: PendingOperation): number {
  return slots.filter(({ answeredBy }) => answeredBy !== null).length
}

/** DYN-4: replies once W replicas are durable. That includes the coordinator's own, whose fsync the reply waits for. */
function checkWriteQuorum(node: DynamoNode, pending: PendingOperation): void {
  const { id, key, phase, slots } = pending
  assert(phase.kind === 'writing', `${id} does not write.`)
  const needed = node.rules.quorum(node.settings.writeQuorum)
  if (pending.isAnswered) node.say?.('extraAnswer', { nodes: respondersOf(pending) })
  else if (countResponses(pending) < needed)
    node.say?.('acksMissing', { nodes: respondersOf(pending), needed })
  else {
    node.say?.('writeComplete', { nodes: respondersOf(pending), needed })
    note(node, { kind: 'stored', id, key, dot: phase.version.dot, by: respondersOf(pending) })
    replyAndMark(node, pending, { kind: 'done', value: null })
  }
  if (countResponses(pending) === slots.length) endOperation(node, pending)
}

export function replyAndMark(node: DynamoNode, pending: PendingOperation, reply: Reply): void {
  pending.isAnswered = true
  replyToRequester(node, pending.asker, reply)
}

export function endOperation(node: DynamoNode, { id }: PendingOperation): void {
  node.works.delete(id)
  cancelTimer(node, `work ${id}`)
}

/** A reply is sent once all earlier writes are durable. */
export function replyToRequester(node: DynamoNode, { client, seq, via }: Requester, reply: Reply): void {
  if (via === null) sendReply(node, client, seq, reply)
  else send(node, via, { type: 'Answer', client, seq, reply })
}
