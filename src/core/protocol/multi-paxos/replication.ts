/** Phase 2 for each slot: proposing, accepting, learning and executing commands. */
import { required } from '../../base/assert.ts'
import { compareBallots, type Ballot } from '../../model/algorithms/ballot.ts'
import type { DurableWrite } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Input } from '../../model/input.ts'
import { isReadOnly } from '../../model/operation.ts'
import { applyOnce } from '../../model/algorithms/session.ts'
import { note, persist, send, sendEarly, sendReplyEarly } from '../_parts/effects.ts'
import { followBallot } from './election.ts'
import { sameCommand, type Command, type DoneTag, type MessageOf, type PaxosMessage } from './messages.ts'
import { onRead, serveReads, longestSilentPeer } from './read.ts'
import { askForChosen, snapshotWhenDue } from './recovery.ts'
import {
  acceptorRow,
  bitOf,
  countResponse,
  isIsolated,
  type PaxosOutbox,
  type Leadership,
  type PaxosState,
  type Peer,
} from './state.ts'

/** The limit on slots per Accept: about as many as a disk can sync without delaying the next sync. */
const acceptSlotsMax = 512

/**
 * Handles a client request. A retry is answered from its session; only the distinguished proposer accepts a new command
 * (MPAXOS-8, 11).
 */
export function onRequest(
  state: PaxosState,
  request: Input<PaxosMessage> & { kind: 'requested' },
  outbox: PaxosOutbox,
): void {
  const { client, seq, operation, nowUs } = request
  const { role, sessions, waiting, leader } = state.volatile
  const last = sessions.get(client)
  if (last !== undefined && last.seq === seq) return sendReplyEarly(outbox, client, seq, last.reply)
  if (last !== undefined && last.seq > seq) {
    return sendReplyEarly(outbox, client, seq, {
      kind: 'rejected',
      reason: 'session has moved on',
    })
  }
  if (role.kind !== 'leader') {
    return sendReplyEarly(outbox, client, seq, {
      kind: 'redirected',
      reason: 'not the distinguished proposer',
      to: leader,
    })
  }
  if (isReadOnly(operation) && state.settings.reads === 'index') return onRead(state, role, request, outbox)
  if (isIsolated(state, role)) {
    return sendReplyEarly(outbox, client, seq, {
      kind: 'redirected',
      reason: 'no quorum answers',
      to: longestSilentPeer(role),
    })
  }
  // The command is already in progress, and its reply serves this attempt too. The redirects above are safe, because
  // the client already treats its first attempt as indeterminate.
  if (waiting.get(client) === seq) return
  waiting.set(client, seq)
  propose(state, role, [{ client, seq, operation }], outbox)
  flush(state, role, nowUs, outbox)
}

/** Phase 2 begins: the next slots of this ballot get these commands, and the proposer votes as an acceptor. */
export function propose(
  state: PaxosState,
  leadership: Leadership,
  commands: readonly Command[],
  outbox: PaxosOutbox,
): void {
  const fromSlot = leadership.nextSlot
  leadership.nextSlot += commands.length
  for (let slot = fromSlot; slot < leadership.nextSlot; slot++)
    leadership.votes.set(slot, { voters: 0, count: 0 })
  const done: DoneTag = {
    kind: 'voted',
    round: leadership.ballot.round,
    fromSlot,
    toSlot: leadership.nextSlot - 1,
  }
  castVotes(state, leadership.ballot, fromSlot, commands, done, outbox)
}

/** Sends each acceptor its unsent slots, as far as its window allows. The rest is batched until it responds. */
export function flush(state: PaxosState, leadership: Leadership, nowUs: number, outbox: PaxosOutbox): void {
  for (const [node, peer] of leadership.peers) flushTo(state, leadership, node, peer, nowUs, outbox)
}

function flushTo(
  state: PaxosState,
  leadership: Leadership,
  to: NodeId,
  peer: Peer,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { durable, volatile, settings } = state
  while (peer.unanswered.length < settings.acceptsInFlight && peer.next < leadership.nextSlot) {
    // Cleared slots are chosen. A peer that lacks them gets a snapshot.
    const fromSlot = Math.max(peer.next, durable.clearedUpTo + 1)
    const toSlot = Math.min(leadership.nextSlot - 1, fromSlot + acceptSlotsMax - 1)
    const commands: Command[] = []
    for (let slot = fromSlot; slot <= toSlot; slot++) commands.push(commandAt(state, slot))
    peer.next = toSlot + 1
    peer.unanswered.push(toSlot)
    peer.lastAcceptUs = nowUs
    const chosenUpTo = Math.min(volatile.executed, toSlot)
    // Sent early, because an Accept depends only on the ballot, which was durable before phase 1.
    sendEarly(outbox, to, { type: 'Accept', ballot: leadership.ballot, fromSlot, commands, chosenUpTo })
  }
}

/** Accepts that seem lost are sent again from the first slot that is not chosen. Called at every heartbeat. */
export function resendLost(
  state: PaxosState,
  leadership: Leadership,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { executed } = state.volatile
  const isStuck = executed === leadership.executedAtTick && leadership.nextSlot > executed + 1
  const voters = leadership.votes.get(executed + 1)?.voters ?? 0
  leadership.executedAtTick = executed
  for (const [node, peer] of leadership.peers) {
    const isSilent = peer.unanswered.length > 0 && nowUs - peer.lastAcceptUs >= state.settings.heartbeatUs
    const lacksVote = isStuck && peer.next > executed + 1 && (voters & peer.bit) === 0
    if (!isSilent && !lacksVote) continue
    peer.unanswered = []
    peer.next = executed + 1
    flushTo(state, leadership, node, peer, nowUs, outbox)
  }
}

/**
 * An acceptor votes, unless it has promised a higher ballot (MPAXOS-3); the vote is durable before it is sent
 * (MPAXOS-4).
 */
export function onAccept(
  state: PaxosState,
  from: NodeId,
  accept: MessageOf<'Accept'>,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { ballot, fromSlot, commands, chosenUpTo } = accept
  if (!followBallot(state, from, ballot, nowUs, outbox)) return
  castVotes(state, ballot, fromSlot, commands, null, outbox)
  const toSlot = fromSlot + commands.length - 1
  const accepted = {
    type: 'Accepted',
    ballot,
    fromSlot,
    toSlot,
    chosenUpTo: state.volatile.executed,
  } as const
  send(outbox, from, accepted)
  learnFromProposer(state, from, ballot, chosenUpTo, nowUs, outbox)
}

export function onAccepted(
  state: PaxosState,
  from: NodeId,
  accepted: MessageOf<'Accepted'>,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { role } = state.volatile
  if (role.kind !== 'leader' || compareBallots(role.ballot, accepted.ballot) !== 0) return
  const peer = required(role.peers.get(from), `${from} is no acceptor of this cluster.`)
  peer.unanswered = peer.unanswered.filter((toSlot) => toSlot > accepted.toSlot)
  peer.executed = Math.max(peer.executed, accepted.chosenUpTo)
  countVotes(state, role, peer.bit, accepted, outbox)
  flushTo(state, role, from, peer, nowUs, outbox)
}

/** The proposer's own votes count only now that they are durable. */
export function onPersistedVotes(
  state: PaxosState,
  done: DoneTag & { kind: 'voted' },
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { role } = state.volatile
  if (role.kind !== 'leader' || role.ballot.round !== done.round) return
  countVotes(state, role, bitOf(state, state.self), done, outbox)
  flush(state, role, nowUs, outbox)
}

function countVotes(
  state: PaxosState,
  leadership: Leadership,
  bit: number,
  range: { readonly fromSlot: number; readonly toSlot: number },
  outbox: PaxosOutbox,
): void {
  for (let slot = range.fromSlot; slot <= range.toSlot; slot++) {
    const tally = leadership.votes.get(slot)
    if (tally === undefined || !countResponse(state, tally, bit) || tally.count < state.quorum) continue
    leadership.votes.delete(slot)
    state.volatile.chosen.add(slot)
  }
  executeChosen(state, outbox)
}

/** Writes votes for consecutive slots, and the promise that a vote implies. Slots known to be chosen are not changed. */
function castVotes(
  state: PaxosState,
  ballot: Ballot,
  fromSlot: number,
  commands: readonly Command[],
  done: DoneTag | null,
  outbox: PaxosOutbox,
): void {
  const { durable, rules } = state
  const writes: DurableWrite[] = []
  if (compareBallots(ballot, durable.promised) > 0) {
    durable.promised = ballot
    writes.push({ kind: 'put', table: 'acceptor', key: 'self', value: acceptorRow(state) })
  }
  // The slots of a lost snapshot are chosen, although this node has not executed them again.
  const closedUpTo = Math.max(durable.clearedUpTo, state.volatile.repair?.snapshotSlot ?? 0)
  commands.forEach((command, i) => {
    const slot = fromSlot + i
    const old = durable.slots.get(slot)
    if (slot <= closedUpTo || (old !== undefined && (old.ballot === null || sameBallot(old.ballot, ballot))))
      return
    // A superseded ballot may arrive late at a node that learned the chosen value without promising its ballot. Keep
    // that value, because other nodes learn from this row.
    const isSuperseded =
      old !== undefined && slot <= state.volatile.executed && !sameCommand(old.command, command)
    const vote = isSuperseded ? { ballot: null, command: old.command } : { ballot, command }
    durable.slots.set(slot, vote)
    if (rules.persistsVotes) writes.push({ kind: 'put', table: 'slots', key: slot, value: vote })
  })
  if (done !== null) persist(outbox, writes, done)
  else if (writes.length > 0) persist(outbox, writes)
}

/**
 * The proposer of `ballot` says that all slots up to `upTo` are chosen. A vote in its own ballot is then the chosen
 * value (MPAXOS-10); a vote in another ballot may not be, so its value is asked for.
 */
export function learnFromProposer(
  state: PaxosState,
  from: NodeId,
  ballot: Ballot,
  upTo: number,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { durable, volatile } = state
  for (let slot = volatile.executed + 1; slot <= upTo; slot++) {
    const vote = durable.slots.get(slot)
    if (vote === undefined || (vote.ballot !== null && !sameBallot(vote.ballot, ballot))) break
    volatile.chosen.add(slot)
  }
  executeChosen(state, outbox)
  if (volatile.executed < upTo) askForChosen(state, from, nowUs, outbox)
}

/** Executes chosen slots in order, never past a gap (MPAXOS-9), and answers the clients that asked here. */
export function executeChosen(state: PaxosState, outbox: PaxosOutbox): void {
  const { volatile, rules } = state
  const slots: number[] = []
  const commands: Command[] = []
  const replies: PaxosOutbox = { effects: [] }
  for (;;) {
    const slot = rules.nextToExecute(volatile.executed, volatile.chosen)
    if (slot === null) break
    volatile.chosen.delete(slot)
    volatile.executed = slot
    const command = commandAt(state, slot)
    slots.push(slot)
    commands.push(command)
    if (command === null) continue
    const reply = applyOnce(volatile.store, volatile.sessions, command.client, command.seq, command.operation)
    if (volatile.waiting.get(command.client) !== command.seq) continue
    volatile.waiting.delete(command.client)
    // Early: a chosen value is durable on a quorum, regardless of this node's pending writes.
    sendReplyEarly(replies, command.client, command.seq, reply)
  }
  if (slots.length === 0) return
  note(outbox, { kind: 'executed', slots, commands })
  outbox.effects.push(...replies.effects)
  if (volatile.role.kind === 'leader') serveReads(state, volatile.role, outbox)
  snapshotWhenDue(state, outbox)
}

function commandAt(state: PaxosState, slot: number): Command {
  return required(state.durable.slots.get(slot), `${state.self} holds nothing for slot ${slot}.`).command
}

function sameBallot(a: Ballot, b: Ballot): boolean {
  return a.round === b.round && a.node === b.node
}
