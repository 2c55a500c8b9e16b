import type { DiskImage } from '../../model/durable.ts'
import { row } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import {
  sumOf,
  countOf,
  descends,
  mergeVectors,
  type VersionVector,
} from '../../model/algorithms/version-vector.ts'
import type { NodeContext } from '../contract.ts'
import { note, persist, send, setTimer } from '../_parts/effects.ts'
import { becomePrimary, mergeReplicas, type KeyReplica } from './merge.ts'
import { peersOf } from './membership.ts'
import type { Actor, MultiPrimaryMessage } from './messages.ts'
import { rulesOf } from './mutants.ts'
import { applyWaiting, replicaOf, advanceClock, replaceReplica } from './replication.ts'
import { replicaWrites, settingsOf, dataKind, type MultiPrimaryNode } from './state.ts'

type MessageOf<T extends MultiPrimaryMessage['type']> = MultiPrimaryMessage & { readonly type: T }

/** Creates a node from its disk, which is empty at the first start and holds the durable state after a crash. */
export function create(
  { self, nodes, config, workload, mutant }: NodeContext,
  disk: DiskImage,
): MultiPrimaryNode {
  const settings = settingsOf(config)
  const selfRow = row(disk, 'self', 'self') as { actor: Actor; overwritten: number } | null
  const node: MultiPrimaryNode = {
    self,
    peers: peersOf(self, nodes),
    settings,
    kind: dataKind(settings.resolution, workload),
    rules: rulesOf(mutant),
    actor: selfRow?.actor ?? '',
    overwritten: selfRow?.overwritten ?? 0,
    delivered: (row(disk, 'vector', 'delivered') ?? {}) as VersionVector,
    copies: new Map(
      [...(disk.get('copies') ?? [])].map(([key, replica]) => [
        String(key),
        replica as unknown as KeyReplica,
      ]),
    ),
    known: new Map(),
    waiting: new Map(),
    clock: { time: 0, tick: 0 },
    turn: 0,
    effects: [],
  }
  for (const replica of node.copies.values()) advanceClock(node, replica)
  return node
}

/** The first input after each start. A node without an actor id has an empty disk, and must not reuse an old id (MMP-2). */
export function onStarted(node: MultiPrimaryNode, nowUs: number): void {
  const isNew = node.actor === ''
  if (isNew) {
    node.actor = node.rules.actorOf(node.self, nowUs)
    persist(node, replicaWrites(node, []))
  }
  becomePrimary(node)
  note(node, { kind: 'restored', actor: node.actor, keys: node.copies.size, isNew })
  setGossipTimer(node)
}

/**
 * Sends a digest to the next peer, round-robin, so every peer is reached within as many rounds as there are peers
 * (MMP-4).
 */
export function onGossipTimer(node: MultiPrimaryNode): void {
  const peer = node.peers[node.turn++ % Math.max(1, node.peers.length)]
  if (peer !== undefined && node.rules.gossips) sendDigest(node, peer, false)
  setGossipTimer(node)
}

/** A peer's digest: sends the updates that it lacks, and our own digest unless this one is a response. */
export function onDigest(
  node: MultiPrimaryNode,
  from: NodeId,
  { vector, isAnswer }: MessageOf<'Digest'>,
): void {
  node.known.set(from, vector)
  if (!descends(vector, node.delivered)) sendState(node, from, vector)
  if (!isAnswer) sendDigest(node, from, true)
}

/**
 * Merges another node's replicas. They are ignored if this node has fewer updates than the sender assumed, because its
 * disk is new.
 */
export function onState(
  node: MultiPrimaryNode,
  from: NodeId,
  { base, vector, copies }: MessageOf<'State'>,
): void {
  if (!descends(node.delivered, base) || descends(node.delivered, vector)) return
  const updates = sumOf(mergeVectors(node.delivered, vector)) - sumOf(node.delivered)
  node.delivered = mergeVectors(node.delivered, vector)
  for (const { key, copy: replica } of copies)
    replaceReplica(node, key, mergeReplicas(replicaOf(node, key), replica, node.rules))
  note(node, { kind: 'caught-up', from, updates })
  persist(
    node,
    replicaWrites(
      node,
      copies.map(({ key }) => key),
    ),
  )
  applyWaiting(node)
}

function sendState(node: MultiPrimaryNode, to: NodeId, base: VersionVector): void {
  const gossipsAll = node.rules.gossipScope === 'everything'
  const localVector = { [node.actor]: countOf(node.delivered, node.actor) }
  const vector = gossipsAll ? node.delivered : mergeVectors(base, localVector)
  if (descends(base, vector)) return
  const copies = [...node.copies].flatMap(([key, replica]) => {
    const isMissingAtPeer = gossipsAll
      ? !descends(base, replica.seen)
      : countOf(replica.seen, node.actor) > countOf(base, node.actor)
    return isMissingAtPeer ? [{ key, copy: replica }] : []
  })
  send(node, to, { type: 'State', base, vector, copies })
}

function sendDigest(node: MultiPrimaryNode, to: NodeId, isAnswer: boolean): void {
  send(node, to, { type: 'Digest', vector: node.delivered, isAnswer })
}

function setGossipTimer(node: MultiPrimaryNode): void {
  const { gossipUs } = node.settings
  setTimer(node, 'gossip', Math.round(gossipUs * 0.8), gossipUs)
}
