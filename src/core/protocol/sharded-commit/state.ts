import { required } from '../../base/assert.ts'
import type { Json } from '../../base/json.ts'
import type { QueuedRequest } from '../../model/algorithms/admission-queue.ts'
import type { Change, Write } from '../../model/clients/bank.ts'
import type { Effect } from '../../model/effect.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Operation, Reply } from '../../model/operation.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import type { Config } from '../contract.ts'
import { Nested, type Group, type GroupReply, type Member } from '../_parts/nested.ts'
import { raft, type RaftNode } from '../raft/machine.ts'
import { sendReplyEarly } from '../_parts/effects.ts'
import type {
  AbortReason,
  Balances,
  Decision,
  AppliedNote,
  Prepare,
  ShardedMessage,
  ShardedNote,
} from './messages.ts'
import type { Rules } from './mutants.ts'

/** The adapter for the embedded Raft. */
export const nested = new Nested('Raft', raft)

/** The configuration as the protocol uses it. Times in whole microseconds. */
export interface Settings {
  readonly voteTimeoutUs: number
  /** The interval at which a leader resends unanswered requests, to the group's next member. */
  readonly retryUs: number
  /** The time that a shard stays in doubt before it asks the coordinator's group. */
  readonly inquiryTimeoutUs: number
  /** The number of attempts for a transaction with lock conflicts before its client gets a failure. */
  readonly attempts: number
}

export function settingsOf(config: Config): Settings {
  const setting = (name: string): number => required(config[name], `Setting ${name} is missing.`) as number
  const microseconds = (name: string): number => Math.round(setting(name) * 1000)
  return {
    voteTimeoutUs: microseconds('voteTimeoutMs'),
    retryUs: microseconds('retryMs'),
    inquiryTimeoutUs: microseconds('inquiryTimeoutMs'),
    attempts: setting('attempts'),
  }
}

// The commands in the groups' logs.

/** The commands of a shard's log. */
export type ShardCommand =
  | (Omit<Prepare, 'type'> & { readonly kind: 'prepare' })
  | { readonly kind: 'finish'; readonly txid: Txid; readonly decision: Decision }

export type ShardResult =
  | {
      readonly kind: 'prepared'
      readonly txid: Txid
      readonly vote: 'yes' | 'no'
      readonly reason: AbortReason | null
      readonly balances: Balances | null
    }
  /** `decision` is the shard's outcome, now or earlier; null if it does not know the transaction. */
  | { readonly kind: 'finished'; readonly txid: Txid; readonly decision: Decision | null }

/** The commands of the coordinator's log. A commit names its participants; an abort only records the client's reply. */
export type CoordinatorCommand =
  | {
      readonly kind: 'decide'
      readonly txid: Txid
      readonly decision: Decision
      readonly participants: readonly string[]
      readonly client: ClientId
      readonly seq: number
      readonly reply: Reply
    }
  | { readonly kind: 'end'; readonly txid: Txid }

export type CoordinatorResult =
  | { readonly kind: 'decided'; readonly txid: Txid; readonly decision: Decision }
  | { readonly kind: 'ended'; readonly txid: Txid }

export type Command = ShardCommand | CoordinatorCommand

export type Result = ShardResult | CoordinatorResult

/** A prepared transaction. Its accounts are locked until the decision is in the log as well. */
export interface PreparedRecord {
  readonly reading: boolean
  readonly accounts: readonly string[]
  readonly writes: readonly Write[]
  readonly participants: readonly string[]
}

/** A shard's replicated state. */
export interface ShardData {
  readonly balances: Map<string, number>
  readonly prepared: Map<Txid, PreparedRecord>
  /** Transactions that have ended here but are not yet below the floor, so that late messages are ignored. */
  readonly finished: Map<Txid, Decision>
  floor: Txid
  /** The outcomes applied since the node last collected them. Not part of the replicated state. */
  facts: AppliedNote[]
}

/** The coordinator's state machine. */
export interface CoordinatorData {
  /** Committed transactions that some participant has not acknowledged. */
  readonly commits: Map<Txid, readonly string[]>
  /** Each client's last completed request, with its reply. */
  readonly sessions: Map<ClientId, { readonly seq: number; readonly reply: Reply }>
  facts: AppliedNote[]
}

export type GroupData = ShardData | CoordinatorData

// The volatile state that a node keeps only while it leads.

/** A client's request and its attempt number. */
export interface ClientRequest extends QueuedRequest {
  readonly operation: Operation
  readonly attempt: number
}

export interface Transaction {
  readonly txid: Txid
  /** The client's request. Null if a new leader recovered the transaction from the log; the client will then retry. */
  readonly order: ClientRequest | null
  readonly participants: readonly string[]
  readonly changes: readonly Change[]
  readonly reading: boolean
  /** `confirming`: the leader confirms its leadership for a read. `deciding`: the decision is being replicated. */
  phase: 'voting' | 'confirming' | 'deciding' | 'committed'
  readonly votes: Map<string, 'yes' | 'no'>
  readonly acks: Set<string>
  readonly balances: Map<string, number>
  /** The time of the last request to the participants that have not answered. */
  askedUs: number
}

/** The coordinator leader's volatile state. It is discarded with the leadership, and safety does not depend on it. */
export interface Coordination {
  readonly term: number
  /** The number of transactions begun in this term. */
  count: number
  readonly transactions: Map<Txid, Transaction>
  /** The client requests that are waiting to begin, in order. */
  orders: ClientRequest[]
  /** The requests that back off after a lock conflict, by timer name. */
  readonly resting: Map<string, ClientRequest>
}

/** A node's state in one group. */
export interface GroupMembership {
  readonly group: Group
  readonly member: Member<RaftNode>
  /** This node's proposals of the current term that are not applied yet, by sequence number. */
  readonly proposals: Map<number, Command | { readonly kind: 'confirm'; readonly txid: Txid }>
  proposalCount: number
  /** The term in which this node leads, once it has applied its whole log; otherwise null. */
  leads: number | null
  /** Whether this node has led the group since its restart. */
  hasLed: boolean
}

export interface InDoubtState {
  readonly sinceUs: number
  isNoted: boolean
}

export interface ShardedNode {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  /** The number of accounts in the bank. */
  readonly accounts: number
  readonly settings: Settings
  readonly rules: Rules
  readonly groups: readonly Group[]
  /** This node's state in each Raft group that it belongs to, by group name. */
  readonly parts: ReadonlyMap<string, GroupMembership>
  /** Each group's presumed leader. */
  readonly leaders: Map<string, NodeId>
  /** The next member to try in each group after a timeout. */
  readonly turns: Map<string, number>
  /** The coordinator replica to which the next misdirected client is sent. Null selects the presumed leader. */
  nextRedirect: NodeId | null
  coordination: Coordination | null
  /** The transactions that this node's shards have prepared and not decided, keyed like `s1 3.17`. */
  readonly doubts: Map<string, InDoubtState>
  /** Messages from this node to a group that it leads itself. */
  readonly ownMail: Extract<ShardedMessage, { readonly by: NodeId }>[]
  /** Replies of this node's own groups that have not been handled yet. */
  readonly answers: { readonly part: GroupMembership; readonly answer: GroupReply }[]
  /** The last role and epoch noted in the trace, so that each change is noted once. */
  role: string
  nowUs: number
  effects: Effect<ShardedMessage, ShardedNote>[]
}

/** A reply depends on the coordinator's log, which is durable on a quorum, and not on this node's disk. */
export function reply(
  node: ShardedNode,
  { client, seq }: Pick<ClientRequest, 'client' | 'seq'>,
  answer: Reply,
): void {
  sendReplyEarly(node, client, seq, answer)
}

/** Steps this node's Raft instance in one group. The replies are queued until the current input has been handled. */
export function stepRaft(
  node: ShardedNode,
  membership: GroupMembership,
  input: Parameters<typeof nested.step>[1],
): void {
  for (const answer of nested.step(membership.member, input, node.effects))
    node.answers.push({ part: membership, answer })
}

/** Returns the replicated state of one of this node's groups. */
export function dataOf(membership: GroupMembership): GroupData {
  return membership.member.state.store as unknown as GroupData
}

export function shardDataOf(membership: GroupMembership): ShardData {
  return dataOf(membership) as ShardData
}

export function coordinatorDataOf(membership: GroupMembership): CoordinatorData {
  return dataOf(membership) as CoordinatorData
}

/** Decodes a command's result from Raft's reply. */
export function resultOf(answer: Reply): Result | null {
  return answer.kind === 'done' && answer.value !== null ? (answer.value as unknown as Result) : null
}

export function asJson(value: Command | Result): Json {
  return value
}
