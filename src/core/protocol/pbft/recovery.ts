import { damagedRows, damageOf, readRedundantRow } from '../../model/damage.ts'
import { rowsByIndex, type DiskImage, type DurableWrite } from '../../model/durable.ts'
import type { Json } from '../../base/json.ts'
import type { NodeId } from '../../model/identity.ts'
import { restoreSessions, sessionsSnapshot } from '../../model/algorithms/session.ts'
import { restoreStore, storeFor, storeSnapshot } from '../../model/algorithms/store.ts'
import type { NodeContext } from '../contract.ts'
import { note, persist, send, setTimer } from '../_parts/effects.ts'
import {
  isValidPrePrepare,
  isValidCertificate,
  isStableProof,
  noteRole,
  createViewChange,
} from './view-change.ts'
import {
  stateDigest,
  type Checkpoint,
  type Commit,
  type Forward,
  type PbftMessage,
  type Prepare,
  type PrePrepare,
  type RepairRequest,
  type RepairResponse,
  type State,
  type Status,
} from './messages.ts'
import { rulesOf, type Rules } from './mutants.ts'
import {
  executeCommitted,
  forgetExecuted,
  onPersisted,
  prePrepareNext,
  prePrepareWaiting,
  tryPrepared,
} from './normal-case.ts'
import {
  entryAt,
  faultsOf,
  isPrimary,
  logWrite,
  multicast,
  signOwn,
  primaryOf,
  quorumOf,
  rejectMessage,
  sendersOf,
  settingsOf,
  stableWrite,
  viewWrite,
  type Durable,
  type PbftOutbox,
  type Entry,
  type EntryId,
  type PrePrepareId,
  type PbftState,
  type Repair,
  type Snapshot,
  type StableCheckpoint,
  type Volatile,
} from './state.ts'

/** The maximum number of sequence numbers retransmitted in response to one Status. */
const retransmissionsMax = 32

/**
 * Creates a node from its disk. Restores its last checkpoint, accepted pre-prepares and prepared certificates, but not
 * the commit votes.
 */
export function create(context: NodeContext, disk: DiskImage): PbftState {
  const { self, nodes, config, mutant, authenticator, say } = context
  const settings = settingsOf(config)
  const rules = rulesOf(mutant)
  const faults = faultsOf(nodes.length, settings.tolerated)
  const durable = durableFrom(disk)
  return {
    self,
    nodes,
    peers: nodes.filter((node) => node !== self),
    faults,
    quorum: quorumOf(nodes.length, faults),
    settings,
    rules,
    authenticator,
    durable,
    volatile: volatileFrom(context, durable, repairFrom(disk, rules)),
    say,
  }
}

function durableFrom(disk: DiskImage): Durable {
  const selfRow = readRedundantRow(disk, 'replica', 'self') as unknown as Pick<
    Durable,
    'view' | 'active' | 'newView'
  > | null
  const stable = readRedundantRow(disk, 'replica', 'stable') as unknown as StableCheckpoint | null
  const log = intactRows(disk, 'log').map(([seq, storedSeq]): [number, Entry] => {
    const { accepted, prepared } = storedSeq as unknown as Pick<Entry, 'accepted' | 'prepared'>
    return [seq, { accepted, prepared, prepares: [], commits: [], committed: false, sinceUs: 0 }]
  })
  return {
    view: selfRow?.view ?? 0,
    active: selfRow?.active ?? true,
    newView: selfRow?.newView ?? null,
    stable: stable ?? { seq: 0, digest: '', proof: [] },
    log: new Map(log),
    snapshots: new Map(intactRows(disk, 'snapshots') as unknown as [number, Snapshot][]),
  }
}

function intactRows(disk: DiskImage, table: string): [number, Json][] {
  return rowsByIndex(disk, table).filter(([, value]) => damageOf(value) === null)
}

function repairFrom(disk: DiskImage, rules: Rules): Repair | null {
  const damaged = damagedRows(disk).filter(({ table }) => table !== 'log' || rules.repairsDamagedLog)
  if (damaged.length === 0) return null
  const lost = <Id>(name: string): Map<number, Id> =>
    new Map(
      damaged
        .filter(({ table }) => table === name)
        .map(({ key }) => [key as number, readRedundantRow(disk, name, key) as Id]),
    )
  return { rows: damaged.length, log: lost('log'), snapshots: lost('snapshots'), hasAsked: false }
}

function volatileFrom(
  { workload }: NodeContext,
  { snapshots, stable, log }: Durable,
  repair: Repair | null,
): Volatile {
  const executed = Math.max(0, ...snapshots.keys())
  const last = snapshots.get(executed)
  return {
    store: last === undefined ? storeFor(workload) : restoreStore(last.store),
    sessions: restoreSessions(last?.sessions ?? []),
    executed,
    isAstray: false,
    vouchers: new Map(),
    waiting: new Map(),
    timed: null,
    ordered: new Map(),
    lastOrdered: Math.max(stable.seq, ...log.keys()),
    held: new Map(),
    checkpoints: [],
    viewChanges: new Map(),
    failed: 0,
    heardUs: new Map(),
    awaited: -1,
    refusals: 0,
    repair,
  }
}

export function onStarted(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile } = state
  const { view, log } = durable
  note(outbox, { kind: 'restored', view, executed: volatile.executed, held: log.size })
  state.say?.('restarted', { view, seq: volatile.executed })
  if (volatile.repair === null) return resumeView(state, nowUs, outbox)
  note(outbox, { kind: 'repairing', rows: volatile.repair.rows })
  const writes = [viewWrite(state), stableWrite(state)]
  persist(outbox, writes)
  // Rows that are no longer binding need no copy from a peer.
  onRepairResponse(state, { from: state.self, accepted: [], prepared: [], snapshots: [] }, nowUs, outbox)
  if (state.volatile.repair !== null) onStatusTimer(state, nowUs, outbox)
}

/** Resumes the view: resends Prepare for accepted requests and Commit for prepared ones. */
function resumeView(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile } = state
  const { active, log } = durable
  noteRole(state, outbox)
  if (!active) volatile.viewChanges.set(state.self, createViewChange(state))
  for (const [seq, snapshot] of durable.snapshots) {
    const { digest } = snapshot
    if (seq > durable.stable.seq)
      volatile.checkpoints.push(signOwn<Checkpoint>(state, { type: 'Checkpoint', seq, digest }))
  }
  for (const [seq, entry] of [...log].sort(([a], [b]) => a - b)) resume(state, seq, entry, nowUs, outbox)
  onStatusTimer(state, nowUs, outbox)
}

function resume(state: PbftState, seq: number, entry: Entry, nowUs: number, outbox: PbftOutbox): void {
  const { accepted, prepared } = entry
  const { view, active } = state.durable
  if (!active || accepted === null || accepted.view !== view) return
  const { digest } = accepted
  state.volatile.ordered.set(digest, seq)
  if (!isPrimary(state)) entry.prepares.push(signOwn<Prepare>(state, { type: 'Prepare', view, seq, digest }))
  if (prepared?.prePrepare.view === view)
    onPersisted(state, { kind: 'prepared', view, seq, digest }, nowUs, outbox)
  else tryPrepared(state, seq, nowUs, outbox)
}

/** Every K-th sequence number (PBFT-9). The state is durable before the checkpoint is announced (PBFT-16). */
export function checkpointWhenDue(state: PbftState, seq: number, outbox: PbftOutbox): void {
  if (seq % state.settings.checkpointEvery !== 0) return
  const { volatile } = state
  const store = storeSnapshot(volatile.store)
  const sessions = sessionsSnapshot(volatile.sessions)
  const digest = stateDigest(seq, store, sessions)
  if (hasDiverged(state, seq, digest)) return markDiverged(state, seq, outbox)
  state.say?.('checkpoints', { seq })
  persistSnapshot(state, seq, { digest, store, sessions }, outbox)
  const message = signOwn<Checkpoint>(state, { type: 'Checkpoint', seq, digest })
  volatile.checkpoints.push(message)
  multicast(state, outbox, message)
  tryStabilize(state, seq, outbox)
}

function persistSnapshot(state: PbftState, seq: number, snapshot: Snapshot, outbox: PbftOutbox): void {
  state.durable.snapshots.set(seq, snapshot)
  const value = { ...snapshot }
  persist(outbox, [{ kind: 'put', table: 'snapshots', key: seq, value }])
}

export function onCheckpoint(state: PbftState, message: Checkpoint, nowUs: number, outbox: PbftOutbox): void {
  const { volatile, durable } = state
  const { seq, from, digest } = message
  if (seq <= durable.stable.seq || seq % state.settings.checkpointEvery !== 0)
    return state.say?.('nothingNew')
  const fromSender = volatile.checkpoints.filter((message) => message.from === from)
  const existing = fromSender.find((message) => message.seq === seq)
  if (existing !== undefined) {
    if (existing.digest === digest) return state.say?.('nothingNew')
    // A Byzantine node's second checkpoint counts if its digest is correct, because the only proof may depend on
    // it.
    if (digest !== durable.snapshots.get(seq)?.digest)
      return rejectMessage(state, outbox, message, 'conflict')
  }
  // At most four checkpoints are kept per sender, so a sender that floods them evicts only its own.
  const replaced = existing ?? (fromSender.length >= 4 ? fromSender[0] : undefined)
  if (replaced !== undefined) volatile.checkpoints.splice(volatile.checkpoints.indexOf(replaced), 1)
  volatile.checkpoints.push(message)
  state.say?.('checkpointNoted', { from, seq, needed: state.quorum })
  tryStabilize(state, seq, outbox)
  prePrepareWaiting(state, nowUs, outbox)
}

/**
 * PBFT-9: a checkpoint is stable once a quorum has signed the same state as this replica. The log up to it is then
 * discarded.
 */
function tryStabilize(state: PbftState, seq: number, outbox: PbftOutbox): void {
  const { volatile, durable } = state
  const digest = durable.snapshots.get(seq)?.digest
  if (digest === undefined || seq <= durable.stable.seq) return
  const proof = volatile.checkpoints.filter((message) => message.seq === seq && message.digest === digest)
  if (proof.length >= state.quorum) makeStable(state, { seq, digest, proof }, outbox)
  else if (hasDiverged(state, seq, digest)) markDiverged(state, seq, outbox)
}

/** Whether a quorum has signed a different state for this sequence number. */
function hasDiverged({ volatile, quorum }: PbftState, seq: number, digest: string): boolean {
  const others = volatile.checkpoints.filter((message) => message.seq === seq && message.digest !== digest)
  return others.some((message) => others.filter((other) => other.digest === message.digest).length >= quorum)
}

/**
 * PBFT-14: this replica's state is wrong. Resets its execution point, so that the next Status requests a state
 * transfer.
 */
function markDiverged(state: PbftState, seq: number, outbox: PbftOutbox): void {
  const { volatile, durable } = state
  if (volatile.isAstray) return
  volatile.isAstray = true
  volatile.executed = durable.stable.seq
  state.say?.('astray', { seq })
  note(outbox, { kind: 'astray', seq })
}

function makeStable(state: PbftState, stable: StableCheckpoint, outbox: PbftOutbox): void {
  const { volatile, durable } = state
  const { seq, digest, proof } = stable
  state.say?.('stable', { seq, nodes: sendersOf(proof) })
  durable.stable = stable
  for (const storedSeq of durable.log.keys()) if (storedSeq <= seq) durable.log.delete(storedSeq)
  for (const storedSeq of durable.snapshots.keys()) if (storedSeq < seq) durable.snapshots.delete(storedSeq)
  for (const storedSeq of volatile.held.keys()) if (storedSeq <= seq) volatile.held.delete(storedSeq)
  const later = volatile.checkpoints.filter((message) => message.seq > seq)
  volatile.checkpoints.splice(0, Infinity, ...later)
  volatile.lastOrdered = Math.max(volatile.lastOrdered, seq)
  const writes: DurableWrite[] = [
    stableWrite(state),
    { kind: 'deleteUpTo', table: 'log', key: seq },
    { kind: 'deleteUpTo', table: 'snapshots', key: seq - 1 },
  ]
  persist(outbox, writes)
  note(outbox, { kind: 'stable', seq, digest, proof: proof.map(({ from }) => from) })
}

/** PBFT-14: the state at a stable checkpoint, proven by a quorum's signatures, regardless of the sender. */
export function onState(state: PbftState, message: State, nowUs: number, outbox: PbftOutbox): void {
  const { seq, proof, store, sessions, from } = message
  if (seq <= state.durable.stable.seq) return state.say?.('nothingNew')
  const digest = stateDigest(seq, store, sessions)
  const isProven = proof[0]?.seq === seq && proof[0].digest === digest && isStableProof(state, proof)
  if (!isProven) return rejectMessage(state, outbox, message, 'proof')
  installSnapshot(state, from, seq, { digest, store, sessions }, outbox)
  makeStable(state, { seq, digest, proof }, outbox)
  forgetExecuted(state, outbox)
  executeCommitted(state, nowUs, outbox)
  prePrepareWaiting(state, nowUs, outbox)
  endRepairIfComplete(state, nowUs, outbox)
}

function installSnapshot(
  state: PbftState,
  from: NodeId,
  seq: number,
  snapshot: Snapshot,
  outbox: PbftOutbox,
): void {
  const { volatile, durable } = state
  if (seq > volatile.executed) {
    volatile.store = restoreStore(snapshot.store)
    volatile.sessions = restoreSessions(snapshot.sessions)
    volatile.executed = seq
    volatile.isAstray = false
    state.say?.('installsState', { seq, from })
    note(outbox, { kind: 'transferred', seq, from })
  }
  if (durable.snapshots.get(seq)?.digest !== snapshot.digest) persistSnapshot(state, seq, snapshot, outbox)
}

/** PBFT-15: each replica periodically sends its status and retransmits messages that may have been lost. */
export function onStatusTimer(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile, settings } = state
  const { view, active, stable } = durable
  const us = settings.statusUs
  setTimer(outbox, 'status', us, Math.round(us * 1.2))
  const { executed, repair } = volatile
  if (repair !== null) return askForRepair(state, repair, outbox)
  state.say?.('reportsStatus', { seq: executed })
  multicast(
    state,
    outbox,
    signOwn<Status>(state, { type: 'Status', view, active, stable: stable.seq, executed }),
  )
  if (!active) multicast(state, outbox, volatile.viewChanges.get(state.self) ?? createViewChange(state))
  else if (!isPrimary(state)) forwardWaiting(state, outbox)
  else prePrepareWaiting(state, nowUs, outbox)
}

function forwardWaiting(state: PbftState, outbox: PbftOutbox): void {
  const { volatile, durable } = state
  const to = primaryOf(state, durable.view)
  for (const { request, digest } of volatile.waiting.values()) {
    if (!volatile.ordered.has(digest) && volatile.vouchers.get(digest)?.nodes.has(state.self) === true)
      send(outbox, to, signOwn<Forward>(state, { type: 'Forward', request }))
  }
}

/** Sends a peer the messages that it lacks. */
export function onStatus(state: PbftState, status: Status, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile } = state
  const to = status.from
  const effectCount = outbox.effects.length
  const sendToPeer = (message: PbftMessage): void => send(outbox, to, message)
  if (status.executed < durable.stable.seq) sendStateTransfer(state, sendToPeer)
  else if (status.stable < durable.stable.seq) for (const message of durable.stable.proof) sendToPeer(message)
  for (const message of volatile.checkpoints)
    if (message.from === state.self && message.seq > status.stable) sendToPeer(message)
  const missedNewView = status.view < durable.view || (status.view === durable.view && !status.active)
  if (durable.active && missedNewView && durable.newView !== null) sendToPeer(durable.newView)
  if (durable.active && status.active && status.view === durable.view)
    retransmitEntries(state, status.executed, nowUs, sendToPeer)
  const count = outbox.effects.length - effectCount
  if (count > 0) state.say?.('resends', { to, count })
  else state.say?.('resendsNothing', { to, isBehind: status.executed < volatile.executed })
}

function sendStateTransfer(state: PbftState, sendToPeer: (message: PbftMessage) => void): void {
  const { seq, proof } = state.durable.stable
  const snapshot = state.durable.snapshots.get(seq)
  if (snapshot === undefined) return
  const { store, sessions } = snapshot
  sendToPeer(signOwn<State>(state, { type: 'State', seq, proof, store, sessions }))
}

/** Resends the pre-prepares and own votes for requests that the peer has not executed, unless they are recent. */
function retransmitEntries(
  state: PbftState,
  executed: number,
  nowUs: number,
  sendToPeer: (message: PbftMessage) => void,
): void {
  const { log, view } = state.durable
  const seqs = [...log.keys()].filter((seq) => seq > executed).sort((a, b) => a - b)
  for (const seq of seqs.slice(0, retransmissionsMax)) {
    const entry = log.get(seq)!
    const { accepted, prepared } = entry
    if (accepted === null || nowUs - entry.sinceUs < state.settings.statusUs / 2) continue
    const { digest } = accepted
    sendToPeer(accepted)
    if (!isPrimary(state)) sendToPeer(signOwn<Prepare>(state, { type: 'Prepare', view, seq, digest }))
    if (prepared?.prePrepare.view === view)
      sendToPeer(signOwn<Commit>(state, { type: 'Commit', view, seq, digest }))
  }
}

function askForRepair(state: PbftState, repair: Repair, outbox: PbftOutbox): void {
  const request = signOwn<RepairRequest>(state, {
    type: 'RepairRequest',
    stable: state.durable.stable.seq,
    log: [...repair.log.keys()].sort((a, b) => a - b),
    snapshots: [...repair.snapshots.keys()].sort((a, b) => a - b),
    isRepeated: repair.hasAsked,
  })
  repair.hasAsked = true
  multicast(state, outbox, request)
}

/** PBFT-18: sends copies of the rows that are intact here, even if others are damaged. */
export function onRepairRequest(
  state: PbftState,
  request: RepairRequest,
  nowUs: number,
  outbox: PbftOutbox,
): void {
  const { durable, volatile, settings } = state
  const sendToPeer = (message: PbftMessage): void => send(outbox, request.from, message)
  if (request.stable < durable.stable.seq) sendStateTransfer(state, sendToPeer)
  const accepted = request.log.flatMap((seq) => durable.log.get(seq)?.accepted ?? [])
  const prepared = request.log.flatMap((seq) => durable.log.get(seq)?.prepared ?? [])
  const snapshots = [...durable.snapshots]
    .filter(([seq]) => request.snapshots.includes(seq))
    .map(([seq, { store, sessions }]) => ({ seq, store, sessions }))
  if (accepted.length + prepared.length + snapshots.length > 0)
    sendToPeer(signOwn<RepairResponse>(state, { type: 'RepairResponse', accepted, prepared, snapshots }))
  if (!request.isRepeated || !durable.active || !isPrimary(state) || volatile.repair !== null) return
  // Rows without a copy become garbage at the next checkpoint, which must therefore be reached even without
  // clients.
  const last = Math.max(request.log.at(-1) ?? 0, request.snapshots.at(-1) ?? 0)
  const checkpoint = Math.ceil(last / settings.checkpointEvery) * settings.checkpointEvery
  while (volatile.lastOrdered < checkpoint) if (!prePrepareNext(state, null, nowUs, outbox)) return
}

type RepairRows = Omit<RepairResponse, 'type' | 'signature'>

/**
 * PBFT-18: a copy is accepted only if it matches the damaged row's stored identifier, so even a Byzantine node may
 * supply it.
 */
export function onRepairResponse(
  state: PbftState,
  rows: RepairRows,
  nowUs: number,
  outbox: PbftOutbox,
): void {
  const { repair } = state.volatile
  if (repair === null) return
  for (const [seq, lost] of repair.log) restoreEntry(state, seq, lost, rows, nowUs, outbox)
  for (const { seq, store, sessions } of rows.snapshots) {
    const digest = repair.snapshots.get(seq)?.digest
    if (digest === stateDigest(seq, store, sessions))
      installSnapshot(state, rows.from, seq, { digest, store, sessions }, outbox)
  }
  endRepairIfComplete(state, nowUs, outbox)
}

function restoreEntry(
  state: PbftState,
  seq: number,
  lost: EntryId,
  rows: RepairRows,
  nowUs: number,
  outbox: PbftOutbox,
): void {
  const { durable, volatile } = state
  const matchesId = (id: PrePrepareId | null, message: PrePrepare): boolean =>
    message.seq === seq && message.view === id?.view && message.digest === id.digest
  const prepared =
    lost.prepared &&
    rows.prepared.find(
      (message) => matchesId(lost.prepared, message.prePrepare) && isValidCertificate(state, message),
    )
  const prePrepares = prepared ? [prepared.prePrepare, ...rows.accepted] : rows.accepted
  // An acceptance in an earlier view is no longer binding.
  const accepted =
    lost.accepted?.view === durable.view
      ? prePrepares.find((message) => matchesId(lost.accepted, message) && isValidPrePrepare(state, message))
      : null
  if (accepted === undefined || (prepared === undefined && state.rules.requiresCertificateOnRepair)) return
  const entry = entryAt(state, seq, nowUs)
  entry.accepted = accepted
  entry.prepared = prepared ?? null
  volatile.lastOrdered = Math.max(volatile.lastOrdered, seq)
  persist(outbox, logWrite(state, seq, entry))
}

/**
 * Ends the repair once every damaged row is restored or obsolete. The replica then resumes as after a longer downtime
 * (PBFT-17).
 */
function endRepairIfComplete(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile } = state
  const { repair } = volatile
  if (repair === null) return
  for (const table of ['log', 'snapshots'] as const) {
    const garbageUpTo = durable.stable.seq - (table === 'log' ? 0 : 1)
    for (const seq of repair[table].keys())
      if (seq <= garbageUpTo || durable[table].has(seq)) repair[table].delete(seq)
  }
  if (repair.log.size + repair.snapshots.size > 0) return
  volatile.repair = null
  note(outbox, { kind: 'whole' })
  resumeView(state, nowUs, outbox)
}
