/**
 * Failure-free commit: prepare, votes, decision and acknowledgements, the coordinator's side first. A participant
 * does the work on prepare, so a transfer costs four messages per participant. Locking and voting are shared with
 * three-phase commit, in `../_parts/atomic-commitment/`.
 */
import { assert } from '../../base/assert.ts'
import { bankProblem, type Change } from '../../model/clients/bank.ts'
import type { DurableWrite } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import { compareTxids, type Txid } from '../../model/algorithms/transaction-id.ts'
import { forgetBelowFloor, force } from '../_parts/atomic-commitment/log.ts'
import type { Decision } from '../_parts/atomic-commitment/messages.ts'
import { sendReads } from '../_parts/atomic-commitment/read-only-transactions.ts'
import { reply, sendNow, type ClientRequest, type Transaction } from '../_parts/atomic-commitment/state.ts'
import {
  countVote,
  endCommit,
  isReadOnlyTransaction,
  beginTransaction,
  toCommitRecord,
  voteRequestOf,
  changesByParticipant,
  missingFrom,
  noteDecision,
  createTransaction,
  type VoteOutcome,
} from '../_parts/atomic-commitment/transactions.ts'
import { abortLocally, isActive, finishTransaction, voteYes } from '../_parts/atomic-commitment/votes.ts'
import { cancelTimer, note, send, setTimer } from '../_parts/effects.ts'
import type { MessageOf } from './messages.ts'
import type { Coordinator, Participant } from './state.ts'

/** Starts a transaction for a client's request. A transfer is voted on at once, a read once all values have arrived. */
export function begin(state: Coordinator, request: ClientRequest): void {
  const problem = bankProblem(request.operation, state.accounts)
  if (problem !== null) {
    state.say?.('invalidRequest')
    return reply(state, request, { kind: 'rejected', reason: problem })
  }
  const changesByNode = changesByParticipant(state, request.operation)
  const transaction = beginTransaction(state, createTransaction(state, request, [...changesByNode.keys()]))
  if (isReadOnlyTransaction(transaction)) return sendReads(state, transaction)
  for (const [node, changes] of changesByNode) prepare(state, transaction, node, changes)
}

export function prepare(
  state: Coordinator,
  transaction: Transaction,
  to: NodeId,
  changes: readonly Change[],
): void {
  sendNow(state, to, { type: 'Prepare', ...voteRequestOf(state, transaction, to, changes) })
}

/** TPC-1, TPC-5: counts a vote. A yes vote for an unknown transaction means that it was aborted. */
export function onVote(state: Coordinator, from: NodeId, message: MessageOf<'Vote'>): VoteOutcome | null {
  const { txid, vote } = message
  if (vote === 'yes' && !state.volatile.transactions.has(txid)) answerUnknown(state, from, txid)
  return countVote(state, from, message)
}

/** TPC-5: no record means that it was not committed, or that all participants have acknowledged it. */
export function answerUnknown(state: Coordinator, to: NodeId, txid: Txid): void {
  const presumesAbort = state.rules.presumption === 'abort'
  state.say?.(presumesAbort ? 'presumesAbort' : 'presumesCommit', { txid })
  sendNow(state, to, { type: presumesAbort ? 'Abort' : 'Commit', txid })
}

/** All have voted yes. The commit point is when the record is durable. */
export function commit(state: Coordinator, transaction: Transaction): void {
  const { txid } = transaction
  cancelTimer(state, `votes ${txid}`)
  transaction.phase = 'committing'
  const record = toCommitRecord(transaction)
  if (state.rules.commitsBeforeForce) announce(state, transaction)
  state.durable.commits.set(txid, record)
  force(state, [{ kind: 'put', table: 'commits', key: txid, value: record }], { kind: 'committed', txid })
}

/** TPC-3: the COMMIT record is durable. */
export function onCommitDurable(state: Coordinator, txid: Txid): void {
  const transaction = state.volatile.transactions.get(txid)
  if (transaction?.phase === 'committing') announce(state, transaction)
}

function announce(state: Coordinator, transaction: Transaction): void {
  transaction.phase = 'committed'
  state.say?.('announcesCommit', { txid: transaction.txid })
  noteDecision(state, transaction, 'commit', { reason: null })
  sendCommit(state, transaction)
  if (transaction.order !== null) reply(state, transaction.order, { kind: 'done', value: null })
}

/** Sends Commit to every participant that has not acknowledged, and again after a timeout. */
export function sendCommit(state: Coordinator, { txid, participants, acks }: Transaction): void {
  for (const node of participants) if (!acks.has(node)) sendNow(state, node, { type: 'Commit', txid })
  const { ackTimeoutUs } = state.settings
  setTimer(state, `acks ${txid}`, ackTimeoutUs, 2 * ackTimeoutUs)
}

/** TPC-4: the transaction ends with the last acknowledgement. */
export function onAck(state: Coordinator, from: NodeId, { txid }: MessageOf<'Ack'>): void {
  const transaction = state.volatile.transactions.get(txid)
  if (transaction?.phase !== 'committed') return state.say?.('lateMessage', { txid })
  transaction.acks.add(from)
  if (state.rules.mayForget(transaction.acks.size, transaction.participants.length)) endCommit(state, txid)
  else state.say?.('acksMissing', { txid, missing: missingFrom(transaction, transaction.acks) })
}

// The participant's side.

/** TPC-2: the PREPARED record is durable. The participant votes yes, and is in doubt from here on. */
export function onPreparedDurable(state: Participant, txid: Txid): void {
  if (!voteYes(state, txid)) return
  const uncertainty = { sinceUs: state.nowUs, restored: false, isNoted: false, uncertain: new Set<NodeId>() }
  state.volatile.doubts.set(txid, uncertainty)
  setTimer(state, `inquire ${txid}`, state.settings.inquiryTimeoutUs)
}

/** A decision from the coordinator, or from a participant that knows it. */
export function onDecision(state: Participant, from: NodeId, txid: Txid, decision: Decision): void {
  const { durable, volatile } = state
  const isPrepared = durable.prepared.has(txid)
  const isCommitted = durable.commits.has(txid) || compareTxids(txid, volatile.floor) < 0
  const isOver = !isActive(state, txid) && (isCommitted || volatile.closed.has(txid))
  if (decision === 'abort' && !isOver) abortTransaction(state, from, txid)
  else if (decision === 'commit' && isPrepared) commitTransaction(state, from, txid)
  else if (decision === 'commit' && isCommitted) {
    state.say?.('committedAlready', { txid })
    send(state, from, { type: 'Ack', txid })
  } else state.say?.('lateMessage', { txid })
}

/** TPC-4: forces the COMMIT record with the balances; the acknowledgement waits for it. */
export function commitTransaction(state: Participant, from: NodeId, txid: Txid): void {
  const { durable, volatile } = state
  const record = durable.prepared.get(txid)
  assert(record !== undefined, `${state.self} commits ${txid} without having prepared it.`)
  const { coordinator, writes } = record
  const puts = writes.map(({ account, balance }): DurableWrite => {
    durable.balances.set(account, balance)
    return { kind: 'put', table: 'accounts', key: account, value: balance }
  })
  durable.prepared.delete(txid)
  durable.commits.set(txid, 'commit')
  volatile.voted.delete(txid)
  const recordWrites: DurableWrite[] = [
    { kind: 'delete', table: 'prepared', key: txid },
    { kind: 'put', table: 'decisions', key: txid, value: 'commit' },
  ]
  force(state, [...puts, ...recordWrites, ...forgetBelowFloor(state)], null)
  note(state, { kind: 'decided', txid, decision: 'commit', at: 'participant', reason: null, writes })
  cancelTimer(state, `inquire ${txid}`)
  finishTransaction(state, from, txid, 'commit', writes)
  send(state, coordinator, { type: 'Ack', txid })
}

/** Nothing is forced: after a crash the participant asks and learns the abort. */
export function abortTransaction(state: Participant, from: NodeId, txid: Txid): void {
  cancelTimer(state, `inquire ${txid}`)
  abortLocally(state, from, txid, { reason: null })
}
