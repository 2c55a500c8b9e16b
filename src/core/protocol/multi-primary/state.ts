import type { Json } from '../../base/json.ts'
import type { Dot } from '../../model/crdt/dot-store.ts'
import type { DurableWrite } from '../../model/durable.ts'
import type { Effect } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import type { WorkloadId } from '../../model/operation.ts'
import type { VersionVector } from '../../model/algorithms/version-vector.ts'
import type { Config } from '../contract.ts'
import type { KeyReplica, ReplicaData } from './merge.ts'
import type { Actor, MultiPrimaryMessage, MultiPrimaryNote, Update } from './messages.ts'
import type { Rules } from './mutants.ts'
import { lateMessageMs } from '../../model/clients/client-contract.ts'

export type Resolution = 'last-writer-wins' | 'version-vectors' | 'crdt'

export type Clock = 'physical' | 'lamport' | 'hybrid'

export const resolutions: readonly Resolution[] = ['last-writer-wins', 'version-vectors', 'crdt']

export const clocks: readonly Clock[] = ['physical', 'lamport', 'hybrid']

export const nodesMax = 7

export const tables = { self: 'name', vector: 'name', copies: 'name' } as const

/** A client's attempt timeout, and an allowance for disk and network latency. */
const clientTimeoutMs = 500

/** The quiet period after the last fault: the time in which every node gossips with every other node. */
export function restMs(config: Config): number {
  return clientTimeoutMs + lateMessageMs + (nodesMax - 1) * Number(config['gossipMs'])
}

export interface Settings {
  readonly resolution: Resolution
  readonly clock: Clock
  readonly gossipUs: number
}

export function settingsOf(config: Config): Settings {
  return {
    resolution: config['resolution'] as Resolution,
    clock: config['clock'] as Clock,
    gossipUs: Number(config['gossipMs']) * 1000,
  }
}

/** The state that survives a crash. Memory runs ahead of the disk; effects preserve the order. */
export interface DurableState {
  /** Empty until it is assigned at the first start with an empty disk. */
  actor: Actor
  /** The updates that this node has: for each actor, all up to that counter value. */
  delivered: VersionVector
  /** This node's replica of each key. */
  readonly copies: Map<string, KeyReplica>
  /** The number of local updates overwritten by others that had not seen them, or whose clock was ahead. */
  overwritten: number
}

/** One node. `effects` belong to the current step. */
export interface MultiPrimaryNode extends DurableState {
  readonly self: NodeId
  readonly peers: readonly NodeId[]
  readonly settings: Settings
  readonly kind: ReplicaData['kind']
  readonly rules: Rules
  /** The version vector that each peer last reported. */
  readonly known: Map<NodeId, VersionVector>
  /** Updates that arrived before their causal dependencies. */
  readonly waiting: Map<Dot, Update>
  /** The highest timestamp seen, for Lamport and hybrid clocks. */
  clock: { readonly time: number; readonly tick: number }
  /** The number of gossip rounds so far, which selects the next peer. */
  turn: number
  effects: Effect<MultiPrimaryMessage, MultiPrimaryNote>[]
}

/** The limit on updates that wait for their dependencies. Any beyond it arrive by gossip. */
export const waitingMax = 256

/** The writes that persist these keys' replicas and their version vectors, in one transaction. */
export function replicaWrites(node: MultiPrimaryNode, keys: readonly string[]): DurableWrite[] {
  const { actor, overwritten } = node
  return [
    { kind: 'put', table: 'self', key: 'self', value: { actor, overwritten } },
    { kind: 'put', table: 'vector', key: 'delivered', value: node.delivered },
    ...keys.map((key): DurableWrite => {
      return { kind: 'put', table: 'copies', key, value: node.copies.get(key)! as unknown as Json }
    }),
  ]
}

/**
 * The replicated data type for a workload. The resolution determines it; under `crdt` it is the type that fits the
 * workload (MMP-6).
 */
export function dataKind(resolution: Resolution, workload: WorkloadId): ReplicaData['kind'] {
  if (resolution === 'last-writer-wins') return 'register'
  if (resolution === 'version-vectors' || workload === 'siblings') return 'versions'
  if (workload === 'counter') return 'counter'
  return workload === 'or-set' ? 'set' : 'register'
}
