import { required } from '../../base/assert.ts'
import type { Json } from '../../base/json.ts'
import type { Authenticator } from '../../model/algorithms/authenticator.ts'
import type { DurableWrite, TableSpec } from '../../model/durable.ts'
import type { Effect } from '../../model/effect.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Sessions } from '../../model/algorithms/session.ts'
import type { Store } from '../../model/algorithms/store.ts'
import type { Config } from '../contract.ts'
import { note, send } from '../_parts/effects.ts'
import type { Say } from '../_parts/guide.ts'
import {
  signed,
  type Certificate,
  type Checkpoint,
  type ClientRequest,
  type Commit,
  type NewView,
  type PbftMessage,
  type PbftNote,
  type Prepare,
  type PrePrepare,
  type RejectionReason,
  type Unsigned,
  type ViewChange,
} from './messages.ts'
import type { Rules } from './mutants.ts'
import type { PbftReason } from './reasons.ts'

/**
 * `replica` has the rows `self` (`{view, active, newView}`) and `stable` (`{seq, digest, proof}`). `log` has one row
 * per sequence number above the stable checkpoint (`{accepted, prepared}`: Q and P). `snapshots` has one row per
 * checkpoint.
 */
export const tables: TableSpec = { replica: 'name', log: 'index', snapshots: 'index' }

/** The configuration as the protocol uses it. Times in whole microseconds. */
export interface Settings {
  /** The configured f; 0 means the maximum for the cluster size. */
  readonly tolerated: number
  /** The checkpoint interval, K in the paper. */
  readonly checkpointEvery: number
  /** The size of the watermark window, L in the paper. */
  readonly window: number
  readonly requestUs: number
  readonly viewChangeUs: number
  readonly statusUs: number
  readonly requests: 'signed' | 'vouched'
}

export function settingsOf(config: Config): Settings {
  const setting = (name: string): number => required(config[name], `Setting ${name} is missing.`) as number
  return {
    tolerated: setting('tolerated'),
    checkpointEvery: setting('checkpointEvery'),
    window: setting('window'),
    requestUs: Math.round(setting('requestMs') * 1000),
    viewChangeUs: Math.round(setting('viewChangeMs') * 1000),
    statusUs: Math.round(setting('statusMs') * 1000),
    requests: config['requests'] === 'vouched' ? 'vouched' : 'signed',
  }
}

/** f: the number of Byzantine replicas tolerated among n (PBFT-1). */
export function faultsOf(nodes: number, tolerated = 0): number {
  return tolerated > 0 ? tolerated : Math.floor((nodes - 1) / 3)
}

/** The quorum size: any two quorums share at least one correct replica (PBFT-1). */
export function quorumOf(nodes: number, faults: number): number {
  return Math.ceil((nodes + faults + 1) / 2)
}

/** One sequence number. `prepares` and `commits` hold the latest vote of each sender. */
export interface Entry {
  /** The accepted pre-prepare of the current view (the paper's Q). */
  accepted: PrePrepare | null
  /** The prepared certificate of the highest view (the paper's P). */
  prepared: Certificate | null
  readonly prepares: Prepare[]
  readonly commits: Commit[]
  committed: boolean
  /** The time of its last progress. A recent entry needs no retransmission. */
  sinceUs: number
}

export interface Snapshot {
  readonly digest: string
  readonly store: Json
  readonly sessions: Json
}

export interface StableCheckpoint {
  readonly seq: number
  readonly digest: string
  readonly proof: readonly Checkpoint[]
}

/** The in-memory copy of the durable state. Every change emits a persist effect in the same step. */
export interface Durable {
  view: number
  /** False from the view-change until the new-view. */
  active: boolean
  /** The message that began this view, for replicas that missed it. */
  newView: NewView | null
  /** The last stable checkpoint; its `seq` is h, the low watermark. */
  stable: StableCheckpoint
  /** The entries above the low watermark, by sequence number. */
  readonly log: Map<number, Entry>
  /** This replica's state at each checkpoint, from the stable one on. */
  readonly snapshots: Map<number, Snapshot>
}

/** A request that this node knows of and has not executed. */
export interface WaitingRequest {
  readonly request: ClientRequest
  readonly digest: string
}

/** The state that a crash erases. */
export interface Volatile {
  store: Store
  sessions: Sessions
  executed: number
  /** This replica's state has diverged. It executes nothing until a state transfer arrives. */
  isAstray: boolean
  /** By digest, the nodes that vouch for a client's request, including this one if the client sent it here. */
  readonly vouchers: Map<string, { readonly request: ClientRequest | null; readonly nodes: Set<NodeId> }>
  /**
   * Authentic requests that are not executed, oldest first. There is one per client, since a client has one request
   * outstanding.
   */
  readonly waiting: Map<ClientId, WaitingRequest>
  /** The request whose execution the running view-change timer waits for. */
  timed: ClientRequest | null
  /** Sequence number that the current view gives to a digest. */
  readonly ordered: Map<string, number>
  /** The last sequence number that the primary has assigned. */
  lastOrdered: number
  /** Pre-prepares whose request no node has vouched for yet. */
  readonly held: Map<number, PrePrepare>
  /** The checkpoint messages above the low watermark. */
  readonly checkpoints: Checkpoint[]
  /** The last view-change of every node. */
  readonly viewChanges: Map<NodeId, ViewChange>
  /** The views abandoned since the last execution. Timeouts grow with this count (PBFT-13). */
  failed: number
  /** The time of each replica's last message. */
  readonly heardUs: Map<NodeId, number>
  /** The view for which the new-view timer is running. */
  awaited: number
  /** The number of rejected messages. */
  refusals: number
  /** Null if no disk repair is in progress. */
  repair: Repair | null
}

/** Identifies a pre-prepare at a known sequence number. */
export type PrePrepareId = { readonly view: number; readonly digest: string }

/** The identifier of a damaged log row. */
export type EntryId = { readonly accepted: PrePrepareId | null; readonly prepared: PrePrepareId | null }

/** The damaged rows that are still to be repaired, by sequence number. */
export interface Repair {
  /** The number of damaged rows at startup. */
  readonly rows: number
  readonly log: Map<number, EntryId>
  readonly snapshots: Map<number, Pick<Snapshot, 'digest'>>
  hasAsked: boolean
}

export interface PbftState {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  readonly peers: readonly NodeId[]
  readonly faults: number
  readonly quorum: number
  readonly settings: Settings
  readonly rules: Rules
  readonly authenticator: Authenticator
  readonly durable: Durable
  readonly volatile: Volatile
  readonly say: Say<PbftReason> | undefined
}

/** The effects collected during one step. */
export interface PbftOutbox {
  readonly effects: Effect<PbftMessage, PbftNote>[]
}

const rejectionReasons = {
  signature: 'badSignature',
  sender: 'wrongSender',
  digest: 'wrongDigest',
  conflict: 'contradiction',
  proof: 'badProof',
  orders: 'wrongNewView',
  window: 'outsideWindow',
  view: 'nothingNew',
  unasked: 'unvouched',
} as const satisfies { readonly [reason in RejectionReason]: PbftReason }

export function rejectMessage(
  state: PbftState,
  outbox: PbftOutbox,
  message: PbftMessage,
  reason: RejectionReason,
): void {
  state.volatile.refusals++
  state.say?.(rejectionReasons[reason], {
    from: message.from,
    ...(reason === 'window' && { high: state.durable.stable.seq + state.settings.window }),
  })
  note(outbox, { kind: 'refused', from: message.from, type: message.type, reason })
}

/** Reports a message that belongs to a view in which this replica does not work. */
export function ignoreOtherView({ say, durable }: PbftState, { view }: { readonly view: number }): void {
  say?.('otherView', { view, own: durable.view, isActive: durable.active })
}

export function sendersOf(messages: readonly PbftMessage[]): NodeId[] {
  return messages.map(({ from }) => from)
}

export function primaryOf(state: Pick<PbftState, 'nodes'>, view: number): NodeId {
  return required(state.nodes[view % state.nodes.length], `View ${view} has a primary.`)
}

export function isPrimary(state: PbftState): boolean {
  return primaryOf(state, state.durable.view) === state.self
}

export function signOwn<M extends PbftMessage>(state: PbftState, message: Unsigned<M>): M {
  return signed<M>(state.self, state.authenticator, message)
}

export function multicast(state: PbftState, outbox: PbftOutbox, message: PbftMessage): void {
  for (const to of state.peers) send(outbox, to, message)
}

export function entryAt(state: PbftState, seq: number, nowUs: number): Entry {
  const { log } = state.durable
  return log.getOrInsertComputed(seq, () => ({
    accepted: null,
    prepared: null,
    prepares: [],
    commits: [],
    committed: false,
    sinceUs: nowUs,
  }))
}

/** The write that persists a sequence number's current log row. */
export function logWrite(state: PbftState, seq: number, entry: Entry): DurableWrite[] {
  const value = { accepted: entry.accepted, prepared: entry.prepared } as unknown as Json
  return state.rules.persistsLog ? [{ kind: 'put', table: 'log', key: seq, value }] : []
}

export function viewWrite({ durable: { view, active, newView } }: PbftState): DurableWrite {
  return {
    kind: 'put',
    table: 'replica',
    key: 'self',
    value: { view, active, newView } as unknown as Json,
  }
}

export function stableWrite({ durable }: PbftState): DurableWrite {
  return { kind: 'put', table: 'replica', key: 'stable', value: durable.stable as unknown as Json }
}

/** Whether a sequence number lies between the low and high watermarks. */
export function inWindow(state: PbftState, seq: number): boolean {
  const { stable } = state.durable
  return state.rules.inWindow(seq, stable.seq, state.settings.window)
}

/**
 * Returns a timeout that grows with each failed view after the first (PBFT-13). The increment is the initial timeout,
 * capped at the view-change timeout. The cap keeps a burst of view changes from multiplying a long request timeout.
 */
export function timeoutWithBackoff(state: PbftState, us: number): number {
  return us + Math.min(us, state.settings.viewChangeUs) * Math.max(0, state.volatile.failed - 1)
}
