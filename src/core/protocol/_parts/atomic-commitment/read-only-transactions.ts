/**
 * Read-only transactions over all balances, shared by both protocols. Each participant reads its accounts under
 * shared locks and holds them until it is asked to vote. It then votes read-only, writes nothing and is done. The
 * coordinator requests the votes once it has all values. Each vote confirms that the locks were held since the
 * read, so all were held at one instant and the result is a consistent snapshot (TPC-13, NBC-15).
 */
import { accountNames } from '../../../model/clients/bank.ts'
import type { NodeId } from '../../../model/identity.ts'
import type { Txid } from '../../../model/algorithms/transaction-id.ts'
import { cancelTimer, note, send, setTimer } from '../effects.ts'
import { release } from './locks.ts'
import { accountsOf, incarnationOf } from './membership.ts'
import type { MessageOf } from './messages.ts'
import { reply, sendNow, type AnyCoordinator, type AnyParticipant, type Transaction } from './state.ts'
import { floorOf, endWithoutLogging, missingFrom } from './transactions.ts'
import { isKnown, voteNo, sendVote } from './votes.ts'

export function sendReads(node: AnyCoordinator, { txid, participants }: Transaction): void {
  const floor = floorOf(node)
  for (const to of participants)
    sendNow(node, to, {
      type: 'Read',
      txid,
      life: incarnationOf(node, to),
      floor,
      accounts: accountsOf(to, node),
    })
}

/** Records a participant's values. Returns the transaction if they were the last, so that voting can start. */
export function recordValues<T extends Transaction>(
  node: AnyCoordinator<T>,
  from: NodeId,
  { txid, balances }: MessageOf<'Values'>,
): T | null {
  const transaction = node.volatile.transactions.get(txid)
  if (transaction?.phase !== 'reading') {
    node.say?.('lateMessage', { txid })
    return null
  }
  transaction.readers.add(from)
  node.say?.('balancesRecorded', { txid, missing: missingFrom(transaction, transaction.readers) })
  for (const [account, balance] of Object.entries(balances)) transaction.balances.set(account, balance)
  if (transaction.readers.size < transaction.participants.length) return null
  transaction.phase = 'voting'
  return transaction
}

/** A read-only transaction ends with the votes. It has no log record and no second phase. */
export function endReadOnly(node: AnyCoordinator, transaction: Transaction): void {
  const { order, balances } = transaction
  node.say?.('readEnds', { txid: transaction.txid })
  endWithoutLogging(node, transaction, 'commit', { ...node.dialect.byVotes, reason: null })
  const value = Object.fromEntries(
    accountNames(node.accounts).map((account) => [account, balances.get(account) ?? null]),
  )
  if (order !== null) reply(node, order, { kind: 'done', value })
}

// The participant's side.

/** The shared locks are held. The reply waits only for pending writes of the balances. */
export function readBalances(
  node: AnyParticipant,
  from: NodeId,
  { txid, accounts }: MessageOf<'Read'>,
): void {
  const { balances } = node.durable
  const values = Object.fromEntries(accounts.map((account) => [account, balances.get(account) ?? 0]))
  const answer = { type: 'Values', txid, balances: values } as const
  node.volatile.reading.set(txid, answer)
  node.say?.('balancesRead', { txid, accounts })
  note(node, { kind: 'read', txid, accounts })
  send(node, from, answer)
  setTimer(node, `reading ${txid}`, node.settings.voteTimeoutUs)
}

/** Votes read-only if the locks were held until now, and no if a crash or timeout released them. */
export function voteOnReadOnly(node: AnyParticipant, from: NodeId, txid: Txid): void {
  const { reading, closed } = node.volatile
  if (!reading.delete(txid)) {
    if (isKnown(node, from, txid)) return
    node.say?.('restartedSince', { txid })
    return voteNo(node, from, txid, 'earlier life')
  }
  node.say?.('votesReadOnly', { txid })
  closed.set(txid, 'read')
  cancelTimer(node, `reading ${txid}`)
  note(node, { kind: 'voted', txid, vote: 'read-only', reason: null, writes: [] })
  sendVote(node, from, txid, 'read-only', null)
  release(node, txid)
}

/** The coordinator read the values but requested no vote in time. Aborts, to release the shared locks. */
export function onReadTimeout(node: AnyParticipant, from: NodeId, txid: Txid): void {
  if (!node.volatile.reading.delete(txid)) return
  node.say?.('readExpired', { txid })
  voteNo(node, from, txid, 'given up')
  release(node, txid)
}
