/**
 * Says what the coordinator is waiting for with a request. The coordinator and each shard are Raft groups, and a node may be
 * a member of several. Whenever a group must log something, the wait is that of the node's Raft member in that group.
 */
import type { NodeId } from '../../model/identity.ts'
import type { RequestSubject, Wait, WaitSource, WaitSubject } from '../../model/wait.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { queryOperation } from '../_parts/nested.ts'
import {
  fromNodes,
  fromOwnWait,
  fromTimer,
  isFor,
  majorityAmong,
  redirecting,
  waiting,
} from '../_parts/waits.ts'
import { coordinatorName, nextRedirectTarget } from './membership.ts'
import {
  nested,
  type Coordination,
  type GroupMembership,
  type ShardedNode,
  type Transaction,
} from './state.ts'

export function waitOf(node: ShardedNode, subject: WaitSubject): Wait | null {
  if (subject.kind === 'group') {
    const membership = node.parts.get(subject.group)
    return membership === undefined ? null : logWait(membership)
  }
  const membership = node.parts.get(coordinatorName)
  const { coordination } = node
  const isCoordinator = membership !== undefined && coordination !== null
  if (!isCoordinator) return subject.kind === 'request' ? refusalWait(node, membership, subject) : null
  if (subject.kind === 'request') return requestWait(node, membership, coordination, subject)
  const transaction = subject.kind === 'transaction' ? coordination.transactions.get(subject.txid) : undefined
  return transaction === undefined ? null : transactionWait(node, membership, transaction)
}

/** A node that does not coordinate redirects the request, or refuses it until the coordinator's group has a leader. */
function refusalWait(
  node: ShardedNode,
  membership: GroupMembership | undefined,
  request: RequestSubject,
): Wait | null {
  const leader = membership === undefined ? nextRedirectTarget(node) : membership.member.state.leader
  // A member of the coordinator's group follows its leader until its election timeout fires.
  const following = membership && ({ reason: 'timeout', timeoutAt: node.self } as const)
  if (leader !== null && leader !== node.self)
    return redirecting(
      textFor('wait.shared.refers', { node: node.self, to: leader }),
      { to: leader, request },
      following,
    )
  const election = membership === undefined ? null : logWait(membership)
  return election === null ? null : { ...election, refuses: true }
}

/** The request is in an open transaction, is being rejected, is backing off before a retry, or is queued. */
function requestWait(
  node: ShardedNode,
  membership: GroupMembership,
  { transactions, orders: queued, resting: backingOff }: Coordination,
  request: RequestSubject,
): Wait | null {
  const open = [...transactions.values()].filter(({ phase }) => phase !== 'committed')
  const transaction = open.find(({ order }) => order !== null && isFor(request, order))
  if (transaction !== undefined) return transactionWait(node, membership, transaction)
  // SC-12: a rejection is logged before it is sent.
  const proposals = [...membership.proposals.values()]
  const isRejected = proposals.some((proposal) => proposal.kind === 'decide' && isFor(request, proposal))
  if (isRejected) return logWait(membership)
  const backOffTimer = [...backingOff].find(([, order]) => isFor(request, order))?.[0]
  if (backOffTimer !== undefined)
    return waiting(textFor('wait.sharded-commit.backOff', { node: node.self }), [fromTimer(backOffTimer)], {
      reason: 'contention',
    })
  if (!queued.some((order) => isFor(request, order))) return null
  const sources = open.map(({ txid }) => fromOwnWait({ kind: 'transaction', txid }))
  return waiting(textFor('wait.sharded-commit.queue', { node: node.self }), sources, { reason: 'contention' })
}

function transactionWait(
  node: ShardedNode,
  membership: GroupMembership,
  transaction: Transaction,
): Wait | null {
  const { txid, phase } = transaction
  if (phase === 'committed') return null
  if (phase === 'deciding') return logWait(membership)
  if (phase === 'confirming') return confirmationWait(node, membership, txid)
  return votesWait(node, membership, transaction)
}

function votesWait(node: ShardedNode, membership: GroupMembership, transaction: Transaction): Wait {
  const { txid, participants, votes } = transaction
  const missing = participants.filter((shard) => !votes.has(shard))
  // These are shards, but the sources are their replicas, so the wait has no `count`.
  const text = textFor('wait.sharded-commit.votes', {
    node: node.self,
    txid,
    shard: missing[0] ?? '',
    has: votes.size,
    needs: participants.length,
  })
  const needs = missing.map((shard) => majorityAmong(membersOf(node, shard)))
  const alsoEndedBy = [fromTimer(`votes ${txid}`), ...unexpectedVotes(node, membership, transaction)]
  return waiting(
    text,
    missing.flatMap((shard) => votersOf(node, shard)),
    { needs, alsoEndedBy },
  )
}

/** The votes that may come from another node than a replica of a shard that has not voted. */
function unexpectedVotes(
  node: ShardedNode,
  membership: GroupMembership,
  { votes }: Transaction,
): WaitSource[] {
  // A replica of the coordinator forwards a vote that it gets.
  const forwarded = fromNodes(
    membership.group.members.filter((member) => member !== node.self),
    ['Vote'],
  )
  // With one of these injected bugs, a shard votes before its log has the vote, and may later send a different one.
  const mayVoteAgain = node.rules.votesBeforeCommitted || node.rules.votesFromMemory
  const secondVotes = mayVoteAgain ? [...votes.keys()].flatMap((shard) => votersOf(node, shard)) : []
  return [...forwarded, ...secondVotes]
}

/**
 * Whichever replica leads the shard sends its vote, once the shard's log has it. If this node is one of the replicas, its
 * own wait for that log is a source too.
 */
function votersOf(node: ShardedNode, shard: string): WaitSource[] {
  const about = { kind: 'group', group: shard } as const
  return membersOf(node, shard).flatMap((member) =>
    member === node.self ? fromOwnWait(about) : fromNodes([member], ['Vote'], about),
  )
}

function membersOf({ groups }: ShardedNode, shard: string): readonly NodeId[] {
  return groups.find(({ name }) => name === shard)!.members
}

/** SC-11: the coordinator confirms that it still leads, by a read in its own Raft group. */
function confirmationWait({ self }: ShardedNode, membership: GroupMembership, txid: string): Wait | null {
  const { proposals, member, leads: term, group } = membership
  const seq = [...proposals].find(([, one]) => one.kind === 'confirm' && one.txid === txid)?.[0]
  if (seq === undefined) return null
  // The node submits its reads under this client name.
  return nested.waitOf(member, {
    kind: 'request',
    client: `${self}@${term}`,
    seq,
    operation: queryOperation(group.name),
  })
}

function logWait({ member, group }: GroupMembership): Wait | null {
  return nested.waitOf(member, { kind: 'group', group: group.name })
}
