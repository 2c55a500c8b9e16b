import { required } from '../../base/assert.ts'
import type { DurableWrite, TableSpec } from '../../model/durable.ts'
import type { Effect } from '../../model/effect.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Operation, Reply } from '../../model/operation.ts'
import type { Sessions } from '../../model/algorithms/session.ts'
import type { Store } from '../../model/algorithms/store.ts'
import type { Config } from '../contract.ts'
import type { Say } from '../_parts/guide.ts'
import type {
  LogHistory,
  LogRecord,
  Position,
  PrimaryBackupMessage,
  PrimaryBackupNote,
  View,
} from './messages.ts'
import type { Rules } from './mutants.ts'
import type { BackupReason } from './reasons.ts'

/**
 * `records`: the log's tail, by index. `node`: the rows `view`, `life` (the incarnation number), `initialised` (the
 * view in which the server was last brought up to date), `established` (whether it may lead in `view`) and `checkpoint`
 * (a snapshot). The view service stores `view` and `acknowledged`.
 */
export const tables: TableSpec = { records: 'index', node: 'name' }

/** Each value of `life` has its own range of rounds, so that rounds are not reused after a restart (PB-15). */
export const roundsPerIncarnation = 2 ** 20

export const modes = ['asynchronous', 'semi-synchronous', 'synchronous'] as const

export type Mode = (typeof modes)[number]

/** The configuration as the protocol uses it. Times in whole microseconds. */
export interface Settings {
  readonly mode: Mode
  readonly isAutomatic: boolean
  /** The target number of backups in a view. */
  readonly backups: number
  /** The number of backups that must have a write before it is acknowledged, in semi-synchronous mode. */
  readonly acknowledgements: number
  readonly mayDegrade: boolean
  readonly degradeAfterUs: number
  readonly pingUs: number
  readonly checkUs: number
  readonly heartbeatUs: number
  /** The retransmission timeout for state transfers and records. */
  readonly retryUs: number
  /** The number of records between checkpoints. */
  readonly recordsKept: number
}

export function settingsOf(config: Config): Settings {
  const setting = (name: string): number => required(config[name], `Setting ${name} is missing.`) as number
  const microseconds = (name: string): number => Math.round(setting(name) * 1000)
  return {
    mode: config['mode'] as Mode,
    isAutomatic: config['failover'] === 'automatic',
    backups: setting('backups'),
    acknowledgements: setting('acknowledgements'),
    mayDegrade: config['degrade'] === true,
    degradeAfterUs: microseconds('degradeAfterMs'),
    pingUs: microseconds('pingMs'),
    checkUs: microseconds('checkMs'),
    heartbeatUs: microseconds('heartbeatMs'),
    retryUs: microseconds('retryMs'),
    recordsKept: setting('recordsKept'),
  }
}

/** The damage that a node found at its start. */
export interface Repair {
  readonly rows: number
  /** The writes that restore those damaged rows whose stored identifier is a complete copy. */
  readonly writes: readonly DurableWrite[]
  /** The remaining checkpoint and records cannot rebuild the store and sessions, which are therefore empty. */
  readonly lacksState: boolean
}

interface BaseNode {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  readonly settings: Settings
  readonly rules: Rules
  readonly say: Say<BackupReason> | undefined
  /** Null if no disk repair is in progress. */
  repair: Repair | null
  nowUs: number
  effects: Effect<PrimaryBackupMessage, PrimaryBackupNote>[]
}

/** The view service's record of a server. */
export interface ServerStatus {
  /** The number of checks since its last ping. At two, the server is considered dead. */
  missed: number
  heardUs: number
  view: number
  position: Position
  wantsPromotion: boolean
  /** The view in which it awaits a repair; null if its disk is undamaged. */
  damagedIn: number | null
}

export interface ViewService extends BaseNode {
  readonly role: 'view-service'
  /** The current view. It is persisted. */
  view: View | null
  /** Durable: whether the primary has acknowledged that view. */
  isAcknowledged: boolean
  /** The status of each server, in the order of their first ping. */
  readonly sightings: Map<NodeId, ServerStatus>
}

/** A log whose prefix may be compacted: `records[0]` has index `base + 1`. */
export interface Log {
  base: number
  records: LogRecord[]
  history: LogHistory
}

export interface DurableState {
  view: View | null
  /** The last view in which this server was brought up to date. */
  initialised: number
  /** Whether this server has collected the previous view's logs and may lead. */
  isEstablished: boolean
  /** The incarnation number: how often the server has started. */
  life: number
  readonly log: Log
  store: Store
  sessions: Sessions
  /** The index at which the checkpoint on the disk was taken. */
  checkpoint: number
}

/** A primary's replication progress for one backup. */
export interface Progress {
  /** `transfer`: the backup must receive the full state first. */
  stage: 'transfer' | 'stream'
  /** The index up to which the backup's log is durable. */
  match: number
  /** The time at which `match` last increased. */
  matchedUs: number
  /** The last gap, by the index before it, that was answered with a retransmission. */
  gapResent: number | null
  /** The index of the next record to send. */
  next: number
  /** The backup has responded in this view. */
  isConfirmed: boolean
  /** The highest round that the backup has confirmed. */
  round: number
  /** The time of the last message that expects a response, or of the last response that made progress. */
  sinceUs: number | null
}

/** A reply that waits for the backups. `round` is set only for a read. */
export interface PendingReply {
  readonly client: ClientId
  readonly seq: number
  readonly reply: Reply
  readonly index: number
  readonly round: number | null
  readonly sinceUs: number
}

export interface DeferredRequest {
  readonly client: ClientId
  readonly seq: number
  readonly operation: Operation
}

export type ServerRole = 'idle' | 'backup' | 'collecting' | 'primary'

export interface Server extends BaseNode {
  readonly role: 'server'
  readonly durable: DurableState
  readonly volatile: {
    /** The server's role: idle, backup, collecting logs, or primary. */
    standing: ServerRole
    /** After an operator's promote command, the node requests its promotion from the view service until this time. */
    wishUntilUs: number
    /** Periodic pings since the view service was last heard. */
    unansweredPings: number
    progress: Map<NodeId, Progress>
    /** The members of the previous view that have left it and answered Collect. */
    collected: Set<NodeId>
    /** Every record up to here may be acknowledged. */
    commit: number
    /**
     * The end of the log when this primary entered its view. Backups must reach this index before the view is
     * acknowledged.
     */
    floor: number
    round: number
    pending: PendingReply[]
    /** Requests that arrived before this primary was ready. */
    waiting: DeferredRequest[]
    isDegraded: boolean
    /** The start of the outage. It is cleared when the new primary acknowledges its first write. */
    outageSinceUs: number | null
    /** The recovery time of the last failover to this node. */
    rtoUs: number | null
    /** The records discarded since the restart, and how many of them may have been acknowledged. */
    discarded: number
    lost: number
    hasLostState: boolean
  }
}

export type PrimaryBackupState = ViewService | Server

export function lengthOf({ base, records }: Log): number {
  return base + records.length
}

/** The epoch that wrote that index; 0 for none. */
export function epochAt(history: LogHistory, index: number): number {
  let epoch = 0
  for (const [number, first] of history) if (first <= index) epoch = number
  return epoch
}

export function positionOf(log: Log): Position {
  const index = lengthOf(log)
  return { index, epoch: epochAt(log.history, index) }
}

export function isAhead(a: Position, b: Position): boolean {
  return a.epoch !== b.epoch ? a.epoch > b.epoch : a.index > b.index
}

/** The view of a server that has one. */
export function viewOf(node: Server): View {
  return required(node.durable.view, `${node.self} has no view.`)
}
