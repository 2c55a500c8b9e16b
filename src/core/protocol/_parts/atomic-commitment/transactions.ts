/**
 * The coordinator's side, except for the decision: it admits requests, begins transactions, collects votes and ends
 * transactions.
 */
import { dequeue, enqueue, shedExpired } from '../../../model/algorithms/admission-queue.ts'
import { changesOf, type Change } from '../../../model/clients/bank.ts'
import type { NodeId } from '../../../model/identity.ts'
import type { Input } from '../../../model/input.ts'
import type { Operation } from '../../../model/operation.ts'
import { requestCells } from '../../../model/display/operation-text.ts'
import type { Txid } from '../../../model/algorithms/transaction-id.ts'
import { cancelTimer, note, sendReplyEarly, setTimer } from '../effects.ts'
import {
  accountsOf,
  coordinatorOf,
  recordIncarnation,
  incarnationOf,
  ownerOf,
  participantsOf,
} from './membership.ts'
import type { AbortReason, Decision, DecisionCause, MessageOf, VoteRequest } from './messages.ts'
import {
  addRecent,
  reply,
  sendNow,
  type AnyCoordinator,
  type AnyParticipant,
  type CommitRecord,
  type ClientRequest,
  type Transaction,
} from './state.ts'

type RequestInput = Input & { readonly kind: 'requested' }

export function enqueueRequest(
  { volatile }: AnyCoordinator,
  { client, seq, operation, nowUs }: RequestInput,
): void {
  enqueue(volatile.orders, { client, seq, operation, attempt: 1, sinceUs: nowUs })
}

export function redirect(node: AnyParticipant, { client, seq }: RequestInput): void {
  const answer = { kind: 'redirected', reason: 'not the coordinator', to: coordinatorOf(node.nodes) } as const
  node.say?.('redirected', { to: answer.to })
  sendReplyEarly(node, client, seq, answer)
}

/**
 * Begins queued requests up to the concurrency limit. More transactions would only wait for locks while holding others.
 * A request that is still queued after the vote timeout is rejected.
 */
export function admitRequests<C extends AnyCoordinator>(
  node: C,
  begin: (node: C, request: ClientRequest) => void,
): void {
  const { volatile, settings, nowUs } = node
  while (volatile.underWay.size < settings.inFlightMax) {
    const request = dequeue(volatile.orders, nowUs, settings.voteTimeoutUs)
    if (request === undefined) return
    begin(node, request)
  }
  for (const request of shedExpired(volatile.orders, nowUs, settings.voteTimeoutUs))
    reply(node, request, { kind: 'rejected', reason: 'overloaded' })
}

/** The participants, each with its changes. A read of all accounts has no changes. */
export function changesByParticipant(
  node: AnyCoordinator,
  operation: Operation,
): Map<NodeId, readonly Change[]> {
  const { nodes, settings } = node
  const changes = changesOf(operation)
  const assignments = participantsOf(nodes).map((participant): [NodeId, Change[]] => [
    participant,
    changes.filter(({ account }) => ownerOf(account, nodes) === participant),
  ])
  const isReadOnlyTransaction = operation.f === 'read-balances'
  return new Map(
    assignments.filter(([participant, ownChanges]) =>
      isReadOnlyTransaction
        ? accountsOf(participant, node).length > 0
        : settings.enlist === 'all' || ownChanges.length > 0,
    ),
  )
}

/** Creates a transaction with the next id in the coordinator's epoch. */
export function createTransaction(
  { durable, volatile }: AnyCoordinator,
  request: ClientRequest,
  participants: readonly NodeId[],
): Transaction {
  const { client, seq, operation } = request
  const isTransfer = operation.f === 'transfer'
  const text = isTransfer ? `${operation.from}→${operation.to} ${operation.amount}` : operation.f
  const txid = `${durable.epoch}.${++volatile.number}`
  return {
    ...fromCommitRecord(txid, { participants, client, seq, text }, isTransfer ? 'voting' : 'reading'),
    order: request,
  }
}

/** Returns a transaction's log record. */
export function toCommitRecord({ participants, client, seq, text }: Transaction): CommitRecord {
  return { participants, client, seq, text }
}

/** Rebuilds a transaction from its log record. */
export function fromCommitRecord(txid: Txid, record: CommitRecord, phase: Transaction['phase']): Transaction {
  return {
    ...record,
    txid,
    order: null,
    phase,
    votes: new Map(),
    acks: new Set(),
    isLate: false,
    balances: new Map(),
    readers: new Set(),
  }
}

export function beginTransaction<T extends Transaction>(node: AnyCoordinator<T>, transaction: T): T {
  const { txid, client, seq, participants, phase } = transaction
  node.volatile.transactions.set(txid, transaction)
  node.volatile.underWay.add(txid)
  node.say?.(phase === 'reading' ? 'asksForBalances' : 'asksForVotes', { txid, participants })
  note(node, { kind: 'began', txid, client, seq, participants, readOnly: phase === 'reading' })
  setTimer(node, `votes ${txid}`, node.settings.voteTimeoutUs)
  return transaction
}

export function isReadOnlyTransaction({ order: request }: Transaction): boolean {
  return request?.operation.f === 'read-balances'
}

/**
 * Returns the floor (low watermark): the id of the oldest unfinished transaction, or else the next id. All lower
 * transactions have ended on every node.
 */
export function floorOf({ durable, volatile }: AnyCoordinator): Txid {
  for (const txid of volatile.transactions.keys()) return txid
  return `${durable.epoch}.${volatile.number + 1}`
}

/** The vote request for a participant. */
export function voteRequestOf(
  node: AnyCoordinator,
  transaction: Transaction,
  to: NodeId,
  changes: readonly Change[],
): Omit<VoteRequest, 'type'> {
  const { txid, participants } = transaction
  const [incarnation, floor] = [incarnationOf(node, to), floorOf(node)]
  return {
    txid,
    life: incarnation,
    floor,
    participants,
    changes,
    readOnly: isReadOnlyTransaction(transaction),
  }
}

/** The coordinator's decision on a transaction, with the reason for an abort. */
export interface VoteOutcome<T extends Transaction = Transaction> {
  readonly transaction: T
  readonly decision: Decision
  readonly reason: AbortReason
}

/** Counts a vote. Returns null if votes are still missing or the transaction is already decided. */
export function countVote<T extends Transaction>(
  node: AnyCoordinator<T>,
  from: NodeId,
  { txid, vote, reason, life: incarnation }: MessageOf<'Vote'>,
): VoteOutcome<T> | null {
  recordIncarnation(node, from, incarnation)
  const transaction = node.volatile.transactions.get(txid)
  if (transaction?.phase !== 'voting' && transaction?.phase !== 'reading') {
    node.say?.('lateVote', { txid })
    return null
  }
  const { votes, participants } = transaction
  votes.set(from, vote)
  const decision = node.rules.decide([...votes.values()], participants.length)
  if (decision === null) node.say?.('votesMissing', { txid, missing: missingFrom(transaction, votes) })
  else node.say?.(decision === 'commit' ? 'allYes' : 'oneNo', { txid, from, participants })
  return decision === null ? null : { transaction, decision, reason: reason ?? 'given up' }
}

/** The participants that are not among those that have answered. */
export function missingFrom(
  { participants }: Transaction,
  answered: { has(node: NodeId): boolean },
): NodeId[] {
  return participants.filter((node) => !answered.has(node))
}

/** Notes the decision and makes room for the next queued request. */
export function noteDecision(
  node: AnyCoordinator,
  transaction: Transaction,
  decision: Decision,
  cause: DecisionCause,
): void {
  const { txid, text } = transaction
  node.volatile.underWay.delete(txid)
  note(node, { kind: 'decided', txid, decision, at: 'coordinator', ...cause, writes: [] })
  addRecent(node, { txid, decision, ...requestCells(text, transaction) })
}

/** Ends an aborted or read-only transaction at its decision, without a log record or acknowledgements. */
export function endWithoutLogging(
  node: AnyCoordinator,
  transaction: Transaction,
  decision: Decision,
  cause: DecisionCause,
): void {
  node.volatile.transactions.delete(transaction.txid)
  cancelTimer(node, `votes ${transaction.txid}`)
  noteDecision(node, transaction, decision, cause)
}

/** Sends Abort to the participants that voted yes or have not voted. The others have already ended the transaction. */
export function sendAbort(node: AnyCoordinator, { txid, participants, votes }: Transaction): void {
  for (const to of participants) {
    const vote = votes.get(to)
    if (vote === undefined || vote === 'yes') sendNow(node, to, { type: 'Abort', txid })
  }
}

/** Transient reasons, after which a retry may succeed. A read-only transaction is retried for any reason. */
const transientReasons: readonly AbortReason[] = ['late', 'earlier life', 'given up', 'coordinator lost']

/** Retries an aborted transaction under a new id, or returns the reason to its client. */
export function retryOrReject(node: AnyCoordinator, transaction: Transaction, reason: AbortReason): void {
  const { order: request } = transaction
  if (request === null) return
  const isRetryable = isReadOnlyTransaction(transaction) || transientReasons.includes(reason)
  if (isRetryable && request.attempt < node.settings.attempts) {
    node.volatile.orders.unshift({ ...request, attempt: request.attempt + 1 })
  } else reply(node, request, { kind: 'rejected', reason })
}

/** A commit ends with the last acknowledgement. Its END record is an unforced deletion. */
export function endCommit(node: AnyCoordinator, txid: Txid): void {
  node.volatile.transactions.delete(txid)
  node.durable.commits.delete(txid)
  node.unwritten.push({ kind: 'delete', table: 'commits', key: txid })
  cancelTimer(node, `acks ${txid}`)
  node.say?.('forgets', { txid })
  note(node, { kind: 'ended', txid })
}
