/** Quorum reads from R replicas, and read repair (Dynamo, sections 4.5 and 5). */
import { assert } from '../../base/assert.ts'
import {
  contextOf,
  hasLoss,
  lastWriter,
  mergeSiblings,
  siblingsText,
  withValues,
  type Siblings,
} from '../../model/algorithms/dotted-versions.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Reply } from '../../model/operation.ts'
import { note, send } from '../_parts/effects.ts'
import { persistVersions } from './durability.ts'
import { isReplicaOf, slotsOf } from './preference-list.ts'
import type { MessageOf } from './messages.ts'
import {
  respondersOf,
  recordResponse,
  replyAndMark,
  beginOperation,
  beginWrite,
  countResponses,
  endOperation,
  requestId,
} from './coordinator.ts'
import { versionsAt, type Requester, type DynamoNode, type PendingOperation } from './state.ts'

/** Begins a read. A `write` also begins with one, to obtain its causal context (DYN-11). */
export function beginRead(
  node: DynamoNode,
  requester: Requester,
  operation: PendingOperation['operation'] & { f: 'read' | 'write' | 'read-siblings' },
): void {
  const { key } = operation
  const pending: PendingOperation = {
    id: requestId(requester.client, requester.seq),
    asker: requester,
    key,
    operation,
    slots: slotsOf(node, key),
    phase: { kind: 'reading', answers: new Map([[node.self, localVersions(node, key)]]) },
    isAnswered: false,
    isLate: false,
  }
  node.say?.('readBegins', {
    key,
    replicas: pending.slots.map(({ primary }) => primary),
    isWrite: operation.f === 'write',
  })
  beginOperation(node, pending)
  checkReadQuorum(node, pending)
}

/** This node's versions of a key: its own replica, and the hints that it keeps for others (DYN-6). */
function localVersions(node: DynamoNode, key: string): Siblings {
  const hints = [...node.durable.hints.values()].filter((hint) => hint.key === key)
  return hints.reduce((siblings, { versions }) => mergeSiblings(siblings, versions), versionsAt(node, key))
}

export function onGet(node: DynamoNode, from: NodeId, { id, key }: MessageOf<'Get'>): void {
  const got = { type: 'Got', id, key, versions: localVersions(node, key) } as const
  node.say?.('tellsVersions', { key, versions: got.versions })
  const lacks = node.searches.get(key)?.lacks
  send(node, from, lacks === undefined ? got : { ...got, lacks })
}

/** DYN-13: a damaged replica's response does not count toward the read quorum. */
export function onGot(node: DynamoNode, from: NodeId, { id, versions, lacks }: MessageOf<'Got'>): void {
  const pending = node.works.get(id)
  if (pending?.phase.kind !== 'reading' || lacks !== undefined) return node.say?.('lateAnswer')
  pending.phase.answers.set(from, versions)
  recordResponse(pending, from)
  checkReadQuorum(node, pending)
}

/** DYN-5: once R replicas have responded, merges their versions. */
function checkReadQuorum(node: DynamoNode, pending: PendingOperation): void {
  const { id, key, phase, operation, slots } = pending
  assert(phase.kind === 'reading', `${id} does not read.`)
  const needed = node.rules.quorum(node.settings.readQuorum)
  if (pending.isAnswered) node.say?.('extraAnswer', { nodes: respondersOf(pending) })
  else if (countResponses(pending) < needed)
    node.say?.('answersMissing', { nodes: respondersOf(pending), needed })
  else {
    const versions = [...phase.answers.values()].reduce<Siblings>(mergeSiblings, [])
    note(node, { kind: 'read', id, key, by: respondersOf(pending), versions })
    node.say?.(operation.f === 'write' ? 'contextRead' : 'readComplete', {
      key,
      nodes: respondersOf(pending),
      needed,
      versions,
      count: versions.length,
    })
    if (operation.f === 'write') {
      pending.isAnswered = true
      beginWrite(node, pending.asker, operation, { value: operation.value, context: contextOf(versions) })
    } else replyAndMark(node, pending, replyFor(operation.f, versions))
  }
  if (countResponses(pending) < slots.length) return
  readRepair(node, pending)
  endOperation(node, pending)
}

/** DYN-11: a single value, or all siblings with their context for a client that merges. DYN-15: neither, after a loss. */
function replyFor(f: string, versions: Siblings): Reply {
  if (hasLoss(versions)) return { kind: 'rejected', reason: 'a version was lost with its disks' }
  const live = withValues(versions)
  if (f === 'read') return { kind: 'done', value: lastWriter(live)?.value ?? null }
  return { kind: 'done', value: { values: live.map(({ value }) => value), context: contextOf(versions) } }
}

/** DYN-8: sends each replica the versions that its response lacked. */
export function readRepair(node: DynamoNode, { key, phase }: PendingOperation): void {
  if (phase.kind !== 'reading' || !node.settings.repairsOnRead) return
  const merged = node.rules.repairWith([...phase.answers.values()])
  const stale = [...phase.answers].filter(
    ([peer, versions]) => isReplicaOf(node, key, peer) && siblingsText(versions) !== siblingsText(merged),
  )
  for (const [peer] of stale) {
    if (peer !== node.self)
      send(node, peer, { type: 'Store', id: null, key, versions: merged, hintFor: null, purpose: 'repair' })
  }
  const current = versionsAt(node, key)
  const repaired = node.rules.repaired(current, merged)
  if (isReplicaOf(node, key) && siblingsText(repaired) !== siblingsText(current))
    persistVersions(node, key, repaired)
  if (stale.length === 0) return
  node.repairs += stale.length
  node.say?.('repairs', { key, nodes: stale.map(([peer]) => peer) })
  note(node, { kind: 'repaired', key, nodes: stale.map(([peer]) => peer) })
}
