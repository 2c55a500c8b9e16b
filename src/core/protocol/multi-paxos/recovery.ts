import { required } from '../../base/assert.ts'
import type { Json } from '../../base/json.ts'
import type { Ballot } from '../../model/algorithms/ballot.ts'
import { damagedRows, damageOf, readRedundantRow } from '../../model/damage.ts'
import type { DiskImage, DurableWrite, Key } from '../../model/durable.ts'
import { row, rowsByIndex } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import type { AdminCommand } from '../../model/input.ts'
import { restoreSessions, sessionsSnapshot } from '../../model/algorithms/session.ts'
import { restoreStore, storeFor, storeSnapshot } from '../../model/algorithms/store.ts'
import type { NodeContext } from '../contract.ts'
import { note, persist, sendEarly, sendReplyEarly } from '../_parts/effects.ts'
import { setSuspectTimer, leadWhenPromised, noteRole } from './election.ts'
import { snapshotSlotOf } from './durability.ts'
import { sameCommand, type Command, type MessageOf, type Vote, type VoteId } from './messages.ts'
import { rulesOf, type Rules } from './mutants.ts'
import { executeChosen, flush, propose } from './replication.ts'
import {
  acceptorRow,
  settingsOf,
  suspicionTicks,
  type Durable,
  type PaxosOutbox,
  type PaxosState,
  type Repair,
  type Snapshot,
} from './state.ts'

/** The maximum number of values in one response to Learn or RepairRequest. */
const chosenSlotsMax = 512

/** A replica that lags by more slots than this no longer holds back compaction. */
const retainedSlotsMax = 50_000

/**
 * MPAXOS-16: returns the identifier that is stored apart from a row: the whole promise, a vote's ballot and command id,
 * or the snapshot's last slot.
 */
export function identifierOf(table: string, _key: Key, value: Json): Json {
  if (table === 'acceptor') return value
  if (table === 'snapshot') return { slot: (value as unknown as Snapshot).slot }
  const { ballot, command } = value as unknown as Vote
  return { ballot, command: command && { client: command.client, seq: command.seq } }
}

/**
 * Creates a node from its disk. It restores its snapshot; for later slots it knows its votes, but not the chosen
 * values.
 */
export function create(context: NodeContext, disk: DiskImage): PaxosState {
  const { self, nodes, config, workload, accounts, mutant } = context
  const rules = rulesOf(mutant)
  const durable = durableFrom(disk)
  const { snapshot } = durable
  return {
    self,
    nodes,
    peers: nodes.filter((node) => node !== self),
    quorum: rules.quorum(nodes.length),
    settings: settingsOf(config),
    rules,
    durable,
    volatile: {
      role: { kind: 'follower' },
      leader: null,
      heardUs: 0,
      attempts: 0,
      preVotes: null,
      seenRound: 0,
      executed: snapshot?.slot ?? 0,
      chosen: new Set([...durable.slots].filter(([, vote]) => vote.ballot === null).map(([slot]) => slot)),
      store: snapshot === null ? storeFor(workload, accounts) : restoreStore(snapshot.store),
      sessions: restoreSessions(snapshot === null ? [] : snapshot.sessions),
      waiting: new Map(),
      executedByAll: 0,
      asked: null,
      repair: repairFrom(disk, rules),
    },
  }
}

function durableFrom(disk: DiskImage): Durable {
  const acceptor = readRedundantRow(disk, 'acceptor', 'self') as {
    readonly promised: Ballot | null
    readonly maxRound: number
  } | null
  const latest = row(disk, 'snapshot', 'latest') as Snapshot | null
  const snapshot = damageOf(latest) === null ? latest : null
  const slots = rowsByIndex(disk, 'slots') as unknown as [number, Vote][]
  const first = slots[0]?.[0] ?? Infinity
  return {
    promised: acceptor?.promised ?? null,
    maxRound: acceptor?.maxRound ?? 0,
    slots: new Map(slots.filter(([, vote]) => damageOf(vote) === null)),
    snapshot,
    clearedUpTo: Math.min(first - 1, snapshot?.slot ?? 0),
  }
}

function repairFrom(disk: DiskImage, rules: Rules): Repair | null {
  const rows = damagedRows(disk).length
  if (rows === 0) return null
  const votes = new Map<number, VoteId>()
  for (const [slot, value] of rowsByIndex(disk, 'slots')) {
    const damage = damageOf(value)
    if (damage !== null && rules.repairsDamagedVotes) votes.set(slot, damage.identifier as VoteId)
  }
  return { rows, votes, snapshotSlot: snapshotSlotOf(disk) }
}

export function onStarted(state: PaxosState, nowUs: number, outbox: PaxosOutbox): void {
  const { volatile, durable } = state
  volatile.heardUs = nowUs
  // Slots that a snapshot covers count as executed, even if their votes are still stored.
  for (const slot of volatile.chosen) if (slot <= volatile.executed) volatile.chosen.delete(slot)
  note(outbox, { kind: 'restored', executed: volatile.executed, votes: durable.slots.size })
  noteRole(state, outbox)
  if (volatile.repair !== null) beginRepair(state, volatile.repair, outbox)
  executeChosen(state, outbox)
  setSuspectTimer(state, 0, outbox)
}

/**
 * Repairs locally first (MPAXOS-17). The snapshot and the log substitute for each other, and the stored identifiers
 * suffice to restore the promise and no-ops.
 */
function beginRepair(state: PaxosState, repair: Repair, outbox: PaxosOutbox): void {
  const { volatile, durable } = state
  note(outbox, { kind: 'repairing', rows: repair.rows })
  persist(outbox, [{ kind: 'put', table: 'acceptor', key: 'self', value: acceptorRow(state) }])
  const lost = [...repair.votes]
  clearUpTo(state, lost.findLast(([slot]) => slot <= volatile.executed)?.[0] ?? 0, outbox)
  for (const slot of durable.slots.keys())
    if (slot > volatile.executed && slot <= repair.snapshotSlot) volatile.chosen.add(slot)
  const noOps = lost.filter(([slot, { command }]) => command === null && slot > durable.clearedUpTo)
  const votes = noOps.map(([slot, { ballot }]) => ({ slot, ballot, command: null }))
  onRepairResponse(state, { type: 'RepairResponse', votes }, outbox)
  endRepairIfComplete(state, outbox)
  askForRepair(state, outbox)
}

/** Asks all peers, because there may be no proposer until this node is repaired. */
export function askForRepair(state: PaxosState, outbox: PaxosOutbox): void {
  const { repair, executed } = state.volatile
  if (repair === null) return
  const slots = [...repair.votes.keys()].slice(0, chosenSlotsMax)
  for (const to of state.peers)
    sendEarly(outbox, to, { type: 'RepairRequest', fromSlot: executed + 1, slots })
}

/**
 * A vote without another copy can only be superseded, so a proposer fills its slot without waiting for clients
 * (MPAXOS-17).
 */
export function onRepairRequest(
  state: PaxosState,
  from: NodeId,
  { fromSlot, slots }: MessageOf<'RepairRequest'>,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const votes = slots.flatMap((slot) => {
    const vote = state.durable.slots.get(slot)
    return vote === undefined ? [] : [{ slot, ...vote }]
  })
  if (votes.length > 0) sendEarly(outbox, from, { type: 'RepairResponse', votes })
  onLearn(state, from, fromSlot, outbox)
  const { role } = state.volatile
  const lastSlot = slots.at(-1) ?? 0
  if (role.kind !== 'leader' || lastSlot < role.nextSlot) return
  const unused = Array.from({ length: lastSlot - role.nextSlot + 1 }, (_, i) => role.nextSlot + i)
  note(outbox, { kind: 'filled', ballot: role.ballot, slots: unused })
  propose(
    state,
    role,
    unused.map(() => null),
    outbox,
  )
  flush(state, role, nowUs, outbox)
}

/** Restores a vote from a peer's command and the ballot in the row's identifier (MPAXOS-17). */
export function onRepairResponse(
  state: PaxosState,
  { votes }: MessageOf<'RepairResponse'>,
  outbox: PaxosOutbox,
): void {
  const { repair, chosen } = state.volatile
  if (repair === null) return
  const writes: DurableWrite[] = []
  for (const { slot, command } of votes) {
    const lost = repair.votes.get(slot)
    if (lost === undefined || !state.rules.matchesLostCommand(lost.command, command)) continue
    const value = { ballot: lost.ballot, command }
    state.durable.slots.set(slot, value)
    writes.push({ kind: 'put', table: 'slots', key: slot, value })
    if (lost.ballot === null || slot <= repair.snapshotSlot) chosen.add(slot)
  }
  if (writes.length > 0) persist(outbox, writes)
  executeChosen(state, outbox)
}

/**
 * Ends the repair once nothing is missing. Any message may have replaced lost data with a peer's copy, a later vote, a
 * chosen value or a snapshot.
 */
export function endRepairIfComplete(state: PaxosState, outbox: PaxosOutbox): void {
  const { volatile, durable } = state
  if (volatile.repair === null) return
  const { votes, snapshotSlot } = volatile.repair
  for (const slot of votes.keys())
    if (slot <= durable.clearedUpTo || durable.slots.has(slot)) votes.delete(slot)
  if (isBehindLostSnapshot(state)) return
  if (durable.snapshot === null && snapshotSlot > 0) takeSnapshot(state, outbox)
  if (votes.size > 0) return
  volatile.repair = null
  note(outbox, { kind: 'whole' })
}

/**
 * Whether execution is still behind the damaged snapshot. Replacing it with an earlier one would hide the loss after
 * the next crash.
 */
function isBehindLostSnapshot({ volatile }: PaxosState): boolean {
  return volatile.executed < (volatile.repair?.snapshotSlot ?? 0)
}

/** Asks for chosen values from the first one missing, at most once a heartbeat from the same node. */
export function askForChosen(state: PaxosState, peer: NodeId, nowUs: number, outbox: PaxosOutbox): void {
  const { volatile, settings } = state
  const { asked } = volatile
  if (asked !== null && asked.peer === peer && nowUs - asked.atUs < settings.heartbeatUs) return
  volatile.asked = { peer, atUs: nowUs }
  sendEarly(outbox, peer, { type: 'Learn', fromSlot: volatile.executed + 1 })
}

/** Sends the chosen values if they are still stored, or else the snapshot that covers them (MPAXOS-14). */
export function onLearn(state: PaxosState, from: NodeId, fromSlot: number, outbox: PaxosOutbox): void {
  const { durable, volatile } = state
  const chosenUpTo = volatile.executed
  const commands: Command[] = []
  const toSlot = Math.min(chosenUpTo, fromSlot + chosenSlotsMax - 1)
  for (let slot = fromSlot; slot <= toSlot; slot++) {
    const vote = durable.slots.get(slot)
    if (vote === undefined) break
    commands.push(vote.command)
  }
  if (commands.length > 0) return sendEarly(outbox, from, { type: 'Chosen', fromSlot, commands, chosenUpTo })
  const { snapshot } = durable
  if (snapshot === null || snapshot.slot < fromSlot) return
  const { role } = volatile
  if (role.kind === 'leader') {
    const peer = required(role.peers.get(from), `${from} is no acceptor of this cluster.`)
    // The last snapshot may be in flight until the peer answers a heartbeat that was sent after it.
    if (peer.snapshotSent !== null && peer.round <= peer.snapshotSent.round) return
    peer.snapshotSent = { slot: snapshot.slot, round: role.round }
  }
  sendEarly(outbox, from, { type: 'Snapshot', ...snapshot, chosenUpTo })
}

/**
 * Stores values that a peer knows to be chosen. They are stored with ballot null, because they are not this node's
 * votes.
 */
export function onChosen(
  state: PaxosState,
  from: NodeId,
  message: MessageOf<'Chosen'>,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { durable, volatile } = state
  // A proposer that was deposed without knowing it must not store other ballots' values in its own ballot's slots.
  if (volatile.role.kind === 'leader') return
  const newlyChosen = message.commands
    .map((command, i) => ({ slot: message.fromSlot + i, command }))
    .filter(({ slot }) => slot > volatile.executed && !volatile.chosen.has(slot))
  const unknown = newlyChosen.filter(({ slot, command }) => {
    const vote = durable.slots.get(slot)
    return vote === undefined || !sameCommand(vote.command, command)
  })
  const writes = unknown.map(({ slot, command }) => {
    const value = { ballot: null, command }
    durable.slots.set(slot, value)
    return { kind: 'put', table: 'slots', key: slot, value } as const
  })
  if (writes.length > 0) persist(outbox, writes)
  for (const { slot } of newlyChosen) volatile.chosen.add(slot)
  executeChosen(state, outbox)
  continueCatchUp(state, from, message.chosenUpTo, nowUs, outbox)
}

export function onSnapshot(
  state: PaxosState,
  from: NodeId,
  message: MessageOf<'Snapshot'>,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { volatile, durable } = state
  if (volatile.role.kind === 'leader') return
  const { slot, store, sessions, chosenUpTo } = message
  if (slot > volatile.executed) {
    volatile.store = restoreStore(store)
    volatile.sessions = restoreSessions(sessions)
    volatile.executed = slot
    for (const chosen of volatile.chosen) if (chosen <= slot) volatile.chosen.delete(chosen)
    for (const storedSlot of durable.slots.keys()) if (storedSlot <= slot) durable.slots.delete(storedSlot)
    if (!isBehindLostSnapshot(state)) persistSnapshot(state, { slot, store, sessions }, outbox)
    durable.clearedUpTo = slot
    persist(outbox, [{ kind: 'deleteUpTo', table: 'slots', key: slot }])
    note(outbox, { kind: 'snapshotInstalled', slot, from })
    answerFromSessions(state, outbox)
    executeChosen(state, outbox)
  }
  continueCatchUp(state, from, chosenUpTo, nowUs, outbox)
}

/**
 * Requests more values at once if the peer is still ahead. Otherwise a candidate that has now caught up may become
 * leader.
 */
function continueCatchUp(
  state: PaxosState,
  from: NodeId,
  chosenUpTo: number,
  nowUs: number,
  outbox: PaxosOutbox,
): void {
  const { volatile } = state
  volatile.asked = null
  if (volatile.executed < chosenUpTo) askForChosen(state, from, nowUs, outbox)
  else leadWhenPromised(state, nowUs, outbox)
}

/** A snapshot may cover commands whose clients wait here. */
function answerFromSessions(state: PaxosState, outbox: PaxosOutbox): void {
  const { waiting, sessions } = state.volatile
  for (const [client, seq] of waiting) {
    const last = sessions.get(client)
    if (last === undefined || last.seq < seq) continue
    waiting.delete(client)
    if (last.seq === seq) sendReplyEarly(outbox, client, seq, last.reply)
  }
}

export function snapshotWhenDue(state: PaxosState, outbox: PaxosOutbox): void {
  const { durable, volatile, settings } = state
  if (volatile.executed - (durable.snapshot?.slot ?? 0) >= settings.snapshotEvery) takeSnapshot(state, outbox)
}

function takeSnapshot(state: PaxosState, outbox: PaxosOutbox): void {
  if (isBehindLostSnapshot(state)) return
  const { volatile, durable } = state
  const { executed: slot, store, sessions } = volatile
  persistSnapshot(state, { slot, store: storeSnapshot(store), sessions: sessionsSnapshot(sessions) }, outbox)
  clearLog(state, outbox)
  note(outbox, { kind: 'snapshotTaken', slot, clearedUpTo: durable.clearedUpTo })
}

function persistSnapshot(state: PaxosState, snapshot: Snapshot, outbox: PaxosOutbox): void {
  state.durable.snapshot = snapshot
  const value = { ...snapshot }
  persist(outbox, [{ kind: 'put', table: 'snapshot', key: 'latest', value }])
}

/** Clears the slots that every replica has executed, or that are far behind a transferable snapshot (MPAXOS-14). */
export function clearLog(state: PaxosState, outbox: PaxosOutbox): void {
  const { durable, volatile, settings, rules } = state
  const snapshotSlot = durable.snapshot?.slot ?? 0
  const upTo = rules.clearableUpTo(
    snapshotSlot,
    volatile.executedByAll,
    settings.slotsKept,
    volatile.executed,
  )
  clearUpTo(state, Math.min(upTo, compactionLimit(state)), outbox)
}

/** Compacting past a responsive replica that catches up from a snapshot would make it need the next snapshot too. */
function compactionLimit({ durable, volatile, settings }: PaxosState): number {
  if (volatile.role.kind !== 'leader') return Infinity
  const oldest = Math.max(durable.clearedUpTo, volatile.executed - retainedSlotsMax)
  let limit = Infinity
  for (const { snapshotSent, executed, ticksSilent } of volatile.role.peers.values()) {
    if (snapshotSent === null || ticksSilent > suspicionTicks(settings)) continue
    const reached = Math.max(snapshotSent.slot, executed)
    if (reached >= oldest) limit = Math.min(limit, reached)
  }
  return limit
}

function clearUpTo({ durable }: PaxosState, upTo: number, outbox: PaxosOutbox): void {
  if (upTo <= durable.clearedUpTo) return
  for (let slot = durable.clearedUpTo + 1; slot <= upTo; slot++) durable.slots.delete(slot)
  durable.clearedUpTo = upTo
  persist(outbox, [{ kind: 'deleteUpTo', table: 'slots', key: upTo }])
}

/** Operators may ask for a snapshot; the membership is fixed and leadership moves only by ballots. */
export function onCommand(state: PaxosState, command: AdminCommand, outbox: PaxosOutbox): void {
  if (command.kind === 'snapshot' && state.volatile.executed > (state.durable.snapshot?.slot ?? 0))
    takeSnapshot(state, outbox)
  else note(outbox, { kind: 'declined', command: command.kind })
}
