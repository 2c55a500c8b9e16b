import type { NodeId } from '../../model/identity.ts'
import type { AdminCommand } from '../../model/input.ts'
import { note } from '../_parts/effects.ts'
import { abortTransfer, becomeFollower } from './election.ts'
import type { RejectionReason } from './messages.ts'
import { appendAsLeader, replicateTo } from './replication.ts'
import {
  hasCommittedInTerm,
  isJoint,
  lastIndex,
  type Leadership,
  type Progress,
  type RaftNode,
} from './state.ts'

/** The cluster membership. `outgoing` is empty except in a joint configuration, where both majorities are needed. */
export type Configuration = {
  readonly voters: readonly NodeId[]
  readonly outgoing: readonly NodeId[]
  /** Learners receive the log and answer vote requests, but do not count towards a quorum. */
  readonly learners: readonly NodeId[]
  /** Outgoing voters that become learners when the joint configuration is left. */
  readonly learnersNext: readonly NodeId[]
}

export interface Change {
  readonly kind: 'voter' | 'learner' | 'remove'
  readonly node: NodeId
}

/**
 * The resulting configuration, or the reason for refusing the change. The wording is that of etcd's configuration
 * tests.
 */
export type ChangeResult =
  | { readonly kind: 'changed'; readonly configuration: Configuration }
  | { readonly kind: 'refused'; readonly reason: ChangeProblem }

export type ChangeProblem =
  | 'no voters left'
  | 'more than one voter changed'
  | 'simple change in joint config'
  | 'already joint'
  | 'not joint'

/** All nodes vote, or the first `initialVoters` of them when that is not 0. */
export function initialConfiguration(nodes: readonly NodeId[], initialVoters: number): Configuration {
  const voters = initialVoters === 0 ? [...nodes] : nodes.slice(0, initialVoters)
  return { voters, outgoing: [], learners: [], learnersNext: [] }
}

/** A single-server change (dissertation, section 4.1): the voter sets differ by at most one node. */
export function simpleChange(from: Configuration, changes: readonly Change[]): ChangeResult {
  if (isJoint(from)) return refused('simple change in joint config')
  const configuration = applyChanges(from, changes)
  if (configuration.voters.length === 0) return refused('no voters left')
  if (difference(from.voters, configuration.voters) > 1) return refused('more than one voter changed')
  return { kind: 'changed', configuration }
}

/** The first half of a joint change (paper, section 6). */
export function enterJoint(from: Configuration, changes: readonly Change[]): ChangeResult {
  if (isJoint(from)) return refused('already joint')
  const configuration = applyChanges({ ...from, outgoing: from.voters }, changes)
  if (configuration.voters.length === 0 || from.voters.length === 0) return refused('no voters left')
  return { kind: 'changed', configuration }
}

/** The second half of a joint change. */
export function leaveJoint(from: Configuration): ChangeResult {
  if (!isJoint(from)) return refused('not joint')
  const learners = [...from.learners, ...from.learnersNext]
  return { kind: 'changed', configuration: { voters: from.voters, outgoing: [], learners, learnersNext: [] } }
}

/** Whether a transition is legal: a single-server change, or entering or leaving a joint configuration. */
export function isOneStep(before: Configuration, after: Configuration): boolean {
  const same = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
    a.length === b.length && a.every((node) => b.includes(node))
  if (isJoint(after)) return !isJoint(before) && same(after.outgoing, before.voters)
  if (isJoint(before)) return same(after.voters, before.voters)
  const removed = before.voters.filter((node) => !after.voters.includes(node))
  const added = after.voters.filter((node) => !before.voters.includes(node))
  const changes = [
    ...removed.map((node) => ({ kind: 'remove', node }) as const),
    ...added.map((node) => ({ kind: 'voter', node }) as const),
  ]
  return simpleChange(before, changes).kind === 'changed'
}

export function isVoter(configuration: Configuration, node: NodeId): boolean {
  return configuration.voters.includes(node) || configuration.outgoing.includes(node)
}

export function members({ voters, outgoing, learners }: Configuration): readonly NodeId[] {
  if (outgoing.length === 0 && learners.length === 0) return voters
  return [...new Set([...voters, ...outgoing, ...learners])]
}

/** The nodes whose votes count. */
export function allVoters({ voters, outgoing }: Configuration): readonly NodeId[] {
  return outgoing.length === 0 ? voters : [...new Set([...voters, ...outgoing])]
}

type QuorumSize = (voters: number) => number

/** Whether the agreeing voters are a quorum, and in a joint configuration a quorum of each half. */
export function hasQuorum(
  { voters, outgoing }: Configuration,
  size: QuorumSize,
  agrees: (node: NodeId) => boolean,
): boolean {
  const enough = (half: readonly NodeId[]): boolean => half.filter(agrees).length >= size(half.length)
  return enough(voters) && (outgoing.length === 0 || enough(outgoing))
}

/** The largest value that a quorum has reached: commit index from match indexes, confirmed round from rounds. */
export function quorumValue(
  { voters, outgoing }: Configuration,
  size: QuorumSize,
  valueOf: (node: NodeId) => number,
): number {
  const reached = kthLargest(voters.map(valueOf), size(voters.length))
  return outgoing.length === 0
    ? reached
    : Math.min(reached, kthLargest(outgoing.map(valueOf), size(outgoing.length)))
}

/** 0 if there are fewer than k values. Sorts in place, by insertion: the lists are short and this runs for every response. */
function kthLargest(values: number[], k: number): number {
  for (let i = 1; i < values.length; i++) {
    const value = values[i]!
    let slot = i
    for (; slot > 0 && values[slot - 1]! < value; slot--) values[slot] = values[slot - 1]!
    values[slot] = value
  }
  return values[k - 1] ?? 0
}

/** The configuration in effect: the last one in the log, committed or not (paper, section 6). */
export function configurationOf(node: RaftNode): Configuration {
  return node.configurations[node.configurations.length - 1]!.configuration
}

/** The configuration that was in effect at an index. */
export function configurationAt(node: RaftNode, index: number): Configuration {
  return (node.configurations.findLast((entry) => entry.index <= index) ?? node.configurations[0]!)
    .configuration
}

/** Adopts a configuration entry that was appended to the log. */
export function adoptConfiguration(node: RaftNode, index: number, configuration: Configuration): void {
  node.configurations.push({ index, configuration })
  onConfigured(node, index, configuration)
}

/** Reverts to the preceding configuration after the log was truncated from an index on. */
export function revertConfigurations(node: RaftNode, from: number): void {
  const before = node.configurations.length
  while (node.configurations.length > 1 && node.configurations[node.configurations.length - 1]!.index >= from)
    node.configurations.pop()
  if (node.configurations.length === before) return
  const { index, configuration } = node.configurations[node.configurations.length - 1]!
  onConfigured(node, index, configuration)
}

/** A new leader's initial replication progress for the other members. */
export function initialProgress(node: RaftNode, next: number): Map<NodeId, Progress> {
  const others = members(configurationOf(node)).filter((member) => member !== node.self)
  return new Map(others.map((member) => [member, probeProgress(node, next)]))
}

/** Handles an operator's membership change. */
export function onMembershipCommand(
  node: RaftNode,
  command: AdminCommand & { kind: 'addMember' | 'addLearner' | 'removeMember' },
): void {
  const reason = rejectionReasonOf(node)
  if (reason !== null) return rejectCommand(node, reason, command.node)
  const current = configurationOf(node)
  const kind = { addMember: 'voter', addLearner: 'learner', removeMember: 'remove' } as const
  const change: Change = { kind: kind[command.kind], node: command.node }
  if (isNoOpChange(current, change)) return rejectCommand(node, 'noChange', command.node)
  const result =
    node.settings.membership === 'joint' ? enterJoint(current, [change]) : simpleChange(current, [change])
  if (result.kind === 'refused') return rejectCommand(node, 'noVotersLeft', command.node)
  propose(node, result.configuration)
}

/**
 * Handles a commit index increase: the leader leaves a committed joint configuration, and steps down if it is not a
 * voter of the new one.
 */
export function onConfigurationCommitted(node: RaftNode): void {
  const { index, configuration } = node.configurations[node.configurations.length - 1]!
  if (node.leadership === null || index > node.commit) return
  if (isJoint(configuration)) {
    const result = leaveJoint(configuration)
    if (result.kind === 'changed') propose(node, result.configuration)
  } else if (!configuration.voters.includes(node.self)) {
    becomeFollower(node, node.term, null)
  }
}

function rejectionReasonOf(node: RaftNode): RejectionReason | null {
  if (node.leadership === null) return 'notLeader'
  if (!node.rules.mayChangeMembership(hasCommittedInTerm(node))) return 'noCommitInTerm'
  const { index, configuration } = node.configurations[node.configurations.length - 1]!
  return index > node.commit || isJoint(configuration) ? 'changeUnderWay' : null
}

export function rejectCommand(node: RaftNode, reason: RejectionReason, target: NodeId | null): void {
  note(node, { kind: 'changeRefused', reason, node: target })
}

function propose(node: RaftNode, configuration: Configuration): void {
  appendAsLeader(node, { term: node.term, kind: 'configuration', configuration })
}

function isNoOpChange({ voters, learners }: Configuration, { kind, node }: Change): boolean {
  if (kind === 'voter') return voters.includes(node)
  if (kind === 'learner') return learners.includes(node)
  return !voters.includes(node) && !learners.includes(node)
}

function onConfigured(node: RaftNode, index: number, configuration: Configuration): void {
  note(node, { kind: 'configured', index, configuration })
  const { leadership } = node
  if (leadership === null) return
  for (const member of members(configuration)) trackMember(node, leadership, member)
  if (leadership.transferTo !== null && !isVoter(configuration, leadership.transferTo)) abortTransfer(node)
}

/** Starts replicating to a member. */
export function trackMember(node: RaftNode, leadership: Leadership, member: NodeId): void {
  if (member === node.self || leadership.progress.has(member)) return
  leadership.progress.set(member, probeProgress(node, lastIndex(node)))
  replicateTo(node, member)
}

/** The leader keeps replicating to a removed node until that node has committed its own removal. */
export function hasLeft(node: RaftNode, member: NodeId, commit: number): boolean {
  const { index, configuration } = node.configurations[node.configurations.length - 1]!
  return commit >= index && !members(configuration).includes(member)
}

function probeProgress(node: RaftNode, next: number): Progress {
  const { nowUs } = node
  return {
    match: 0,
    next: Math.max(1, next),
    mode: 'probe',
    inFlight: [],
    sentRound: 0,
    heardUs: nowUs,
    ackedRound: 0,
    verifiesMatch: false,
    snapshotSent: null,
  }
}

/** Applies the changes in order, as etcd's confchange package does. */
function applyChanges(from: Configuration, changes: readonly Change[]): Configuration {
  const voters = new Set(from.voters)
  const learners = new Set(from.learners)
  const learnersNext = new Set(from.learnersNext)
  for (const { kind, node } of changes) {
    if (kind === 'learner' && (learners.has(node) || learnersNext.has(node))) continue
    voters.delete(node)
    learners.delete(node)
    learnersNext.delete(node)
    if (kind === 'voter') voters.add(node)
    // Still a voter of the outgoing half: a node cannot be voter and learner at once.
    if (kind === 'learner') (from.outgoing.includes(node) ? learnersNext : learners).add(node)
  }
  return {
    voters: sortedIds(voters),
    outgoing: from.outgoing,
    learners: sortedIds(learners),
    learnersNext: sortedIds(learnersNext),
  }
}

function sortedIds(nodes: ReadonlySet<NodeId>): NodeId[] {
  return [...nodes].sort((a, b) => Number(a.slice(1)) - Number(b.slice(1)))
}

function difference(a: readonly NodeId[], b: readonly NodeId[]): number {
  return a.filter((node) => !b.includes(node)).length + b.filter((node) => !a.includes(node)).length
}

function refused(reason: ChangeProblem): ChangeResult {
  return { kind: 'refused', reason }
}
