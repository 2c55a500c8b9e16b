import { assert } from '../../base/assert.ts'
import { unreachable } from '../../base/unreachable.ts'
import { enqueue } from '../../model/algorithms/admission-queue.ts'
import { bankProblem } from '../../model/clients/bank.ts'
import type { Effect } from '../../model/effect.ts'
import type { Input } from '../../model/input.ts'
import type { GroupDone, GroupReply } from '../_parts/nested.ts'
import { note } from '../_parts/effects.ts'
import { onBackoffTimer, onRetry, onVoteTimeout, otherLeader, watchLeadership } from './failover.ts'
import { targetGroupOf, learnLeader, forwardToLeader, redirectTarget, coordinatorName } from './membership.ts'
import type { InterGroupMessage, ShardedMessage } from './messages.ts'
import {
  acknowledge,
  sendOutcome,
  beginQueuedRequests,
  onAck,
  onDecided,
  onDecision,
  onPrepare,
  onVote,
  vote,
  voteFromMemory,
} from './commit.ts'
import { onConfirmed } from './read.ts'
import { onStarted } from './recovery.ts'
import { roleOf } from './describe.ts'
import {
  coordinatorDataOf,
  dataOf,
  stepRaft,
  nested,
  reply,
  resultOf,
  type GroupMembership,
  type ShardedNode,
} from './state.ts'

type ShardedInput = Input<ShardedMessage>
type InnerInput = Parameters<typeof stepRaft>[2]

/** Dispatches an input to its group, then handles the results of newly applied entries. */
export function step(node: ShardedNode, input: ShardedInput): Effect<ShardedMessage>[] {
  node.nowUs = input.nowUs
  node.effects = []
  dispatch(node, input)
  drainQueues(node)
  beginQueuedRequests(node)
  drainQueues(node)
  noteRole(node)
  return node.effects
}

/** Handles the node's internal messages until none are left. */
function drainQueues(node: ShardedNode): void {
  for (;;) {
    const next = node.answers.shift()
    if (next !== undefined) {
      onRaftReply(node, next.part, next.answer)
      continue
    }
    const localMessage = node.ownMail.shift()
    if (localMessage === undefined) return
    onMessage(node, localMessage)
  }
}

function dispatch(node: ShardedNode, input: ShardedInput): void {
  const { nowUs } = input
  switch (input.kind) {
    case 'started':
      for (const membership of node.parts.values())
        stepMembership(node, membership, { kind: 'started', nowUs, incarnation: input.incarnation })
      return onStarted(node)
    case 'received': {
      const { from, message } = input
      if (!nested.isInner(message)) return onMessage(node, message)
      return stepGroup(node, message.group, { kind: 'received', nowUs, from, message: message.message })
    }
    case 'fired': {
      const dot = input.timer.indexOf('.')
      const group = input.timer.slice(0, Math.max(0, dot))
      if (!node.parts.has(group)) return onTimer(node, input.timer)
      return stepGroup(node, group, { kind: 'fired', nowUs, timer: input.timer.slice(dot + 1) })
    }
    case 'requested':
      return onRequested(node, input)
    case 'persisted': {
      const { group, done } = input.done as unknown as GroupDone
      return stepGroup(node, group, { kind: 'persisted', nowUs, done })
    }
    case 'administered':
      // Membership is fixed, and each group elects its own leader.
      return
    default:
      return unreachable(input)
  }
}

function stepGroup(node: ShardedNode, group: string, input: InnerInput): void {
  const membership = node.parts.get(group)
  if (membership !== undefined) stepMembership(node, membership, input)
}

/** Committed outcomes are noted before any message about them is sent. */
function stepMembership(node: ShardedNode, membership: GroupMembership, input: InnerInput): void {
  stepRaft(node, membership, input)
  noteFacts(node, membership)
  watchLeadership(node, membership)
}

function noteFacts(node: ShardedNode, membership: GroupMembership): void {
  const data = dataOf(membership)
  const { facts } = data
  if (facts.length === 0) return
  data.facts = []
  const group = membership.group.name
  for (const fact of facts) {
    note(node, { ...fact, group })
    const key = `${group} ${fact.txid}`
    if (fact.kind === 'voted' && fact.vote === 'yes')
      node.doubts.set(key, { sinceUs: node.nowUs, isNoted: false })
    if (fact.kind !== 'decided' || fact.at !== 'shard') continue
    const doubt = node.doubts.get(key)
    node.doubts.delete(key)
    if (doubt?.isNoted !== true) continue
    const forUs = node.nowUs - doubt.sinceUs
    note(node, { kind: 'unblocked', about: fact.txid, group, decision: fact.decision, forUs })
  }
}

/** Handles the result of a command that this node proposed and that committed in the same term. */
function onRaftReply(
  node: ShardedNode,
  membership: GroupMembership,
  { seq, reply: answer }: GroupReply,
): void {
  const command = membership.proposals.get(seq)
  if (command === undefined) return
  membership.proposals.delete(seq)
  if (answer.kind !== 'done') return
  const result = resultOf(answer)
  if (command.kind === 'confirm') return onConfirmed(node, command.txid)
  if (command.kind === 'decide') return onDecided(node, command)
  if (command.kind === 'end') return note(node, { kind: 'ended', txid: command.txid })
  if (result?.kind === 'prepared') return vote(node, membership, result)
  if (result?.kind === 'finished' && result.decision === 'commit') acknowledge(node, membership, result.txid)
}

function onMessage(node: ShardedNode, message: InterGroupMessage): void {
  const membership = node.parts.get(targetGroupOf(message))
  if (membership === undefined) return
  learnLeader(node, message)
  if (membership.leads === null) {
    if (message.type === 'Prepare' && membership.hasLed && node.rules.votesFromMemory)
      voteFromMemory(node, membership, message)
    return forwardToLeader(node, message)
  }
  switch (message.type) {
    case 'Prepare':
      return onPrepare(node, membership, message)
    case 'Commit':
    case 'Abort':
      return onDecision(node, membership, message)
    case 'Vote':
      return onVote(node, membership, message)
    case 'Ack':
      return onAck(node, membership, message)
    case 'Inquiry':
      return sendOutcome(node, membership, message.group, message.txid)
    default:
      return unreachable(message)
  }
}

/** SC-12: a retried request is started once, and answered from the log. */
function onRequested(
  node: ShardedNode,
  { client, seq, operation }: ShardedInput & { kind: 'requested' },
): void {
  const membership = node.parts.get(coordinatorName)
  const redirect = (reason: string, to: string | null): void =>
    reply(node, { client, seq }, { kind: 'redirected', reason, to })
  if (membership === undefined) return redirect('not in the coordinator group', redirectTarget(node))
  const { coordination } = node
  if (membership.leads === null || coordination === null)
    return redirect('not the leader', otherLeader(node, membership))
  const last = coordinatorDataOf(membership).sessions.get(client)
  if (last?.seq === seq) return reply(node, { client, seq }, last.reply)
  const problem =
    last !== undefined && seq < last.seq ? 'session has moved on' : bankProblem(operation, node.accounts)
  if (problem !== null) return reply(node, { client, seq }, { kind: 'rejected', reason: problem })
  const activeRequests = [
    ...coordination.orders,
    ...coordination.resting.values(),
    ...[...coordination.transactions.values()].map(({ order }) => order),
  ]
  const isPending = activeRequests.some((order) => order?.client === client && order.seq === seq)
  const isLogged = [...membership.proposals.values()].some(
    (proposal) => proposal.kind === 'decide' && proposal.client === client && proposal.seq === seq,
  )
  if (!isPending && !isLogged)
    enqueue(coordination.orders, { client, seq, operation, attempt: 1, sinceUs: node.nowUs })
}

function onTimer(node: ShardedNode, timer: string): void {
  if (timer === 'retry') return onRetry(node)
  if (timer.startsWith('again ')) return onBackoffTimer(node, timer)
  assert(timer.startsWith('votes '), `${timer} is no timer of sharded commit.`)
  onVoteTimeout(node, timer.slice('votes '.length))
}

/** Notes the most significant role: coordinator leader, shard leader, or replica. */
function noteRole(node: ShardedNode): void {
  const { role, leads, epoch } = roleOf(node)
  const roleAndEpoch = `${role} ${epoch}`
  if (roleAndEpoch === node.role) return
  node.role = roleAndEpoch
  note(node, { kind: 'role', role: `sharded-commit.role.${role}`, leads, epoch })
}
