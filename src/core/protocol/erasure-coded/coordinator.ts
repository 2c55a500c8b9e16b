/** The phases of a client's operation. Any node coordinates: the writer and the reader of CAS. */
import type { Json } from '../../base/json.ts'
import { unreachable } from '../../base/unreachable.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Operation, Reply } from '../../model/operation.ts'
import { cancelTimer, note, persist, send, sendReply, setTimer } from '../_parts/effects.ts'
import { blockOf, compareTags, fragmentOf, highestTag, type Tag } from './fragments.ts'
import { isSuspected, peersOf, sendRequest, suspectsOf } from './peers.ts'
import { dataNodesWithout, readOutcome, recordResponse } from './read.ts'
import { indexOf, type ErasureNode, type PendingOperation, type Phase } from './state.ts'
import { adoptLabel, serve, type StorageRequest, type StorageResponse } from './storage.ts'

export function onRequested(node: ErasureNode, client: ClientId, seq: number, request: Operation): void {
  if (request.f !== 'read' && request.f !== 'write')
    return sendReply(node, client, seq, { kind: 'rejected', reason: `the store does not serve ${request.f}` })
  const id = `${client}/${seq}`
  const earlier = node.operations.get(id)
  if (earlier !== undefined && earlier.phase.kind !== 'answered') return
  if (request.f === 'write') {
    // EC-10: a duplicated request would write the value again, over later ones.
    if ((node.clients.get(client) ?? 0) >= seq) return
    node.clients.set(client, seq)
    persist(node, [{ kind: 'put', table: 'clients', key: client, value: seq }])
  }
  const isRead = request.f === 'read'
  const phase: Phase = isRead
    ? { kind: 'get', oldest: undefined }
    : { kind: 'query', value: request.value, highest: null }
  const operation = {
    id,
    client,
    seq,
    key: request.key,
    isRead,
    phase,
    heard: new Set<NodeId>(),
    responses: new Map(),
  }
  node.operations.set(id, operation)
  beginPhase(node, operation, phase)
  // The write need not wait for nodes that are known to be silent. Its queries show when they are back.
  if (!isRead && node.nodes.length - suspectsOf(node).length < node.settings.w)
    refuseWrite(node, operation, node.nodes.length - suspectsOf(node).length)
}

export function onResponse(node: ErasureNode, from: NodeId, response: StorageResponse): void {
  const operation = node.operations.get(response.id)
  if (operation === undefined) return
  const { phase, heard } = operation
  switch (response.type) {
    case 'Queried':
      if (phase.kind !== 'query' || !response.isMember) return
      phase.highest = highestTag([phase.highest, response.highest])
      if (heard.add(from).size >= node.rules.writeQuorum(node.settings)) beginPreWrite(node, operation, phase)
      return
    case 'PreWritten':
      if (phase.kind !== 'preWrite' || compareTags(response.tag, phase.tag) !== 0) return
      if (heard.add(from).size >= node.rules.writeQuorum(node.settings))
        beginPhase(node, operation, { kind: 'finalize', tag: phase.tag, quorum: heard.size, result: null })
      return
    case 'Finalized':
      if (phase.kind !== 'finalize' || compareTags(response.tag, phase.tag) !== 0) return
      if (heard.add(from).size < phase.quorum) return
      answer(node, operation, phase.tag, phase.result)
      return settle(node, operation.key, phase.tag)
    case 'Got':
      recordResponse(node, operation, from, response)
      return continueRead(node, operation)
    default:
      return unreachable(response)
  }
}

export function onRetryTimer(node: ErasureNode, id: string): void {
  const operation = node.operations.get(id)
  if (operation !== undefined) sendRequests(node, operation)
}

export function onTimeout(node: ErasureNode, id: string): void {
  const operation = node.operations.get(id)
  if (operation === undefined) return
  const { phase, heard, isRead } = operation
  if (phase.kind === 'answered') return endRead(node, operation, phase)
  // Another coordinator may reach more nodes.
  if (isRead)
    return end(node, operation, { kind: 'redirected', reason: 'too few fragments are reachable', to: null })
  if (phase.kind !== 'finalize') return refuseWrite(node, operation, heard.size)
  end(node, operation, { kind: 'unknown', reason: 'too few nodes finalized the write' })
}

/** EC-1: the new version follows every version at a write quorum. */
function beginPreWrite(
  node: ErasureNode,
  operation: PendingOperation,
  query: Phase & { kind: 'query' },
): void {
  const { client, seq, key } = operation
  const tag: Tag = [(query.highest?.[0] ?? 0) + 1, client, seq]
  const block = blockOf(query.value, node.settings)
  const fragments = node.nodes.map((_, index) => fragmentOf(key, tag, index, block, node.settings.k))
  beginPhase(node, operation, { kind: 'preWrite', tag, fragments })
}

function continueRead(node: ErasureNode, operation: PendingOperation): void {
  const { phase, responses } = operation
  if (
    phase.kind === 'answered' &&
    node.nodes.slice(0, node.settings.k).every((holder) => responses.has(holder) || isSuspected(node, holder))
  )
    return endRead(node, operation, phase)
  if (phase.kind !== 'get') return
  const outcome = readOutcome(node, operation, phase)
  if (outcome === null) return
  if (outcome.kind === 'unwritten') return end(node, operation, { kind: 'done', value: null })
  if (outcome.kind === 'lost') {
    note(node, { kind: 'unrecoverable', key: operation.key, found: outcome.found, needed: node.settings.k })
    return end(node, operation, { kind: 'rejected', reason: 'too few fragments are left' })
  }
  const { tag, value, isStable } = outcome
  if (isStable || !node.rules.writesBack) return answer(node, operation, tag, value)
  // EC-5: no later read may return an earlier version.
  beginPhase(node, operation, { kind: 'finalize', tag, quorum: node.settings.writeBackQuorum, result: value })
}

function beginPhase(node: ErasureNode, operation: PendingOperation, phase: Phase): void {
  operation.phase = phase
  operation.heard.clear()
  setTimer(node, `timeout ${operation.id}`, node.settings.timeoutUs)
  sendRequests(node, operation)
}

/** The coordinator counts its own response at once, because whatever it sends next waits for its disk. */
function sendRequests(node: ErasureNode, operation: PendingOperation): void {
  setTimer(node, `retry ${operation.id}`, node.settings.retryUs)
  for (const holder of [...peersOf(node), node.self]) {
    const request = requestTo(node, operation, holder)
    if (request === null) continue
    if (holder !== node.self) sendRequest(node, holder, request)
    else onResponse(node, holder, serve(node, request)!)
  }
}

function requestTo(node: ErasureNode, operation: PendingOperation, holder: NodeId): StorageRequest | null {
  const { id, key, phase, heard } = operation
  // A node may have responded to a read before the latest version reached it, so all are asked again.
  if (phase.kind === 'get') return { type: 'Get', id, key }
  if (phase.kind === 'answered' || heard.has(holder)) return null
  if (phase.kind === 'query') return { type: 'Query', id, key }
  if (phase.kind === 'finalize') return { type: 'Finalize', id, key, tag: phase.tag }
  return { type: 'PreWrite', id, key, fragment: phase.fragments[indexOf(node, holder)]! }
}

function answer(node: ErasureNode, operation: PendingOperation, tag: Tag, value: Json): void {
  note(node, { kind: 'answered', key: operation.key, tag })
  if (!operation.isRead) return end(node, operation, { kind: 'done', value })
  sendReply(node, operation.client, operation.seq, { kind: 'done', value })
  cancelTimer(node, `retry ${operation.id}`)
  operation.phase = { kind: 'answered', tag, atUs: node.nowUs }
  continueRead(node, operation)
}

function settle(node: ErasureNode, key: string, tag: Tag): void {
  for (const peer of peersOf(node)) send(node, peer, { type: 'Settle', key, tag })
  adoptLabel(node, key, { finalized: tag, isSettled: true })
}

function endRead(
  node: ErasureNode,
  operation: PendingOperation,
  { tag, atUs }: Phase & { kind: 'answered' },
): void {
  const without = dataNodesWithout(node, operation, tag)
  if (without.length > 0)
    note(node, {
      kind: 'degraded',
      key: operation.key,
      without: without.join(', '),
      agoUs: node.nowUs - atUs,
    })
  end(node, operation, null)
}

/**
 * EC-3: only its coordinator can finalize a version first, so the write has definitely failed. A coordinator that
 * cannot even reach a read quorum stays silent, so that the client times out and moves to another node.
 */
function refuseWrite(node: ErasureNode, operation: PendingOperation, reachable: number): void {
  const isIsolated = reachable < node.settings.k
  end(node, operation, isIsolated ? null : { kind: 'rejected', reason: 'too few nodes can store a fragment' })
}

function end(node: ErasureNode, { id, client, seq }: PendingOperation, reply: Reply | null): void {
  node.operations.delete(id)
  cancelTimer(node, `retry ${id}`)
  cancelTimer(node, `timeout ${id}`)
  if (reply !== null) sendReply(node, client, seq, reply)
}
