/** The node state that both protocols share. Each adds the state of its own phases. */
import { assert, required } from '../../../base/assert.ts'
import type { Json } from '../../../base/json.ts'
import type { QueuedRequest } from '../../../model/algorithms/admission-queue.ts'
import type { Write } from '../../../model/clients/bank.ts'
import type { DurableWrite } from '../../../model/durable.ts'
import type { Effect, Note } from '../../../model/effect.ts'
import type { ClientId, NodeId } from '../../../model/identity.ts'
import type { Locks } from '../../../model/algorithms/lock-table.ts'
import type { Message } from '../../../model/message.ts'
import type { Operation, Reply } from '../../../model/operation.ts'
import type { Txid } from '../../../model/algorithms/transaction-id.ts'
import type { Config } from '../../contract.ts'
import { send, sendEarly, sendReply, sendReplyEarly } from '../effects.ts'
import type { Say } from '../guide.ts'
import type { CommitmentMessage, CommitmentNote, Decision, MessageOf, Vote, VoteRequest } from './messages.ts'
import type { VotingRules } from './mutants.ts'
import type { CommitReason } from './reasons.ts'
import type { RequestCells } from '../../../model/display/node-view.ts'

/** The configuration as both protocols use it. Times in whole microseconds. */
export interface VotingSettings {
  readonly voteTimeoutUs: number
  readonly lockTimeoutUs: number
  /** The limit on concurrent transactions at the coordinator. Others are queued. */
  readonly inFlightMax: number
  /** The number of attempts for a transaction with lock conflicts before its client gets a failure. */
  readonly attempts: number
  /** The participants of a transfer: those whose accounts it touches, or all of them, each with its log records. */
  readonly enlist: 'touched' | 'all'
  /** The probability, in percent, that a participant votes no on a transfer that it could commit. */
  readonly voteNoPercent: number
}

export function votingSettings(config: Config): VotingSettings {
  return {
    voteTimeoutUs: microseconds(config, 'voteTimeoutMs'),
    lockTimeoutUs: microseconds(config, 'lockTimeoutMs'),
    inFlightMax: numberOf(config, 'inFlightMax'),
    attempts: numberOf(config, 'attempts'),
    enlist: config['enlist'] === 'all' ? 'all' : 'touched',
    voteNoPercent: numberOf(config, 'voteNoPercent'),
  }
}

export function microseconds(config: Config, name: string): number {
  return Math.round(numberOf(config, name) * 1000)
}

function numberOf(config: Config, name: string): number {
  return required(config[name], `Setting ${name} is missing.`) as number
}

/** The naming differences between the two protocols. */
export interface Dialect {
  /** The prefix of the protocol's keys in the text catalogue. */
  readonly protocol: string
  /** Extra fields in the note of a decision that follows from the votes. */
  readonly byVotes: { readonly [member: string]: Json }
}

export interface AnyNode<M extends Message = CommitmentMessage, N extends Note = CommitmentNote> {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  /** The number of accounts in the bank. */
  readonly accounts: number
  readonly dialect: Dialect
  readonly settings: VotingSettings
  readonly rules: VotingRules
  readonly say: Say<CommitReason> | undefined
  /** The node's clock at its last input. */
  nowUs: number
  /**
   * Whether the new incarnation number (row `life`) is durable. Until then, no message is sent ahead of pending writes.
   */
  startIsSafe: boolean
  /** Log writes that nothing waits for (END and ABORT records). They are written with the next forced record. */
  unwritten: DurableWrite[]
  /** The last transactions that ended here, oldest first, for display. */
  readonly recent: RecentTransaction[]
  /** The effects of the current step. */
  effects: { readonly push: (effect: Effect<M, N>) => unknown }
}

export interface RecentTransaction extends RequestCells {
  readonly txid: Txid
  readonly decision: Decision
}

export const recentMax = 50

/** A client's request and its attempt number. */
export interface ClientRequest extends QueuedRequest {
  readonly operation: Operation
  readonly attempt: number
}

/** A transaction's record in the coordinator's log. */
export type CommitRecord = {
  readonly participants: readonly NodeId[]
  readonly client: ClientId
  readonly seq: number
  readonly text: string
}

export interface Transaction extends CommitRecord {
  readonly txid: Txid
  /**
   * The client's request. Null if the transaction was recovered from the log, because the request went to an earlier
   * incarnation.
   */
  readonly order: ClientRequest | null
  /**
   * The phase is `committing` while the COMMIT record is being written, and `committed` until all participants have
   * acknowledged. Three-phase commit has two more phases. `pre-committing` lasts until the PRECOMMIT record is durable
   * and acknowledged. `recovering` means that the PRECOMMIT record was found after a crash.
   */
  phase: 'reading' | 'voting' | 'pre-committing' | 'recovering' | 'committing' | 'committed'
  readonly votes: Map<NodeId, Vote>
  readonly acks: Set<NodeId>
  /** An acknowledgement timed out and was requested again. */
  isLate: boolean
  /** The balances read so far, for a read-only transaction. */
  readonly balances: Map<string, number>
  readonly readers: Set<NodeId>
}

export interface AnyCoordinator<
  T extends Transaction = Transaction,
  M extends Message = CommitmentMessage,
  N extends Note = CommitmentNote,
> extends AnyNode<M, N> {
  readonly role: 'coordinator'
  readonly durable: { readonly epoch: number; readonly commits: Map<Txid, CommitRecord> }
  readonly volatile: {
    /** The sequence number of the last transaction in this epoch. */
    number: number
    /** The transactions that have not ended, oldest first. */
    readonly transactions: Map<Txid, T>
    /** Each participant's last known incarnation. */
    readonly lives: Map<NodeId, number>
    /** The transactions that have begun and are not decided yet. */
    readonly underWay: Set<Txid>
    /** The client requests that are waiting to begin, with retries first. */
    readonly orders: ClientRequest[]
  }
}

export interface PreparedRecord {
  readonly coordinator: NodeId
  readonly participants: readonly NodeId[]
  readonly writes: readonly Write[]
}

/** A read or vote request that holds or awaits its locks. */
export interface LockedWork {
  readonly from: NodeId
  readonly message: MessageOf<'Read'> | VoteRequest
}

/** The uncertainty of a participant that voted yes and has not heard the decision. */
export interface Uncertainty {
  readonly sinceUs: number
  /** The vote was cast before the last restart. */
  readonly restored: boolean
  /** A `blocked` note has been emitted. */
  isNoted: boolean
}

export interface AnyParticipant<
  D extends Uncertainty = Uncertainty,
  M extends Message = CommitmentMessage,
  N extends Note = CommitmentNote,
> extends AnyNode<M, N> {
  readonly role: 'participant'
  readonly durable: {
    /** The incarnation number: how often the node has started. */
    readonly life: number
    floor: Txid
    readonly balances: Map<string, number>
    readonly prepared: Map<Txid, PreparedRecord>
    /** The records of committed transactions that another node may still ask about. */
    readonly commits: Map<Txid, Json>
  }
  readonly volatile: {
    /** The highest floor received from the coordinator. It is persisted with the next forced record. */
    floor: Txid
    readonly locks: Locks
    readonly waiting: Map<Txid, LockedWork>
    /** Work whose locks have just been granted. */
    readonly granted: LockedWork[]
    /** Read-only transactions that hold shared locks. */
    readonly reading: Map<Txid, MessageOf<'Values'>>
    /** The transactions in `durable.prepared` whose record is durable, so this node has voted yes. */
    readonly voted: Set<Txid>
    /** Transactions above the floor that have ended here. Late messages for them are ignored. */
    readonly closed: Map<Txid, 'aborted' | 'read'>
    /** The uncertainty of each transaction whose decision this participant awaits. */
    readonly doubts: Map<Txid, D>
  }
}

export function addRecent({ recent }: AnyNode, transaction: RecentTransaction): void {
  recent.push(transaction)
  if (recent.length > recentMax) recent.shift()
}

/**
 * Sends a message that depends on no pending write. The message waits only until the node's incarnation number is
 * durable.
 */
export function sendNow<M extends Message>(node: AnyNode<M>, to: NodeId, message: NoInfer<M>): void {
  if (node.startIsSafe) sendEarly<M>(node, to, message)
  else send<M>(node, to, message)
}

export function reply(node: AnyNode, { client, seq }: ClientRequest, answer: Reply): void {
  if (node.startIsSafe) sendReplyEarly(node, client, seq, answer)
  else sendReply(node, client, seq, answer)
}

/** Splits a timer's name into its kind and its transaction. */
export function timerOf(name: string): [timer: string, txid: Txid] {
  const space = name.indexOf(' ')
  assert(space > 0, `The timer ${name} names no transaction.`)
  return [name.slice(0, space), name.slice(space + 1)]
}
