import { unreachable } from '../../base/unreachable.ts'
import type { NodeId } from '../../model/identity.ts'
import { createStep } from '../_parts/atomic-commitment/dispatch.ts'
import { onHello } from '../_parts/atomic-commitment/membership.ts'
import { endReadOnly } from '../_parts/atomic-commitment/read-only-transactions.ts'
import { isReadOnlyTransaction, type VoteOutcome } from '../_parts/atomic-commitment/transactions.ts'
import { onReadOrVoteRequest } from '../_parts/atomic-commitment/work.ts'
import {
  abort,
  onAckTimeout,
  onCoordinatorRestarted,
  onDecisionTimeout,
  onInquiry,
  onOutcome,
  onPeerInquiry,
  onVoteTimeout,
} from './termination.ts'
import type { TwoPhaseMessage } from './messages.ts'
import { begin, commit, onAck, onCommitDurable, onDecision, onPreparedDurable, onVote } from './commit.ts'
import { onValues } from './read.ts'
import { onStarted } from './recovery.ts'
import type { Coordinator, DoneTag, Participant } from './state.ts'

/** Maps each role's messages, timers and durable log records to their handlers. */
export const step = createStep<Coordinator, Participant, TwoPhaseMessage, DoneTag['kind']>(
  {
    begin,
    onStarted,
    onMessage: coordinatorReceived,
    onTimer: (state, timer, txid) =>
      timer === 'acks' ? onAckTimeout(state, txid) : applyDecision(state, onVoteTimeout(state, txid)),
    onDurable: (state, _, txid) => onCommitDurable(state, txid),
  },
  {
    onStarted,
    onMessage: participantReceived,
    onTimer: (state, _, txid) => onDecisionTimeout(state, txid),
    onDurable: (state, _, txid) => onPreparedDurable(state, txid),
  },
)

function coordinatorReceived(state: Coordinator, from: NodeId, message: TwoPhaseMessage): void {
  switch (message.type) {
    case 'Hello':
      return onHello(state, from, message)
    case 'Values':
      return onValues(state, from, message)
    case 'Vote':
      return applyDecision(state, onVote(state, from, message))
    case 'Ack':
      return onAck(state, from, message)
    case 'Inquiry':
      return onInquiry(state, from, message)
    case 'Read':
    case 'Prepare':
    case 'Commit':
    case 'Abort':
    case 'Outcome':
      // Only participants receive these.
      return
    default:
      return unreachable(message)
  }
}

function applyDecision(state: Coordinator, verdict: VoteOutcome | null): void {
  if (verdict === null) return
  const { transaction, decision } = verdict
  if (decision === 'abort') abort(state, verdict)
  else if (isReadOnlyTransaction(transaction)) endReadOnly(state, transaction)
  else commit(state, transaction)
}

function participantReceived(state: Participant, from: NodeId, message: TwoPhaseMessage): void {
  switch (message.type) {
    case 'Hello':
      onHello(state, from, message)
      return onCoordinatorRestarted(state, from)
    case 'Read':
    case 'Prepare':
      return onReadOrVoteRequest(state, from, message)
    case 'Commit':
      return onDecision(state, from, message.txid, 'commit')
    case 'Abort':
      return onDecision(state, from, message.txid, 'abort')
    case 'Inquiry':
      return onPeerInquiry(state, from, message)
    case 'Outcome':
      return onOutcome(state, from, message)
    case 'Values':
    case 'Vote':
    case 'Ack':
      // Only the coordinator receives these.
      return
    default:
      return unreachable(message)
  }
}
