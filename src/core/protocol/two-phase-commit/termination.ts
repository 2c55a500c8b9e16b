/**
 * Timeouts and cooperative termination: the coordinator stops waiting for votes, and a participant in doubt asks the
 * coordinator and the other participants.
 */
import { unreachable } from '../../base/unreachable.ts'
import type { NodeId } from '../../model/identity.ts'
import { compareTxids, type Txid } from '../../model/algorithms/transaction-id.ts'
import { sendNow } from '../_parts/atomic-commitment/state.ts'
import {
  endWithoutLogging,
  missingFrom,
  sendAbort,
  retryOrReject,
  type VoteOutcome,
} from '../_parts/atomic-commitment/transactions.ts'
import { abortWaiting } from '../_parts/atomic-commitment/votes.ts'
import { note, send, setTimer } from '../_parts/effects.ts'
import type { MessageOf } from './messages.ts'
import { abortTransaction, answerUnknown, commitTransaction, onDecision, sendCommit } from './commit.ts'
import type { Coordinator, Participant } from './state.ts'

/** TPC-6: the vote timeout fired with a vote missing. */
export function onVoteTimeout(state: Coordinator, txid: Txid): VoteOutcome | null {
  const transaction = state.volatile.transactions.get(txid)
  if (transaction?.phase !== 'voting' && transaction?.phase !== 'reading') return null
  const { phase, votes, readers } = transaction
  const decision = state.rules.onVoteTimeout
  state.say?.(decision === 'abort' ? 'voteTimeout' : 'commitsOnTimeout', {
    txid,
    phase,
    missing: missingFrom(transaction, phase === 'reading' ? readers : votes),
  })
  return { transaction, decision, reason: 'no vote in time' }
}

/** Presumed abort: the decision is neither logged nor acknowledged. */
export function abort(state: Coordinator, { transaction, reason }: VoteOutcome): void {
  endWithoutLogging(state, transaction, 'abort', { reason })
  sendAbort(state, transaction)
  retryOrReject(state, transaction, reason)
}

/** TPC-4: an acknowledgement is missing. */
export function onAckTimeout(state: Coordinator, txid: Txid): void {
  const transaction = state.volatile.transactions.get(txid)
  if (transaction?.phase !== 'committed') return
  transaction.isLate = true
  state.say?.('resendsCommit', { txid, missing: missingFrom(transaction, transaction.acks) })
  sendCommit(state, transaction)
}

/**
 * TPC-5: answers a participant in doubt. While votes are still arriving no answer is needed, because the decision will
 * reach it anyway.
 */
export function onInquiry(state: Coordinator, from: NodeId, { txid }: MessageOf<'Inquiry'>): void {
  const transaction = state.volatile.transactions.get(txid)
  if (transaction === undefined) return answerUnknown(state, from, txid)
  if (transaction.phase !== 'committed') return state.say?.('stillVoting', { txid })
  state.say?.('tellsCommit', { txid })
  sendNow(state, from, { type: 'Commit', txid })
}

// The participant's side.

/**
 * TPC-9: the decision timed out. The participant may neither commit nor abort, so it notes that it is blocked and
 * keeps asking.
 */
export function onDecisionTimeout(state: Participant, txid: Txid): void {
  const record = state.durable.prepared.get(txid)
  const uncertainty = state.volatile.doubts.get(txid)
  if (record === undefined || uncertainty === undefined) return
  switch (state.rules.onDoubt) {
    case 'abort':
      state.say?.('abortsAlone', { txid })
      return abortTransaction(state, state.self, txid)
    case 'commit':
      state.say?.('commitsAlone', { txid })
      return commitTransaction(state, state.self, txid)
    case 'ask':
      state.say?.('asksAround', { txid })
      break
    default:
      return unreachable(state.rules.onDoubt)
  }
  const { coordinator, participants, writes } = record
  if (!uncertainty.isNoted) {
    uncertainty.isNoted = true
    const accounts = writes.map(({ account }) => account)
    note(state, { kind: 'blocked', about: txid, accounts, writes, restored: uncertainty.restored })
  }
  for (const node of [coordinator, ...participants]) {
    if (node !== state.self) sendNow(state, node, { type: 'Inquiry', txid })
  }
  const { inquiryTimeoutUs } = state.settings
  setTimer(state, `inquire ${txid}`, inquiryTimeoutUs, 2 * inquiryTimeoutUs)
}

/** The coordinator has restarted, so participants in doubt ask at once instead of waiting for their timeout. */
export function onCoordinatorRestarted(state: Participant, from: NodeId): void {
  for (const [txid, { isNoted }] of state.volatile.doubts) {
    if (isNoted) sendNow(state, from, { type: 'Inquiry', txid })
  }
}

/**
 * TPC-9, cooperative termination: answers another participant that is in doubt. This node sends the decision if it
 * knows it, aborts if it has not voted, and reports `uncertain` if it voted yes. An unknown transaction is reported as
 * aborted. That is safe, because a commit is remembered until it is below the low watermark, and no participant is in
 * doubt after that.
 */
export function onPeerInquiry(state: Participant, from: NodeId, { txid }: MessageOf<'Inquiry'>): void {
  const { durable, volatile } = state
  if (durable.commits.has(txid)) {
    state.say?.('tellsCommit', { txid })
    // This reply waits for the disk, because the COMMIT record may not be durable yet.
    send(state, from, { type: 'Outcome', txid, outcome: 'commit' })
    return
  }
  if (durable.prepared.has(txid)) {
    state.say?.('uncertainToo', { txid })
    return sendNow(state, from, { type: 'Outcome', txid, outcome: 'uncertain' })
  }
  const isOver = volatile.closed.has(txid) || compareTxids(txid, volatile.floor) < 0
  state.say?.(isOver && !volatile.waiting.has(txid) ? 'tellsAbort' : 'abortsUnvoted', { txid })
  if (!abortWaiting(state, txid, 'given up') && !isOver) abortTransaction(state, from, txid)
  sendNow(state, from, { type: 'Outcome', txid, outcome: 'abort' })
}

export function onOutcome(state: Participant, from: NodeId, message: MessageOf<'Outcome'>): void {
  const { txid, outcome } = message
  if (!state.durable.prepared.has(txid)) return state.say?.('lateMessage', { txid })
  if (outcome !== 'uncertain') return onDecision(state, from, txid, outcome)
  state.say?.('peerUncertain', { txid, from })
  state.volatile.doubts.get(txid)?.uncertain.add(from)
}
