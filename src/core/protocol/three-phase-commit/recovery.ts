/** Startup and crash recovery. */
import type { Write } from '../../model/clients/bank.ts'
import type { DiskImage } from '../../model/durable.ts'
import { compareTxids, type Txid } from '../../model/algorithms/transaction-id.ts'
import { coordinatorOf } from '../_parts/atomic-commitment/membership.ts'
import {
  beginIncarnation,
  newCoordinator,
  newParticipant,
  rowsInOrder,
} from '../_parts/atomic-commitment/recovery.ts'
import { sendNow, type CommitRecord } from '../_parts/atomic-commitment/state.ts'
import { fromCommitRecord, noteDecision } from '../_parts/atomic-commitment/transactions.ts'
import type { NodeContext } from '../contract.ts'
import { note, setTimer } from '../_parts/effects.ts'
import { byTermination, isRecovering, noteBlocked, terminate } from './termination.ts'
import { othersOf, recordOf } from './membership.ts'
import type { DecisionCause, Stage, ThreePhaseMessage } from './messages.ts'
import { rulesOf } from './mutants.ts'
import { decideLocally, sendCommit, sendPreCommit } from './commit.ts'
import {
  dialect,
  createUncertainty,
  withPreCommitState,
  settingsOf,
  learnedFromPeer,
  type Coordinator,
  type Uncertainty,
  type Participant,
  type ThreePhaseState,
  type Transaction,
} from './state.ts'

/** The cause of a decision recovered from the log. */
const fromLog: DecisionCause = { ...learnedFromPeer, by: 'log' }

export function create(context: NodeContext, disk: DiskImage): ThreePhaseState {
  const { config, mutant, say } = context
  const protocolSpecific = { dialect, settings: settingsOf(config), rules: rulesOf(mutant), say }
  if (context.self === coordinatorOf(context.nodes))
    return { ...restoreCoordinator(context, disk), ...protocolSpecific }
  const node = newParticipant<Uncertainty, ThreePhaseMessage>(context, disk)
  const stages = new Map([...(disk.get('stages') ?? [])] as [Txid, Stage][])
  return {
    ...node,
    ...protocolSpecific,
    durable: { ...node.durable, stages },
    volatile: { ...node.volatile, deciding: new Map() },
  }
}

/** NBC-5: transactions in the coordinator's log are resumed. Any other is presumed aborted. */
function restoreCoordinator(
  context: NodeContext,
  disk: DiskImage,
): Omit<Coordinator, 'dialect' | 'settings' | 'rules' | 'say'> {
  const undecided = context.config['termination'] === 'majority' ? 'pre-committing' : 'recovering'
  const preCommits = rowsInOrder<CommitRecord>(disk, 'precommits')
  const open = [
    ...preCommits.map(([txid, record]) => fromCommitRecord(txid, record, undecided)),
    ...rowsInOrder<CommitRecord>(disk, 'commits').map(([txid, record]) =>
      fromCommitRecord(txid, record, 'committed'),
    ),
  ].sort((a, b) => compareTxids(a.txid, b.txid))
  const node = newCoordinator(context, disk, open.map(withPreCommitState))
  return {
    ...node,
    durable: { ...node.durable, preCommits: new Map(preCommits) },
    volatile: { ...node.volatile, silent: new Set() },
  }
}

/** The first input after each start. The node then resumes the transactions in its log. */
export function onStarted(state: ThreePhaseState): void {
  beginIncarnation(state)
  if (state.role === 'coordinator') return resume(state)
  noteCommits(state)
  resumePrepared(state)
}

/**
 * Resends the decision of transactions that are committed but not ended. The coordinator does not decide a
 * pre-committed one by itself.
 */
function resume(state: Coordinator): void {
  for (const transaction of state.volatile.transactions.values()) {
    const { phase } = transaction
    if (phase === 'committed') {
      noteDecision(state, transaction, 'commit', fromLog)
      state.say?.('resendsCommit', { txid: transaction.txid, missing: transaction.participants })
      sendCommit(state, transaction)
    } else if (phase === 'recovering') askParticipants(state, transaction)
    else sendPreCommit(state, transaction)
  }
}

/** NBC-9: a recovered coordinator repeatedly asks the participants for the outcome. */
function askParticipants(state: Coordinator, { txid, participants }: Transaction): void {
  state.say?.('asksAfterRestart', { txid })
  for (const to of participants) {
    sendNow(state, to, { type: 'StateRequest', txid, asker: 'recovered' })
  }
  setAskTimer(state, txid)
}

function setAskTimer(state: ThreePhaseState, txid: Txid): void {
  const { responseTimeoutUs } = state.settings
  setTimer(state, `ask ${txid}`, responseTimeoutUs, 2 * responseTimeoutUs)
}

/** A crash may occur between a commit's record and its note, so durable commits are noted at the start. */
function noteCommits(state: Participant): void {
  for (const [txid, record] of state.durable.commits) {
    const writes = record as readonly Write[]
    note(state, { kind: 'decided', txid, decision: 'commit', at: 'participant', ...fromLog, writes })
  }
}

/** NBC-9: a participant keeps the locks of transactions prepared on its disk, and never decides them alone. */
function resumePrepared(state: Participant): void {
  for (const txid of [...state.durable.prepared.keys()]) {
    const uncertainty = createUncertainty(state.nowUs, state.durable.stages.get(txid) ?? 'uncertain', true)
    state.volatile.doubts.set(txid, uncertainty)
    noteBlocked(state, txid, uncertainty)
    if (uncertainty.stage !== 'uncertain')
      state.say?.('stageRestored', {
        txid,
        state: uncertainty.stage,
        counts: !isRecovering(state, uncertainty),
      })
    if (uncertainty.stage === 'pre-committed' && state.rules.onRecoveredPreCommit === 'commit') {
      state.say?.('decidesAlone', { txid, decision: 'commit' })
      decideLocally(state, state.self, txid, 'commit', byTermination({}, []))
    } else if (isRecovering(state, uncertainty)) askSites(state, txid, uncertainty)
    else terminate(state, txid, uncertainty)
  }
}

function askSites(state: Participant, txid: Txid, uncertainty: Uncertainty): void {
  state.say?.('asksAfterRestart', { txid })
  const others = othersOf(state, recordOf(state, txid))
  for (const to of others) sendNow(state, to, { type: 'StateRequest', txid, asker: 'recovered' })
  uncertainty.reports.clear()
  setAskTimer(state, txid)
}

/** No decision has arrived, so a recovered site asks again. It never decides alone. */
export function onAskTimer(state: ThreePhaseState, txid: Txid): void {
  if (state.role === 'coordinator') {
    const transaction = state.volatile.transactions.get(txid)
    if (transaction?.phase === 'recovering') askParticipants(state, transaction)
    return
  }
  const uncertainty = state.volatile.doubts.get(txid)
  if (uncertainty === undefined || state.volatile.deciding.has(txid)) return
  if (state.rules.awaitsAllAfterTotalFailure) return askSites(state, txid, uncertainty)
  const decision = uncertainty.stage === 'pre-committed' ? 'commit' : 'abort'
  const states = Object.fromEntries(uncertainty.reports)
  const cause = { by: 'total failure', without: [], states, reason: null } as const
  state.say?.('decidesAlone', { txid, decision })
  decideLocally(state, state.self, txid, decision, cause)
}

/** The coordinator has restarted, so blocked participants ask at once instead of waiting for their timeout. */
export function onCoordinatorRestarted(state: Participant): void {
  for (const [txid, uncertainty] of state.volatile.doubts) {
    if (!uncertainty.isNoted || state.volatile.deciding.has(txid)) continue
    if (isRecovering(state, uncertainty)) askSites(state, txid, uncertainty)
    else if (uncertainty.termination === null) terminate(state, txid, uncertainty)
  }
}
