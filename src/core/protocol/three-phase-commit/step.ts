import { unreachable } from '../../base/unreachable.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import { createStep } from '../_parts/atomic-commitment/dispatch.ts'
import { onHello } from '../_parts/atomic-commitment/membership.ts'
import { endReadOnly } from '../_parts/atomic-commitment/read-only-transactions.ts'
import { isReadOnlyTransaction, type VoteOutcome } from '../_parts/atomic-commitment/transactions.ts'
import { onReadOrVoteRequest } from '../_parts/atomic-commitment/work.ts'
import {
  abort,
  onAckTimeout,
  onAnswerTimeout,
  onCoordinatorStateRequest,
  onCoordinatorReport,
  onPreAbort,
  onPreCommitTimeout,
  onSilence,
  onStageAck,
  onStageDurable,
  onStateReport,
  onStateRequest,
  onVoteTimeout,
} from './termination.ts'
import type { ThreePhaseMessage } from './messages.ts'
import {
  begin,
  onAck,
  onCommitDurable,
  onDecided,
  onDecision,
  onPreCommit,
  onPreCommitAck,
  onPreCommitDurable,
  onPreparedDurable,
  onVote,
  preCommit,
} from './commit.ts'
import { onValues } from './read.ts'
import { onAskTimer, onCoordinatorRestarted, onStarted } from './recovery.ts'
import type { Coordinator, DoneTag, Participant, Transaction } from './state.ts'

/** Maps each role's messages, timers and durable log records to their handlers. */
export const step = createStep<Coordinator, Participant, ThreePhaseMessage, DoneTag['kind']>(
  {
    begin,
    onStarted,
    onMessage: coordinatorReceived,
    onTimer: coordinatorFired,
    onDurable: coordinatorLogged,
  },
  { onStarted, onMessage: participantReceived, onTimer: participantFired, onDurable: participantLogged },
)

function coordinatorReceived(state: Coordinator, from: NodeId, message: ThreePhaseMessage): void {
  state.volatile.silent.delete(from)
  switch (message.type) {
    case 'Hello':
      return onHello(state, from, message)
    case 'Values':
      return onValues(state, from, message)
    case 'Vote':
      return applyDecision(state, onVote(state, from, message))
    case 'PreCommitAck':
      return onPreCommitAck(state, from, message)
    case 'Ack':
      return onAck(state, from, message.txid)
    case 'StateRequest':
      return onCoordinatorStateRequest(state, from, message)
    case 'StateReport':
      return onCoordinatorReport(state, from, message)
    case 'Read':
    case 'CanCommit':
    case 'PreCommit':
    case 'PreAbort':
    case 'PreAbortAck':
    case 'DoCommit':
    case 'Abort':
      // Only participants receive these.
      return
    default:
      return unreachable(message)
  }
}

function coordinatorFired(state: Coordinator, timer: string, txid: Txid): void {
  switch (timer) {
    case 'acks':
      return onAckTimeout(state, txid)
    case 'pre-commits':
      return onPreCommitTimeout(state, txid)
    case 'ask':
      return onAskTimer(state, txid)
    default:
      return applyDecision(state, onVoteTimeout(state, txid))
  }
}

function coordinatorLogged(state: Coordinator, entry: DoneTag['kind'], txid: Txid): void {
  if (entry === 'pre-committed') onPreCommitDurable(state, txid)
  else onCommitDurable(state, txid)
}

function applyDecision(state: Coordinator, verdict: VoteOutcome<Transaction> | null): void {
  if (verdict === null) return
  const { transaction, decision } = verdict
  if (decision === 'abort') abort(state, verdict)
  else if (isReadOnlyTransaction(transaction)) endReadOnly(state, transaction)
  else preCommit(state, transaction)
}

function participantReceived(state: Participant, from: NodeId, message: ThreePhaseMessage): void {
  switch (message.type) {
    case 'Hello':
      onHello(state, from, message)
      return onCoordinatorRestarted(state)
    case 'Read':
    case 'CanCommit':
      return onReadOrVoteRequest(state, from, message)
    case 'PreCommit':
      return onPreCommit(state, from, message.txid)
    case 'PreAbort':
      return onPreAbort(state, from, message.txid)
    case 'PreCommitAck':
    case 'PreAbortAck':
      return onStageAck(state, from, message)
    case 'DoCommit':
      return onDecision(state, from, message.txid, 'commit')
    case 'Abort':
      return onDecision(state, from, message.txid, 'abort')
    case 'StateRequest':
      return onStateRequest(state, from, message)
    case 'StateReport':
      return onStateReport(state, from, message)
    case 'Ack':
      // A site confirms a repeated DoCommit to its sender, which may be a terminator.
      return state.say?.('lateMessage', { txid: message.txid })
    case 'Values':
    case 'Vote':
      // Only the coordinator receives these.
      return
    default:
      return unreachable(message)
  }
}

function participantFired(state: Participant, timer: string, txid: Txid): void {
  switch (timer) {
    case 'answers':
      return onAnswerTimeout(state, txid)
    case 'ask':
      return onAskTimer(state, txid)
    default:
      return onSilence(state, txid)
  }
}

function participantLogged(state: Participant, entry: DoneTag['kind'], txid: Txid): void {
  if (entry === 'prepared') onPreparedDurable(state, txid)
  else if (entry === 'staged') onStageDurable(state, txid)
  else onDecided(state, txid)
}
