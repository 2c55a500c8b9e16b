import { required } from '../../base/assert.ts'
import type { Json } from '../../base/json.ts'
import type { Ballot } from '../../model/algorithms/ballot.ts'
import type { TableSpec } from '../../model/durable.ts'
import type { Effect } from '../../model/effect.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Operation } from '../../model/operation.ts'
import type { Sessions } from '../../model/algorithms/session.ts'
import type { Store } from '../../model/algorithms/store.ts'
import type { Config } from '../contract.ts'
import type { MessageOf, PaxosMessage, PaxosNote, Vote, VoteId } from './messages.ts'
import type { Rules } from './mutants.ts'

/**
 * `acceptor` has one row, `self`; `slots` has one row per slot, `{ballot, command}`; `snapshot` has one row, `latest`.
 */
export const tables: TableSpec = { acceptor: 'name', slots: 'index', snapshot: 'name' }

/** The configuration as the protocol uses it. Times in whole microseconds. */
export interface Settings {
  readonly heartbeatUs: number
  /** The minimum suspicion timeout. Each is drawn between this and twice as much. */
  readonly suspectUs: number
  readonly backOff: boolean
  readonly reads: 'index' | 'log'
  readonly acceptsInFlight: number
  readonly snapshotEvery: number
  readonly slotsKept: number
  /** Set if each message of a proposer resets the suspicion timer. Otherwise the timer checks for one when it fires. */
  readonly resetsTimer?: true
}

export function settingsOf(config: Config): Settings {
  const setting = (name: string): number => required(config[name], `Setting ${name} is missing.`) as number
  return {
    heartbeatUs: Math.round(setting('heartbeatMs') * 1000),
    suspectUs: Math.round(setting('suspectMs') * 1000),
    backOff: config['backOff'] === true,
    reads: config['reads'] === 'log' ? 'log' : 'index',
    acceptsInFlight: setting('acceptsInFlight'),
    snapshotEvery: setting('snapshotEvery'),
    slotsKept: setting('slotsKept'),
    ...(config['suspectTimer'] === 'reset' && { resetsTimer: true }),
  }
}

export interface Snapshot {
  readonly slot: number
  readonly store: Json
  readonly sessions: Json
}

/** The in-memory copy of the durable state. Every change emits a persist effect in the same step. */
export interface Durable {
  promised: Ballot | null
  /** The highest round of this node's own ballots. Invariant: no Prepare is sent before its round is durable. */
  maxRound: number
  /** The stored votes for slots above `clearedUpTo`. */
  readonly slots: Map<number, Vote>
  /** Invariant: `snapshot.slot >= clearedUpTo`. */
  snapshot: Snapshot | null
  clearedUpTo: number
}

/** The state that a crash erases. */
export interface Volatile {
  role: Role
  /** The distinguished proposer, as far as this node knows. */
  leader: NodeId | null
  /** The time at which this node last heard from a live proposer. */
  heardUs: number
  /** The number of failed campaigns since this node last followed a leader or led. */
  attempts: number
  /** The grants of the pre-vote in progress, or null if there is no pre-vote. */
  preVotes: Tally | null
  /** The highest round seen in a Nack. The next campaign uses a higher one. */
  seenRound: number
  /** The last executed slot. All slots up to it are chosen and executed. */
  executed: number
  /** Chosen slots above `executed`. */
  readonly chosen: Set<number>
  store: Store
  sessions: Sessions
  /** The command of each client that this node has proposed and not yet answered. */
  waiting: Map<ClientId, number>
  /** The slot up to which all nodes have executed, as far as this node knows. */
  executedByAll: number
  /** The last request for chosen values. */
  asked: { readonly peer: NodeId; readonly atUs: number } | null
  /** Null if no disk repair is in progress. */
  repair: Repair | null
}

/** The data that a damaged disk has lost. */
export interface Repair {
  /** The number of damaged rows at startup. */
  readonly rows: number
  /** The votes still to be restored, in ascending slot order. */
  readonly votes: Map<number, VoteId>
  /** The last slot covered by the latest snapshot on disk, whether or not it is damaged. */
  readonly snapshotSlot: number
}

export type Role = { readonly kind: 'follower' } | Candidacy | Leadership

/** Phase 1 in progress. */
export interface Candidacy {
  readonly kind: 'candidate'
  readonly ballot: Ballot
  readonly fromSlot: number
  readonly promises: { readonly from: NodeId; readonly promise: MessageOf<'Promise'> }[]
  readonly answers: Tally
}

/** The responses counted so far: a bit for each acceptor, and their number. */
export interface Tally {
  voters: number
  count: number
}

export interface Leadership {
  readonly kind: 'leader'
  readonly ballot: Ballot
  /** The first slot that phase 1 covered. This ballot may propose for every slot from here on. */
  readonly firstSlot: number
  /** Last slot that was taken over from earlier ballots: reads wait until it is executed. */
  readonly takenOverUpTo: number
  nextSlot: number
  /** Votes for slots that are not yet chosen. */
  readonly votes: Map<number, Tally>
  readonly peers: Map<NodeId, Peer>
  /** The latest heartbeat round that was started, and the latest that a quorum confirmed. */
  round: number
  confirmedRound: number
  reads: WaitingRead[]
  /** Heartbeat ticks since a quorum last answered. */
  ticksAlone: number
  /** The executed slot at the last tick. No progress means that a message was lost. */
  executedAtTick: number
}

/** A leader's replication progress for one acceptor. */
export interface Peer {
  /** The acceptor's bit in a tally. */
  readonly bit: number
  /** The next slot to send to the acceptor. */
  next: number
  /** The last slot of each unanswered Accept, in ascending order. There are at most `acceptsInFlight` entries. */
  unanswered: number[]
  lastAcceptUs: number
  /** The highest heartbeat round that the acceptor has answered. */
  round: number
  executed: number
  /** The number of heartbeat ticks since the acceptor last answered a heartbeat. */
  ticksSilent: number
  /** The last snapshot sent to the acceptor, and the heartbeat round at that time. */
  snapshotSent: { readonly slot: number; readonly round: number } | null
}

export interface WaitingRead {
  readonly client: ClientId
  readonly seq: number
  readonly operation: Operation
  /** The heartbeat round that a quorum must confirm. It begins after the read arrived. */
  readonly round: number
  /** The slot that must be executed before the read is served. */
  readonly index: number
}

export interface PaxosState {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  readonly peers: readonly NodeId[]
  readonly quorum: number
  readonly settings: Settings
  readonly rules: Rules
  readonly durable: Durable
  readonly volatile: Volatile
}

/** The effects collected during one step. */
export interface PaxosOutbox {
  readonly effects: Effect<PaxosMessage, PaxosNote>[]
}

export function bitOf(state: PaxosState, node: NodeId): number {
  return 1 << state.nodes.indexOf(node)
}

/** True when no quorum has answered this proposer for a suspicion timeout, so it cannot serve clients. */
export function isIsolated(state: PaxosState, leadership: Leadership): boolean {
  return state.quorum > 1 && leadership.ticksAlone >= suspicionTicks(state.settings)
}

/** The suspicion timeout in heartbeat ticks; at least two, because one tick passes between any two rounds. */
export function suspicionTicks({ heartbeatUs, suspectUs }: Settings): number {
  return Math.max(2, Math.ceil(suspectUs / heartbeatUs))
}

/** Counts a response, at most once per acceptor. Returns whether it was counted. */
export function countResponse(state: PaxosState, tally: Tally, bit: number): boolean {
  if (!state.rules.isNewAnswer(tally.voters, bit)) return false
  tally.voters |= bit
  tally.count++
  return true
}

/** The current contents of the acceptor table's row. */
export function acceptorRow(state: PaxosState): Json {
  const { promised, maxRound } = state.durable
  const persisted = state.rules.promiseToPersist(promised)
  return {
    promised: persisted === null ? null : { ...persisted },
    maxRound: state.rules.roundToPersist(maxRound),
  }
}
