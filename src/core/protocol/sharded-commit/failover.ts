/** Timeouts, retries and the handling of a leader change in a group. */
import { unreachable } from '../../base/unreachable.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import { leaderTermOf } from '../raft/machine.ts'
import { note, setTimer } from '../_parts/effects.ts'
import { isCoordinatorGroup, sendToGroup, tryNextMember, coordinatorName } from './membership.ts'
import { sendPrepare, commit, abortTransaction, isProposed, propose, sendDecision } from './commit.ts'
import {
  coordinatorDataOf,
  dataOf,
  reply,
  shardDataOf,
  type GroupMembership,
  type ShardedNode,
  type Transaction,
} from './state.ts'

/**
 * Runs after every step of a group's Raft node. Handles this node's gaining the leadership, with its whole log applied,
 * or losing it.
 */
export function watchLeadership(node: ShardedNode, membership: GroupMembership): void {
  const term = leaderTermOf(membership.member.state)
  if (term === membership.leads) return
  if (membership.leads !== null) stepDown(node, membership)
  if (term !== null) takeOver(node, membership, term)
}

/**
 * SC-5: a new leader recovers all open transactions from the log. The previous leader never sent anything that it had
 * only in memory.
 */
function takeOver(node: ShardedNode, membership: GroupMembership, term: number): void {
  membership.leads = term
  membership.hasLed = true
  membership.proposals.clear()
  const data = dataOf(membership)
  const open = 'commits' in data ? data.commits.size : data.prepared.size
  note(node, { kind: 'tookOver', group: membership.group.name, term, open })
  if (!isCoordinatorGroup(membership)) {
    syncInDoubt(node, membership)
    return inquireAboutInDoubt(node, membership, 0)
  }
  const transactions = new Map<Txid, Transaction>()
  if (node.rules.readsLog) {
    for (const [txid, participants] of coordinatorDataOf(membership).commits) {
      transactions.set(txid, recoveredCommit(node, txid, participants))
      for (const group of participants) sendDecision(node, group, txid, 'Commit')
    }
  }
  node.coordination = { term, count: 0, transactions, orders: [], resting: new Map() }
}

/** A commit recovered from the log. Its client already has the reply, or will retry. */
function recoveredCommit(node: ShardedNode, txid: Txid, participants: readonly string[]): Transaction {
  return {
    txid,
    order: null,
    participants,
    changes: [],
    reading: false,
    phase: 'committed',
    votes: new Map(),
    acks: new Set(),
    balances: new Map(),
    askedUs: node.nowUs,
  }
}

/** A snapshot may have added or decided in-doubt transactions without a note. */
function syncInDoubt(node: ShardedNode, membership: GroupMembership): void {
  const { name } = membership.group
  const { prepared } = shardDataOf(membership)
  for (const key of node.doubts.keys()) {
    const [group, txid] = key.split(' ') as [string, string]
    if (group === name && !prepared.has(txid)) node.doubts.delete(key)
  }
  for (const txid of prepared.keys()) {
    const key = `${name} ${txid}`
    if (!node.doubts.has(key)) node.doubts.set(key, { sinceUs: node.nowUs, isNoted: false })
  }
}

/** Redirects clients to the next leader, except those whose decision is being replicated and may still commit. */
function stepDown(node: ShardedNode, membership: GroupMembership): void {
  membership.leads = null
  membership.proposals.clear()
  if (!isCoordinatorGroup(membership) || node.coordination === null) return
  const { transactions, orders, resting } = node.coordination
  node.coordination = null
  const voting = [...transactions.values()].filter(
    ({ phase }) => phase === 'voting' || phase === 'confirming',
  )
  for (const request of [...voting.map((transaction) => transaction.order), ...orders, ...resting.values()]) {
    if (request === null) continue
    reply(node, request, {
      kind: 'redirected',
      reason: 'no longer the leader',
      to: otherLeader(node, membership),
    })
  }
}

export function otherLeader(node: ShardedNode, membership: GroupMembership): NodeId | null {
  const { leader } = membership.member.state
  return leader === node.self ? null : leader
}

/** SC-6: the vote timeout fired with a vote missing. */
export function onVoteTimeout(node: ShardedNode, txid: Txid): void {
  const membership = node.parts.get(coordinatorName)
  const transaction = node.coordination?.transactions.get(txid)
  if (membership === undefined || transaction?.phase !== 'voting') return
  // The decision must go to the replica that got the Prepare, because that replica may hold locks. Other members are
  // tried only afterwards.
  if (node.rules.onVoteTimeout === 'commit' && !transaction.reading) commit(node, membership, transaction)
  else abortTransaction(node, membership, transaction, 'no vote in time')
  for (const group of transaction.participants) if (!transaction.votes.has(group)) tryNextMember(node, group)
}

/** Requeues a request whose backoff after a lock conflict has ended. */
export function onBackoffTimer(node: ShardedNode, timer: string): void {
  const request = node.coordination?.resting.get(timer)
  if (request === undefined) return
  node.coordination!.resting.delete(timer)
  node.coordination!.orders.unshift(request)
}

/** Resends unanswered requests to the group's next member. */
export function onRetry(node: ShardedNode): void {
  setTimer(node, 'retry', node.settings.retryUs)
  for (const membership of node.parts.values()) {
    if (membership.leads === null) continue
    if (isCoordinatorGroup(membership)) resendRequests(node)
    else inquireAboutInDoubt(node, membership, node.settings.inquiryTimeoutUs)
  }
}

function resendRequests(node: ShardedNode): void {
  const unresponsiveGroups = new Set<string>()
  for (const transaction of node.coordination?.transactions.values() ?? []) {
    const { phase, participants, votes, acks, askedUs } = transaction
    if (node.nowUs - askedUs < node.settings.retryUs) continue
    if (phase !== 'voting' && phase !== 'committed') continue
    transaction.askedUs = node.nowUs
    for (const group of participants) {
      if (phase === 'voting' ? votes.has(group) : acks.has(group)) continue
      if (!unresponsiveGroups.has(group)) tryNextMember(node, group)
      unresponsiveGroups.add(group)
      if (phase === 'voting') sendPrepare(node, transaction, group)
      else sendDecision(node, group, transaction.txid, 'Commit')
    }
  }
}

/** SC-8: a shard in doubt may neither commit nor abort, so its leader asks the coordinator group. */
function inquireAboutInDoubt(node: ShardedNode, membership: GroupMembership, afterUs: number): void {
  const { name } = membership.group
  const inDoubt = [...shardDataOf(membership).prepared].filter(
    ([txid]) => node.nowUs - (node.doubts.get(`${name} ${txid}`)?.sinceUs ?? 0) >= afterUs,
  )
  if (inDoubt.length > 0 && afterUs > 0) tryNextMember(node, coordinatorName)
  for (const [txid, record] of inDoubt) {
    const doubt = node.doubts.get(`${name} ${txid}`)
    if (isProposed(membership, 'finish', txid)) continue
    switch (node.rules.onDoubt) {
      case 'abort':
      case 'commit':
        if (afterUs > 0) propose(node, membership, { kind: 'finish', txid, decision: node.rules.onDoubt })
        continue
      case 'ask':
        break
      default:
        unreachable(node.rules.onDoubt)
    }
    if (doubt !== undefined && !doubt.isNoted && afterUs > 0) {
      doubt.isNoted = true
      note(node, { kind: 'blocked', about: txid, group: name, accounts: record.accounts })
    }
    sendToGroup(node, { type: 'Inquiry', group: name, by: node.self, txid })
  }
}
