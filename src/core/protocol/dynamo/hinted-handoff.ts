/** Sloppy quorums and hinted handoff: substitutes for nodes that do not respond (Dynamo, section 4.6). */
import type { NodeId } from '../../model/identity.ts'
import { dotText } from '../../model/algorithms/dotted-versions.ts'
import { note, send, setTimer } from '../_parts/effects.ts'
import { dropHint, hintKey } from './durability.ts'
import { markSuspected, assignSubstitutes } from './preference-list.ts'
import type { MessageOf } from './messages.ts'
import { replyToRequester, respondersOf, sendToSubstitute, endOperation } from './coordinator.ts'
import { readRepair } from './read.ts'
import type { DynamoNode, PendingOperation } from './state.ts'

/**
 * DYN-6: on the first timeout, the coordinator asks substitutes for the nodes that did not respond. On the second it
 * gives up.
 */
export function onOperationTimeout(node: DynamoNode, id: string): void {
  const pending = node.works.get(id)
  if (pending === undefined) return
  for (const { primary, answeredBy } of pending.slots) if (answeredBy === null) suspect(node, primary)
  if (!pending.isLate) {
    pending.isLate = true
    node.say?.('waitsAgain', { nodes: respondersOf(pending) })
    for (const slot of assignSubstitutes(node, pending.key, pending.slots))
      sendToSubstitute(node, pending, slot)
    return setTimer(node, `work ${id}`, node.settings.timeoutUs)
  }
  for (const { substitute: other, answeredBy } of pending.slots)
    if (answeredBy === null && other !== null) suspect(node, other)
  node.say?.('givesUp', { isAnswered: pending.isAnswered })
  if (!pending.isAnswered) {
    replyToRequester(node, pending.asker, { kind: 'unknown', reason: 'too few copies answered' })
    probeSkippedNodes(node, pending)
  }
  readRepair(node, pending)
  endOperation(node, pending)
}

/** Probes skipped nodes. Without anti-entropy, one that was silent once would never send again and be skipped forever. */
function probeSkippedNodes(node: DynamoNode, { id, key, slots }: PendingOperation): void {
  if (!node.settings.isSloppy || node.settings.antiEntropyUs > 0) return
  const asked = new Set(slots.flatMap((slot) => [slot.primary, slot.substitute]))
  for (const peer of node.suspects) if (!asked.has(peer)) send(node, peer, { type: 'Get', id, key })
}

/** The coordinator of a forwarded request did not respond in time. */
export function onForwardTimeout(node: DynamoNode, id: string): void {
  const to = node.forwarded.get(id)
  if (to === undefined) return
  node.forwarded.delete(id)
  node.say?.('forwardTimeout', { to })
  suspect(node, to)
  const missed = node.missedForwards.get(to) ?? 0
  node.missedForwards.delete(to)
  node.missedForwards.set(to, missed + 1)
  const slash = id.lastIndexOf('/')
  const requester = { client: id.slice(0, slash), seq: Number(id.slice(slash + 1)), via: null }
  replyToRequester(node, requester, { kind: 'unknown', reason: 'the coordinator did not answer' })
}

function suspect(node: DynamoNode, peer: NodeId): void {
  if (markSuspected(node, peer)) note(node, { kind: 'doubted', about: peer })
}

/** DYN-7: periodically sends all hints to their owners. */
export function onHandoffTimer(node: DynamoNode): void {
  node.say?.('handsOff', { count: node.durable.hints.size })
  for (const { owner, key, versions } of [...node.durable.hints.values()]) {
    send(node, owner, { type: 'Store', id: null, key, versions, hintFor: null, purpose: 'handoff' })
    if (!node.rules.keepsHints) dropHint(node, owner, key)
  }
  setTimer(node, 'handoff', node.settings.handoffUs)
}

/** DYN-7: the owner has the hint's versions. A hint that has grown since is kept. */
export function onHandedOff(node: DynamoNode, owner: NodeId, { key, dots }: MessageOf<'Stored'>): void {
  const hint = node.durable.hints.get(hintKey(owner, key))
  const acknowledged = new Set(dots.map(dotText))
  if (!hint?.versions.every(({ dot }) => acknowledged.has(dotText(dot)))) return node.say?.('lateAnswer')
  node.say?.('hintDelivered', { key, replica: owner })
  dropHint(node, owner, key)
  node.handedOff++
  note(node, { kind: 'handedOff', key, owner })
}
