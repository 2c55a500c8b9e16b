/**
 * Reading all balances is a transaction whose shards take shared locks and send the balances with their votes.
 * There is no decision, so the coordinator logs nothing. Its leader confirms with a heartbeat round (Raft's
 * ReadIndex) that no other leader has presumed the transaction aborted and released its locks while the votes
 * arrived (SC-11).
 */
import { queryOperation } from '../_parts/nested.ts'
import { cancelTimer } from '../_parts/effects.ts'
import { shardNames } from './membership.ts'
import { openTransaction, sendDecision } from './commit.ts'
import {
  stepRaft,
  reply,
  type Coordination,
  type ClientRequest,
  type GroupMembership,
  type ShardedNode,
  type Transaction,
} from './state.ts'

export function beginReadOnly(node: ShardedNode, coordination: Coordination, request: ClientRequest): void {
  openTransaction(node, coordination, request, shardNames(node.groups.length - 1), [])
}

/** All shards have voted, so the leader confirms with its group that it still leads. */
export function confirmReadOnly(
  node: ShardedNode,
  membership: GroupMembership,
  transaction: Transaction,
): void {
  transaction.phase = 'confirming'
  cancelTimer(node, `votes ${transaction.txid}`)
  const seq = ++membership.proposalCount
  membership.proposals.set(seq, { kind: 'confirm', txid: transaction.txid })
  const client = `${node.self}@${membership.leads}`
  const operation = queryOperation(membership.group.name)
  stepRaft(node, membership, { kind: 'requested', nowUs: node.nowUs, client, seq, operation })
}

export function onConfirmed(node: ShardedNode, txid: string): void {
  const transaction = node.coordination?.transactions.get(txid)
  if (transaction?.phase !== 'confirming') return
  node.coordination!.transactions.delete(txid)
  const value = Object.fromEntries([...transaction.balances].sort(([a], [b]) => (a < b ? -1 : 1)))
  if (transaction.order !== null) reply(node, transaction.order, { kind: 'done', value })
  // Nothing was changed, so an Abort releases the locks.
  for (const group of transaction.participants) sendDecision(node, group, txid, 'Abort')
}
