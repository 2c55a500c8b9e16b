import type { Json } from '../../base/json.ts'
import type { Siblings, Version } from '../../model/algorithms/dotted-versions.ts'
import type { Row, TableSpec } from '../../model/durable.ts'
import type { Effect } from '../../model/effect.ts'
import { ringShares, type HashRing } from '../../model/algorithms/hash-ring.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Operation } from '../../model/operation.ts'
import type { VersionVector } from '../../model/algorithms/version-vector.ts'
import type { Config } from '../contract.ts'
import type { Say } from '../_parts/guide.ts'
import type { DynamoMessage, DynamoNote } from './messages.ts'
import type { Rules } from './mutants.ts'
import type { DynamoReason } from './reasons.ts'

/**
 * `versions`: key → siblings. `hints`: `owner/key` → siblings that wait for their owner. `clients`: the number of
 * the last write that this node coordinated for a client, so that a request that the network duplicates is applied
 * once.
 */
export const tables: TableSpec = { versions: 'name', hints: 'name', clients: 'name' }

export interface Settings {
  /** N, the number of replicas of each key. */
  readonly copies: number
  readonly readQuorum: number
  readonly writeQuorum: number
  readonly isSloppy: boolean
  readonly repairsOnRead: boolean
  /** The anti-entropy interval; 0 disables anti-entropy. */
  readonly antiEntropyUs: number
  readonly handoffUs: number
  readonly timeoutUs: number
}

export function settingsOf(config: Config): Settings {
  const us = (name: string): number => Math.round(Number(config[name]) * 1000)
  return {
    copies: Number(config['N']),
    readQuorum: Number(config['R']),
    writeQuorum: Number(config['W']),
    isSloppy: config['sloppy'] === true,
    repairsOnRead: config['readRepair'] === true,
    antiEntropyUs: config['antiEntropy'] === true ? us('antiEntropyMs') : 0,
    handoffUs: us('handoffMs'),
    timeoutUs: us('timeoutMs'),
  }
}

/** A forwarding node waits as long as a coordinator may take: a read phase and a write phase, each tried twice. */
export const phasesOfForward = 5

/** A request's origin: a client of this node, or a node that forwarded for one. */
export interface Requester {
  readonly client: ClientId
  readonly seq: number
  /** The forwarding node; null if the client contacted this node. */
  readonly via: NodeId | null
}

/** One position in the preference list during one operation. */
export interface Slot {
  readonly primary: NodeId
  substitute: NodeId | null
  /** The node that answered for this slot. */
  answeredBy: NodeId | null
}

/** An operation in progress at its coordinator. */
export interface PendingOperation {
  readonly id: string
  /** The client that waits for the reply. */
  readonly asker: Requester
  readonly key: string
  readonly operation: Operation
  readonly slots: readonly Slot[]
  readonly phase: Phase
  /** The client has its reply. Later responses are used for read repair. */
  isAnswered: boolean
  /** The operation has timed out once. */
  isLate: boolean
}

export type Phase =
  | { readonly kind: 'reading'; readonly answers: Map<NodeId, Siblings> }
  | { readonly kind: 'writing'; readonly version: Version; readonly siblings: Siblings }

export interface Write {
  readonly value: Json
  readonly context: VersionVector
}

export interface Hint {
  readonly owner: NodeId
  readonly key: string
  readonly versions: Siblings
}

/** The search for the versions of one key that damaged rows held. */
export interface RepairSearch {
  /** The owners of the damaged rows: this node for its own replica, other nodes for hints. */
  readonly owners: readonly NodeId[]
  /** The causal context of the lost versions. */
  readonly lacks: VersionVector
  /** The causal context of the peers' damaged rows. */
  othersLack: VersionVector
  found: Siblings
  round: number
  /** Distinguishes this round's responses from late ones, including those to earlier incarnations. */
  id: string
  /** The peers that have not answered yet. */
  silent: Set<NodeId>
}

export interface DynamoNode {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  readonly settings: Settings
  readonly rules: Rules
  readonly say: Say<DynamoReason> | undefined
  readonly ring: HashRing
  /** A cache of preference lists, valid because the ring does not change. */
  readonly lists: Map<string, readonly NodeId[]>
  /** This node's share of the ring, from 0 to 1. */
  readonly share: number
  /** The disk's contents, including pending writes. */
  readonly durable: {
    readonly versions: Map<string, Siblings>
    readonly hints: Map<string, Hint>
    readonly clients: Map<ClientId, number>
  }
  /** The rows that were damaged at the last start. */
  readonly damaged: readonly Row[]
  /** The repair searches in progress, by key. Nothing is stored under such a key until its search ends. */
  readonly searches: Map<string, RepairSearch>
  /** Nodes that did not answer in time and were not heard since. */
  readonly suspects: Set<NodeId>
  /** The number of forwards to each peer that timed out since it last answered a request, ordered by latest timeout. */
  readonly missedForwards: Map<NodeId, number>
  /** The operations that this node is coordinating. */
  readonly works: Map<string, PendingOperation>
  /** Forwarded requests, each with its coordinator. */
  readonly forwarded: Map<string, NodeId>
  /** The sequence number of each client's last write request at this node, to detect duplicates. */
  readonly asked: Map<ClientId, number>
  /** The number of anti-entropy rounds so far, which selects the next peer. */
  turn: number
  /** Keys in the order of their last change, the newest last. */
  recent: string[]
  /** The number of stale replicas that read repair has updated. */
  repairs: number
  /** The number of hints that were delivered to their owners. */
  handedOff: number
  lastExchange: { readonly peer: NodeId; readonly keys: number } | null
  /** The wall-clock time, used to timestamp versions. */
  nowUs: number
  effects: Effect<DynamoMessage, DynamoNote>[]
}

export const recentMax = 50

export function shareOf(ring: HashRing, node: NodeId): number {
  return ringShares(ring).get(node) ?? 0
}

export function versionsAt(node: DynamoNode, key: string): Siblings {
  return node.durable.versions.get(key) ?? []
}
