import { required } from '../../base/assert.ts'
import type { Json } from '../../base/json.ts'
import type { DurableWrite, TableSpec } from '../../model/durable.ts'
import type { Effect } from '../../model/effect.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Operation, Reply } from '../../model/operation.ts'
import type { Config } from '../contract.ts'
import type { Say } from '../_parts/guide.ts'
import { ownerIn, placementOf, type Method, type Placement } from './placement.ts'
import type {
  Bundle,
  Configuration,
  KeyRecord,
  MigrationReport,
  ShardingMessage,
  ShardingNote,
} from './messages.ts'
import type { Rules } from './mutants.ts'
import type { ShardingReason } from './reasons.ts'

/**
 * `configurations`: the controller's configurations, by number. `keys`: records by key. `outbox`: unacknowledged
 * bundles, by `number/to`. `node`: an owner's row `place` (its configuration and migration progress) and the
 * controller's row `measured`.
 */
export const tables: TableSpec = { configurations: 'index', keys: 'name', outbox: 'name', node: 'name' }

/** The configuration as the protocol uses it. */
export interface Settings {
  readonly method: Method
  /** The number of ring points per owner. */
  readonly virtualNodes: number
  /** The number of slots for the placement `range`. */
  readonly slots: number
  /** The number of initial owners; 0 means all nodes except the controller. */
  readonly initialOwners: number
  /** The interval at which a server polls the controller and resends unacknowledged bundles. */
  readonly retryUs: number
}

export function settingsOf(config: Config): Settings {
  const setting = (name: string): number => required(config[name], `Setting ${name} is missing.`) as number
  return {
    method: config['placement'] as Method,
    virtualNodes: setting('virtualNodes'),
    slots: setting('slots'),
    initialOwners: setting('initialOwners'),
    retryUs: Math.round(setting('retryMs') * 1000),
  }
}

interface BaseNode {
  readonly self: NodeId
  nodes: readonly NodeId[]
  readonly settings: Settings
  readonly rules: Rules
  readonly say: Say<ShardingReason> | undefined
  effects: Effect<ShardingMessage, ShardingNote>[]
}

/** The node that creates and stores all configurations. */
export interface Controller extends BaseNode {
  readonly role: 'controller'
  /** Durable. `configurations[i]` has number i + 1. */
  readonly configurations: Configuration[]
  placement: Placement | null
  /** Durable: the latest configuration whose migration total has been noted. */
  measured: number
  /** The owners' reports, by configuration number and node. */
  readonly reports: Map<number, Map<NodeId, MigrationReport>>
  /** The keys moved by the last change, for display. */
  last: { readonly moved: number; readonly keys: number } | null
}

export interface KeyRequest {
  readonly client: ClientId
  readonly seq: number
  readonly operation: Operation & { readonly key: string }
}

/** An owner's state that survives a crash. Memory runs ahead of the disk; effects preserve the order. */
export interface DurableState {
  current: Configuration | null
  previous: Configuration | null
  /** The nodes whose bundles for the current configuration have arrived. */
  received: readonly NodeId[]
  report: MigrationReport | null
  readonly records: Map<string, KeyRecord>
  readonly outbox: Map<string, Bundle>
}

export interface Server extends BaseNode {
  readonly role: 'server'
  readonly durable: DurableState
  /** The placements of the current configuration (`now`) and the previous one (`before`). */
  now: Placement | null
  before: Placement | null
  /** Requests for keys that are still migrating to this node. */
  waiting: readonly KeyRequest[]
  /** Bundles that arrived before their configuration, by `number/from`. Unconfirmed, so a crash may lose them. */
  readonly earlyBundles: Map<string, Bundle>
}

export type ShardingState = Controller | Server

/** The first node is the controller (SHARD-1). */
export function controllerOf(nodes: readonly NodeId[]): NodeId {
  return nodes[0]!
}

export function reply(
  node: ShardingState,
  { client, seq }: Omit<KeyRequest, 'operation'>,
  answer: Reply,
): void {
  const early = answer.kind === 'redirected' || answer.kind === 'rejected'
  node.effects.push({ kind: 'reply', client, seq, reply: answer, ...(early ? { early: true as const } : {}) })
}

export function put(table: string, key: string | number, value: unknown): DurableWrite {
  return { kind: 'put', table, key, value: value as Json }
}

/** The row that holds an owner's current configuration and migration progress. */
export function progressWrite({ current, previous, received, report }: DurableState): DurableWrite {
  return put('node', 'place', { current, previous, received, report })
}

export function placementFor(node: ShardingState, configuration: Configuration): Placement {
  return placementOf(configuration, node.settings, node.rules)
}

export function lookUp(node: ShardingState, placement: Placement, key: string): NodeId | null {
  return ownerIn(placement, key, node.rules)
}

export function numberOf({ durable }: Server): number {
  return durable.current?.number ?? 0
}
