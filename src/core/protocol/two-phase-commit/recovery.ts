/** Startup and crash recovery. */
import type { DiskImage } from '../../model/durable.ts'
import { coordinatorOf } from '../_parts/atomic-commitment/membership.ts'
import {
  beginIncarnation,
  newCoordinator,
  newParticipant,
  rowsInOrder,
} from '../_parts/atomic-commitment/recovery.ts'
import type { CommitRecord } from '../_parts/atomic-commitment/state.ts'
import { fromCommitRecord, noteDecision } from '../_parts/atomic-commitment/transactions.ts'
import type { NodeContext } from '../contract.ts'
import { onDecisionTimeout } from './termination.ts'
import { rulesOf } from './mutants.ts'
import { abortTransaction, sendCommit } from './commit.ts'
import { dialect, settingsOf, type Coordinator, type Participant, type TwoPhaseState } from './state.ts'

/** A transaction in the coordinator's log is committed and not yet ended. Any other is presumed aborted. */
export function create(context: NodeContext, disk: DiskImage): TwoPhaseState {
  const { config, mutant, say } = context
  const protocolSpecific = { dialect, settings: settingsOf(config), rules: rulesOf(mutant), say }
  if (context.self !== coordinatorOf(context.nodes))
    return { ...newParticipant(context, disk), ...protocolSpecific }
  const commits = rowsInOrder<CommitRecord>(disk, 'commits')
  const open = commits.map(([txid, record]) => fromCommitRecord(txid, record, 'committed'))
  return { ...newCoordinator(context, disk, open), ...protocolSpecific }
}

/** The first input after each start. */
export function onStarted(state: TwoPhaseState): void {
  beginIncarnation(state)
  if (state.role === 'coordinator') resume(state)
  else askAboutPrepared(state)
}

/** TPC-4: resends the decision of transactions that are committed but not ended. */
function resume(state: Coordinator): void {
  for (const transaction of state.volatile.transactions.values()) {
    noteDecision(state, transaction, 'commit', { reason: null })
    state.say?.('resendsCommit', { txid: transaction.txid, missing: transaction.participants })
    sendCommit(state, transaction)
  }
}

/** TPC-8: transactions that are PREPARED on disk are in doubt. */
function askAboutPrepared(state: Participant): void {
  for (const txid of [...state.durable.prepared.keys()]) {
    if (!state.rules.remembersPrepared) {
      state.say?.('forgetsVote', { txid })
      abortTransaction(state, state.self, txid)
    } else {
      const uncertainty = {
        sinceUs: state.nowUs,
        restored: true,
        isNoted: false,
        uncertain: new Set<string>(),
      }
      state.volatile.doubts.set(txid, uncertainty)
      onDecisionTimeout(state, txid)
    }
  }
}
