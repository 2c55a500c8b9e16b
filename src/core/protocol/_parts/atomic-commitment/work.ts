/** A participant's handling of read and prepare requests. Both begin by acquiring locks. */
import type { NodeId } from '../../../model/identity.ts'
import { acquireLocks } from './locks.ts'
import { raiseFloor } from './log.ts'
import type { MessageOf, VoteRequest } from './messages.ts'
import { readBalances, voteOnReadOnly } from './read-only-transactions.ts'
import type { AnyParticipant } from './state.ts'
import { isKnown, prepareLocally, voteNo } from './votes.ts'

export function onReadOrVoteRequest(
  node: AnyParticipant,
  from: NodeId,
  message: MessageOf<'Read'> | VoteRequest,
): void {
  const { txid, life, floor } = message
  raiseFloor(node, floor)
  if (message.type !== 'Read' && message.readOnly) return voteOnReadOnly(node, from, txid)
  if (isKnown(node, from, txid)) return
  if (life !== node.durable.life) {
    node.say?.('restartedSince', { txid })
    return voteNo(node, from, txid, 'earlier life')
  }
  const [accounts, mode] =
    message.type === 'Read'
      ? ([message.accounts, 'shared'] as const)
      : ([message.changes.map(({ account }) => account), 'exclusive'] as const)
  if (acquireLocks(node, { from, message }, accounts, mode)) return
  node.say?.('lockTaken', { txid, accounts })
  voteNo(node, from, txid, 'late')
}

/** Runs the work whose locks were granted in this step. That may release locks and so unblock more work. */
export function runGrantedWork(node: AnyParticipant): void {
  const { granted } = node.volatile
  for (let work = granted.shift(); work !== undefined; work = granted.shift()) {
    const { from, message } = work
    if (message.type === 'Read') readBalances(node, from, message)
    else prepareLocally(node, from, message)
  }
}
