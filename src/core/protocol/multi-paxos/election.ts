/** Leader election: suspicion, pre-vote, phase 1 for all slots, and heartbeats. */
import { ballotNumber, compareBallots, type Ballot } from '../../model/algorithms/ballot.ts'
import type { NodeId } from '../../model/identity.ts'
import { cancelTimer, note, persist, send, sendEarly, setTimer } from '../_parts/effects.ts'
import type { Command, DoneTag, MessageOf, ReportedVote } from './messages.ts'
import { flush, learnFromProposer, propose, resendLost } from './replication.ts'
import { beginRound, redirectPendingReads, longestSilentPeer } from './read.ts'
import { askForChosen, askForRepair, clearLog } from './recovery.ts'
import {
  acceptorRow,
  bitOf,
  countResponse,
  isIsolated,
  suspicionTicks,
  type Candidacy,
  type PaxosOutbox,
  type Leadership,
  type PaxosState,
  type Peer,
} from './state.ts'

/** The maximum factor by which consecutive failed campaigns widen the timeout range. */
const backOffFactorMax = 8

/** The suspicion timer fired. If it is lazy, a follower that has heard from a proposer in the meantime keeps waiting. */
export function onSuspectTimer(state: PaxosState, nowUs: number, outbox: PaxosOutbox): void {
  const { role, heardUs, leader } = state.volatile
  if (role.kind === 'leader') return
  if (state.volatile.repair !== null) {
    askForRepair(state, outbox)
    return setSuspectTimer(state, 0, outbox)
  }
  if (state.volatile.preVotes !== null) return requestPreVotes(state, outbox)
  if (role.kind === 'candidate') state.volatile.attempts++
  else {
    const silentUs = nowUs - heardUs
    if (!state.settings.resetsTimer && silentUs < state.settings.suspectUs)
      return setSuspectTimer(state, silentUs, outbox)
    note(outbox, {
      kind: 'suspected',
      leader,
      ballot: state.durable.promised ?? { round: 0, node: state.self },
    })
  }
  if (state.settings.backOff && state.volatile.attempts > 0 && state.quorum > 1)
    requestPreVotes(state, outbox)
  else becomeCandidate(state, outbox)
}

/** MPAXOS-19: a node that cannot receive would otherwise pre-empt every leader with ever higher ballots. */
function requestPreVotes(state: PaxosState, outbox: PaxosOutbox): void {
  const { suspectUs } = state.settings
  state.volatile.preVotes = { voters: bitOf(state, state.self), count: 1 }
  for (const to of state.peers) sendEarly(outbox, to, { type: 'PreVote' })
  setTimer(outbox, 'suspect', suspectUs, 2 * suspectUs)
}

export function onPreVote(state: PaxosState, from: NodeId, nowUs: number, outbox: PaxosOutbox): void {
  const { role, heardUs, repair } = state.volatile
  if (repair !== null || role.kind === 'leader' || nowUs - heardUs < state.settings.suspectUs) return
  sendEarly(outbox, from, { type: 'PreVoteGranted', promised: state.durable.promised })
}

/** A late grant of an earlier pre-vote counts too: at worst it starts a campaign, which is always safe. */
export function onPreVoteGranted(
  state: PaxosState,
  from: NodeId,
  { promised }: MessageOf<'PreVoteGranted'>,
  outbox: PaxosOutbox,
): void {
  const { volatile } = state
  if (volatile.preVotes === null) return
  volatile.seenRound = Math.max(volatile.seenRound, promised?.round ?? 0)
  countResponse(state, volatile.preVotes, bitOf(state, from))
  if (volatile.preVotes.count >= state.quorum) becomeCandidate(state, outbox)
}

/**
 * Sets the next timeout, counted from the last message of a proposer. It is randomized, and wider after failures
 * (MPAXOS-13).
 */
export function setSuspectTimer(state: PaxosState, silentUs: number, outbox: PaxosOutbox): void {
  const { suspectUs, backOff } = state.settings
  const factor = backOff ? Math.min(2 ** state.volatile.attempts, backOffFactorMax) : 1
  const fromUs = Math.max(0, suspectUs - silentUs)
  setTimer(outbox, 'suspect', fromUs, fromUs + suspectUs * factor)
}

function hearProposer(state: PaxosState, nowUs: number, outbox: PaxosOutbox): void {
  const { volatile, settings } = state
  volatile.heardUs = nowUs
  // Under repair, the timer repeats the node's request.
  if (settings.resetsTimer && volatile.role.kind === 'follower' && volatile.repair === null)
    setSuspectTimer(state, 0, outbox)
}

/** Phase 1: picks a ballot above all that this node has seen, and persists it before sending it (MPAXOS-1). */
function becomeCandidate(state: PaxosState, outbox: PaxosOutbox): void {
  const { durable, volatile, self, peers } = state
  const round = Math.max(durable.maxRound, durable.promised?.round ?? 0, volatile.seenRound) + 1
  const ballot: Ballot = { round, node: self }
  durable.maxRound = round
  durable.promised = ballot
  const fromSlot = volatile.executed + 1
  volatile.role = { kind: 'candidate', ballot, fromSlot, promises: [], answers: { voters: 0, count: 0 } }
  volatile.leader = null
  volatile.preVotes = null
  const done: DoneTag = { kind: 'promised', round }
  const write = { kind: 'put', table: 'acceptor', key: 'self', value: acceptorRow(state) } as const
  persist(outbox, [write], done)
  noteRole(state, outbox)
  for (const to of peers) send(outbox, to, { type: 'Prepare', ballot, fromSlot })
  setSuspectTimer(state, 0, outbox)
}

/** An acceptor promises to vote in no lower ballot, and reports its votes (MPAXOS-2). */
export function onPrepare(
  state: PaxosState,
  from: NodeId,
  prepare: MessageOf<'Prepare'>,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { durable, volatile } = state
  const { ballot, fromSlot } = prepare
  const order = compareBallots(ballot, durable.promised)
  if (order < 0) return sendNack(state, from, ballot, outbox)
  // MPAXOS-16: a node under repair could not report all its votes.
  if (volatile.repair !== null) return
  hearProposer(state, nowUs, outbox)
  volatile.preVotes = null
  if (order > 0) {
    durable.promised = ballot
    volatile.leader = null
    const write = { kind: 'put', table: 'acceptor', key: 'self', value: acceptorRow(state) } as const
    persist(outbox, [write])
  }
  const chosenUpTo = volatile.executed
  const votes: ReportedVote[] = []
  for (const [slot, vote] of durable.slots)
    if (slot > chosenUpTo && slot >= fromSlot) votes.push({ slot, ...vote })
  votes.sort((a, b) => a.slot - b.slot)
  send(outbox, from, { type: 'Promise', ballot, fromSlot, chosenUpTo, votes })
  if (order > 0) yieldTo(state, ballot, nowUs, true, outbox)
}

export function onPromise(
  state: PaxosState,
  from: NodeId,
  promise: MessageOf<'Promise'>,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { role } = state.volatile
  if (role.kind !== 'candidate' || compareBallots(role.ballot, promise.ballot) !== 0) return
  if (!countResponse(state, role.answers, bitOf(state, from))) return
  role.promises.push({ from, promise })
  leadWhenPromised(state, nowUs, outbox)
}

/** The candidate's own promise counts only now that it is durable. */
export function onPersistedPromise(
  state: PaxosState,
  done: DoneTag & { kind: 'promised' },
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { role } = state.volatile
  if (role.kind !== 'candidate' || role.ballot.round !== done.round) return
  if (countResponse(state, role.answers, bitOf(state, state.self))) leadWhenPromised(state, nowUs, outbox)
}

/**
 * Phase 1 ends when a quorum has promised and this node has learned every slot that the quorum knows to be chosen
 * (MPAXOS-5).
 */
export function leadWhenPromised(state: PaxosState, nowUs: number, outbox: PaxosOutbox): void {
  const { role, executed } = state.volatile
  if (role.kind !== 'candidate' || role.answers.count < state.quorum) return
  const mostAdvanced = role.promises.reduce<Candidacy['promises'][number] | null>(
    (best, candidate) =>
      candidate.promise.chosenUpTo > (best?.promise.chosenUpTo ?? executed) ? candidate : best,
    null,
  )
  if (mostAdvanced === null) becomeLeader(state, role, nowUs, outbox)
  else askForChosen(state, mostAdvanced.from, nowUs, outbox)
}

/** Proposes for every open slot: the reported value (MPAXOS-6), or a no-op for a gap. New commands follow those. */
function becomeLeader(state: PaxosState, candidacy: Candidacy, nowUs: number, outbox: PaxosOutbox): void {
  const { volatile, self, settings } = state
  const { ballot } = candidacy
  const firstSlot = volatile.executed + 1
  const { commands, adopted, filled } = commandsForOpenSlots(state, candidacy, firstSlot)
  const leadership: Leadership = {
    kind: 'leader',
    ballot,
    firstSlot,
    takenOverUpTo: volatile.executed + commands.length,
    nextSlot: firstSlot,
    votes: new Map(),
    peers: new Map(state.peers.map((node) => [node, newPeer(state, node, firstSlot)])),
    round: 0,
    confirmedRound: 0,
    reads: [],
    ticksAlone: 0,
    executedAtTick: -1,
  }
  volatile.role = leadership
  volatile.leader = self
  volatile.preVotes = null
  volatile.attempts = 0
  retainWaitingClients(state, commands)
  noteRole(state, outbox)
  if (adopted.length > 0) note(outbox, { kind: 'adopted', ballot, slots: adopted })
  if (filled.length > 0) note(outbox, { kind: 'filled', ballot, slots: filled })
  cancelTimer(outbox, 'suspect')
  setTimer(outbox, 'heartbeat', settings.heartbeatUs)
  if (commands.length > 0) propose(state, leadership, commands, outbox)
  beginRound(state, leadership, outbox)
  flush(state, leadership, nowUs, outbox)
}

/** For every open slot: the value that is known to be chosen, else the highest reported vote, else a no-op. */
function commandsForOpenSlots(
  state: PaxosState,
  candidacy: Candidacy,
  firstSlot: number,
): { commands: Command[]; adopted: number[]; filled: number[] } {
  const reported = new Map<number, ReportedVote[]>()
  const localVotes = [...state.durable.slots]
    .filter(([slot]) => slot >= firstSlot)
    .map(([slot, vote]) => ({ slot, ...vote }))
  for (const vote of [...localVotes, ...candidacy.promises.flatMap(({ promise }) => promise.votes)]) {
    reported.getOrInsert(vote.slot, []).push(vote)
  }
  let lastSlot = firstSlot - 1
  for (const slot of reported.keys()) lastSlot = Math.max(lastSlot, slot)
  const [commands, adopted, filled]: [Command[], number[], number[]] = [[], [], []]
  for (let slot = firstSlot; slot <= lastSlot; slot++) {
    const votes = reported.get(slot) ?? []
    const vote =
      votes.find((reportedVote) => reportedVote.ballot === null) ?? state.rules.adopt(votes, slot, firstSlot)
    commands.push(vote === null ? null : vote.command)
    if (vote === null) filled.push(slot)
    else adopted.push(slot)
  }
  return { commands, adopted, filled }
}

function newPeer(state: PaxosState, node: NodeId, next: number): Peer {
  return {
    bit: bitOf(state, node),
    next,
    unanswered: [],
    lastAcceptUs: 0,
    round: 0,
    executed: 0,
    ticksSilent: 0,
    snapshotSent: null,
  }
}

/** Keeps only those waiting clients of an earlier leadership whose commands were adopted. */
function retainWaitingClients(state: PaxosState, commands: readonly Command[]): void {
  const { waiting } = state.volatile
  const retained = commands.flatMap((command): [string, number][] =>
    command !== null && waiting.get(command.client) === command.seq ? [[command.client, command.seq]] : [],
  )
  state.volatile.waiting = new Map(retained)
}

/** Handles a proposer's ballot. Returns false and sends a Nack if a higher one was promised. */
export function followBallot(
  state: PaxosState,
  from: NodeId,
  ballot: Ballot,
  nowUs: number,
  outbox: PaxosOutbox,
): boolean {
  const { durable, volatile, rules } = state
  if (!rules.mayVote(durable.promised, ballot)) {
    sendNack(state, from, ballot, outbox)
    return false
  }
  yieldTo(state, ballot, nowUs, false, outbox)
  if (volatile.role.kind === 'follower') {
    volatile.leader = from
    volatile.preVotes = null
    volatile.attempts = 0
  }
  hearProposer(state, nowUs, outbox)
  return true
}

export function onNack(state: PaxosState, nack: MessageOf<'Nack'>, nowUs: number, outbox: PaxosOutbox): void {
  const { role } = state.volatile
  state.volatile.seenRound = Math.max(state.volatile.seenRound, nack.promised.round)
  if (role.kind === 'follower' || compareBallots(role.ballot, nack.ballot) !== 0) return
  yieldTo(state, nack.promised, nowUs, true, outbox)
}

/**
 * Abandons this node's ballot if `by` is higher. Without backoff, the node retries after a short fixed pause, unless
 * the winner's first Accept or Heartbeat arrives earlier. On slow links neither arrives in time, so the proposers keep
 * duelling (MPAXOS-13).
 */
function yieldTo(state: PaxosState, by: Ballot, nowUs: number, mayRetry: boolean, outbox: PaxosOutbox): void {
  const { role } = state.volatile
  if (role.kind === 'follower' || compareBallots(by, role.ballot) <= 0) return
  note(outbox, { kind: 'preempted', ballot: role.ballot, by })
  becomeFollower(state, nowUs, outbox)
  const { backOff, suspectUs } = state.settings
  if (!mayRetry || backOff) return
  const pauseUs = Math.ceil(suspectUs / 4)
  state.volatile.heardUs = nowUs - suspectUs
  setTimer(outbox, 'suspect', pauseUs)
}

function becomeFollower(state: PaxosState, nowUs: number, outbox: PaxosOutbox): void {
  const { volatile } = state
  const { role } = volatile
  volatile.role = { kind: 'follower' }
  volatile.leader = null
  volatile.heardUs = nowUs
  volatile.preVotes = null
  volatile.attempts++
  noteRole(state, outbox)
  if (role.kind === 'leader') {
    redirectPendingReads(role, 'no longer the distinguished proposer', null, outbox)
    cancelTimer(outbox, 'heartbeat')
  }
  setSuspectTimer(state, 0, outbox)
}

/** The proposer's tick: sends heartbeats, resends lost Accepts, and tracks the slot that all replicas have executed. */
export function onHeartbeatTimer(state: PaxosState, nowUs: number, outbox: PaxosOutbox): void {
  const { volatile, settings } = state
  const { role } = volatile
  if (role.kind !== 'leader') return
  role.ticksAlone++
  if (hasLostQuorum(state, role)) {
    note(outbox, { kind: 'quorumLost', ballot: role.ballot })
    return becomeFollower(state, nowUs, outbox)
  }
  for (const peer of role.peers.values()) peer.ticksSilent++
  if (isIsolated(state, role))
    redirectPendingReads(role, 'no quorum answers', longestSilentPeer(role), outbox)
  const executed = [...role.peers.values()].map((peer) => peer.executed)
  volatile.executedByAll = Math.max(volatile.executedByAll, Math.min(volatile.executed, ...executed))
  beginRound(state, role, outbox)
  resendLost(state, role, nowUs, outbox)
  clearLog(state, outbox)
  setTimer(outbox, 'heartbeat', settings.heartbeatUs)
}

/** Check-quorum (MPAXOS-18). The first acknowledgement takes a whole round trip, so it gets twice as long. */
function hasLostQuorum({ settings }: PaxosState, leadership: Leadership): boolean {
  return leadership.ticksAlone >= suspicionTicks(settings) * (leadership.confirmedRound === 0 ? 4 : 2)
}

export function onHeartbeat(
  state: PaxosState,
  from: NodeId,
  heartbeat: MessageOf<'Heartbeat'>,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { ballot, round, chosenUpTo, executedByAll } = heartbeat
  if (!followBallot(state, from, ballot, nowUs, outbox)) return
  learnFromProposer(state, from, ballot, chosenUpTo, nowUs, outbox)
  sendEarly(outbox, from, { type: 'HeartbeatAck', ballot, round, chosenUpTo: state.volatile.executed })
  state.volatile.executedByAll = Math.max(state.volatile.executedByAll, executedByAll)
  clearLog(state, outbox)
}

function sendNack(state: PaxosState, from: NodeId, ballot: Ballot, outbox: PaxosOutbox): void {
  const { promised } = state.durable
  if (promised !== null) sendEarly(outbox, from, { type: 'Nack', ballot, promised })
}

/** Records the node's role in the trace. */
export function noteRole(state: PaxosState, outbox: PaxosOutbox): void {
  const { role } = state.volatile
  const ballot = role.kind === 'follower' ? state.durable.promised : role.ballot
  const epoch = ballotNumber(ballot, state.nodes)
  note(outbox, { kind: 'role', role: `multi-paxos.role.${role.kind}`, leads: role.kind === 'leader', epoch })
}
