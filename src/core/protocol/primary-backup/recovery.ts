import type { Json } from '../../base/json.ts'
import { damagedRows, damageOf, readRedundantRow } from '../../model/damage.ts'
import { row, rowsByIndex, type DiskImage, type DurableWrite, type Key } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import { applyOnce, restoreSessions, sessionsSnapshot } from '../../model/algorithms/session.ts'
import { restoreStore, storeFor, storeSnapshot } from '../../model/algorithms/store.ts'
import type { NodeContext } from '../contract.ts'
import { note, persist, send, setTimer } from '../_parts/effects.ts'
import { becomePrimary, enterView, becomeBackupOrIdle, ping } from './view-change.ts'
import { isViewService, viewServiceOf } from './membership.ts'
import type { LogHistory, LogRecord, MessageOf, StateSnapshot, View } from './messages.ts'
import { rulesOf, type Rules } from './mutants.ts'
import { becomeInitialised, withRecord } from './replication.ts'
import {
  epochAt,
  isAhead,
  lengthOf,
  positionOf,
  roundsPerIncarnation,
  settingsOf,
  viewOf,
  type DurableState,
  type Log,
  type PrimaryBackupState,
  type Progress,
  type Repair,
  type Server,
  type ViewService,
} from './state.ts'

/** The limit on discarded records that are noted individually. */
const notedRecordsMax = 20
/** During a state transfer the primary keeps this many times `recordsKept`. */
const transferRetentionFactor = 10

/**
 * PB-16: returns the identifier that is stored apart from a row: a record's epoch, or a checkpoint's index and history.
 * Every other row is its own identifier.
 */
export function identifierOf(table: string, key: Key, value: Json): Json {
  if (table === 'records') return { epoch: (value as unknown as LogRecord).epoch }
  if (key !== 'checkpoint') return value
  const { index, history } = value as unknown as StateSnapshot
  return { index, history }
}

/** Creates a node from its disk, which is empty at the first start and holds the durable state after a crash. */
export function create(
  { self, nodes, config, workload, mutant, say }: NodeContext,
  disk: DiskImage,
): PrimaryBackupState {
  const common = {
    self,
    nodes,
    settings: settingsOf(config),
    rules: rulesOf(mutant),
    say,
    nowUs: 0,
    effects: [],
  }
  if (isViewService({ self, nodes })) {
    const view = readRedundantRow(disk, 'node', 'view') as unknown as View | null
    const isAcknowledged = readRedundantRow(disk, 'node', 'acknowledged') === true
    return {
      role: 'view-service',
      ...common,
      repair: repairOf(disk, false),
      view,
      isAcknowledged,
      sightings: new Map(),
    }
  }
  const { durable, lacksState } = restore(disk, workload, common.rules)
  return {
    role: 'server',
    ...common,
    repair: repairOf(disk, lacksState),
    durable,
    volatile: {
      standing: 'idle',
      wishUntilUs: 0,
      unansweredPings: 0,
      progress: new Map(),
      collected: new Set(),
      commit: 0,
      floor: 0,
      round: durable.life * roundsPerIncarnation,
      pending: [],
      waiting: [],
      isDegraded: false,
      outageSinceUs: null,
      rtoUs: null,
      discarded: 0,
      lost: 0,
      hasLostState: false,
    },
  }
}

function restore(
  disk: DiskImage,
  workload: NodeContext['workload'],
  rules: Rules,
): { durable: DurableState; lacksState: boolean } {
  const checkpoint = readRedundantRow(disk, 'node', 'checkpoint') as unknown as StateSnapshot | null
  const index = checkpoint?.index ?? 0
  const log = restoreLog(disk, index, checkpoint?.history ?? [], rules)
  const hasCheckpoint = checkpoint !== null && damageOf(row(disk, 'node', 'checkpoint')) === null
  const durable: DurableState = {
    view: readRedundantRow(disk, 'node', 'view') as unknown as View | null,
    initialised: Number(readRedundantRow(disk, 'node', 'initialised') ?? 0),
    isEstablished: readRedundantRow(disk, 'node', 'established') === true,
    life: Number(readRedundantRow(disk, 'node', 'life') ?? 0) + 1,
    log,
    store: storeFor(workload),
    sessions: new Map(),
    checkpoint: index,
  }
  const lacksState = log.base > (hasCheckpoint ? index : 0)
  if (!lacksState) replay(durable, hasCheckpoint ? checkpoint : null)
  return { durable, lacksState }
}

/** PB-16: the log keeps its length and epochs despite any damage, and its records after the last damage mark. */
function restoreLog(disk: DiskImage, checkpoint: number, history: LogHistory, rules: Rules): Log {
  const rows = rowsByIndex(disk, 'records')
  const log: Log = { base: rows[0] === undefined ? checkpoint : rows[0][0] - 1, records: [], history }
  for (const [index, value] of rows) {
    const damage = damageOf(value)
    if (damage !== null && index > checkpoint && rules.endsLogAtDamage) break
    const record = (damage?.identifier ?? value) as unknown as LogRecord
    if (index > checkpoint) log.history = withRecord(log.history, record.epoch, index)
    if (damage === null) log.records.push(record)
    else [log.base, log.records] = [index, []]
  }
  return log
}

/** Rebuilds the store and sessions from a snapshot (null: the initial state) and the log records that follow it. */
function replay(durable: DurableState, snapshot: StateSnapshot | null): void {
  if (snapshot !== null) {
    durable.store = restoreStore(snapshot.store)
    durable.sessions = restoreSessions(snapshot.sessions)
  }
  const { log, store, sessions } = durable
  for (const { client, seq, operation } of log.records.slice((snapshot?.index ?? 0) - log.base))
    applyOnce(store, sessions, client, seq, operation)
}

function repairOf(disk: DiskImage, lacksState: boolean): Repair | null {
  const damaged = damagedRows(disk)
  if (damaged.length === 0) return null
  const writes = damaged
    .filter(({ table, key }) => table === 'node' && key !== 'checkpoint')
    .map(({ table, key }): DurableWrite => ({
      kind: 'put',
      table,
      key,
      value: readRedundantRow(disk, table, key),
    }))
  return { rows: damaged.length, writes, lacksState }
}

/**
 * PB-16: a row whose identifier is a complete copy is rewritten at once. All rows of the view service are of that kind.
 */
function beginRepair(node: PrimaryBackupState): void {
  if (node.repair === null) return
  const { rows, writes, lacksState } = node.repair
  note(node, { kind: 'repairing', rows })
  if (writes.length > 0) persist(node, writes)
  if (node.role === 'view-service' || writes.length === rows) endRepair(node)
  else if (lacksState) fetchState(node)
  else installSnapshot(node, snapshotOf(node.durable))
}

function endRepair(node: PrimaryBackupState): void {
  node.repair = null
  note(node, { kind: 'whole' })
}

/** PB-17: periodically requests the state from every other server. */
export function fetchState(node: Server): void {
  if (node.repair === null) return
  for (const other of node.nodes)
    if (other !== node.self && other !== viewServiceOf(node.nodes)) send(node, other, fetchFor(node.durable))
  setTimer(node, 'fetch', node.settings.retryUs)
}

/**
 * Only an established primary accepts state beyond its own log, because it may adopt writes that an earlier primary
 * left unacknowledged.
 */
function fetchFor({ log, view, isEstablished }: DurableState): MessageOf<'Fetch'> {
  const epochMax = isEstablished ? view!.number : 0
  return { type: 'Fetch', from: log.base, to: lengthOf(log), history: log.history, epochMax }
}

/**
 * Whether the state after that log, together with the requester's remaining records, restores everything that the
 * requester had.
 */
function canRepairFrom(length: number, history: LogHistory, fetch: MessageOf<'Fetch'>): boolean {
  if (length < fetch.from || (length > fetch.to && epochAt(history, length) > fetch.epochMax)) return false
  const shared = Math.min(length, fetch.to)
  return epochAt(history, shared) === epochAt(fetch.history, shared)
}

export function onFetch(node: Server, from: NodeId, fetch: MessageOf<'Fetch'>): void {
  const { durable, volatile, rules } = node
  if (node.repair !== null && !rules.servesDamagedState) return
  if (canRepairFrom(lengthOf(durable.log), durable.log.history, fetch))
    send(node, from, { type: 'Fetched', copy: snapshotOf(durable) })
  else if (volatile.standing === 'primary') send(node, from, transferOf(node))
}

export function onFetched(node: Server, { copy: snapshot }: MessageOf<'Fetched'>): void {
  const { durable } = node
  if (node.repair === null || !canRepairFrom(snapshot.index, snapshot.history, fetchFor(durable))) return
  replay(durable, snapshot)
  installSnapshot(node, snapshot.index > lengthOf(durable.log) ? snapshot : snapshotOf(durable))
  completeCollecting(node)
}

/** The view service resumes its durable view, and gives its servers time to report. */
export function onServiceStarted(service: ViewService): void {
  const { view, nowUs, isAcknowledged } = service
  service.say?.('serviceStarts', { view: view?.number ?? 0 })
  beginRepair(service)
  for (const server of view === null ? [] : [view.primary, ...view.backups]) {
    const reported = server === view?.primary && isAcknowledged ? view.number : 0
    service.sightings.set(server, {
      missed: 0,
      heardUs: nowUs,
      view: reported,
      position: { epoch: 0, index: 0 },
      wantsPromotion: false,
      damagedIn: null,
    })
  }
  note(service, {
    kind: 'role',
    role: 'primary-backup.role.view-service',
    leads: false,
    epoch: view?.number ?? 0,
  })
  setTimer(service, 'check', service.settings.checkUs)
}

/** A backup resumes as a backup. A former primary waits for the view service to confirm its role (PB-15). */
export function onServerStarted(node: Server): void {
  const { durable } = node
  // This comes first, because it may rewrite the previous incarnation's number.
  beginRepair(node)
  persist(node, [{ kind: 'put', table: 'node', key: 'life', value: durable.life }])
  const { history } = durable.log
  node.say?.('serverStarts', { view: durable.view?.number ?? 0, length: lengthOf(durable.log) })
  note(node, { kind: 'restored', index: lengthOf(durable.log), history })
  if (durable.view !== null)
    becomeBackupOrIdle(node, durable.view.backups.includes(node.self) ? 'backup' : 'idle')
  ping(node)
  setTimer(node, 'ping', node.settings.pingUs)
}

function snapshotOf({ log, store, sessions }: DurableState): StateSnapshot {
  return {
    index: lengthOf(log),
    history: log.history,
    store: storeSnapshot(store),
    sessions: sessionsSnapshot(sessions),
  }
}

/** PB-8: sends the full state. Later records follow once it is acknowledged. */
export function sendTransfer(node: Server, to: NodeId, progress: Progress): void {
  progress.sinceUs = node.nowUs
  send(node, to, transferOf(node))
}

function transferOf(node: Server): MessageOf<'Transfer'> {
  return {
    type: 'Transfer',
    view: viewOf(node).number,
    copy: snapshotOf(node.durable),
    round: node.volatile.round,
  }
}

export function onTransfer(
  node: Server,
  from: NodeId,
  { view, copy: snapshot, round }: MessageOf<'Transfer'>,
): void {
  const { durable, volatile, rules } = node
  // PB-17: an idle server under repair also installs it, but sends no acknowledgement.
  if (node.repair !== null && volatile.standing === 'idle' && view === durable.view?.number) {
    noteDiscarded(node, snapshot)
    return installSnapshot(node, snapshot)
  }
  if (volatile.standing !== 'backup' || !rules.acceptsEpoch(view, viewOf(node).number))
    return node.say?.('otherView', { view, ownView: durable.view?.number ?? 0 })
  // A late or duplicate state transfer must not undo later records.
  if (durable.initialised < view || snapshot.index > lengthOf(durable.log)) {
    node.say?.('stateInstalled', { view, length: snapshot.index })
    noteDiscarded(node, snapshot)
    installSnapshot(node, snapshot)
    becomeInitialised(node, view)
  } else node.say?.('stateKnown', { view })
  if (node.repair === null)
    send(node, from, { type: 'Replicated', view, answer: 'ok', index: snapshot.index, round })
}

/** Replaces the checkpoint and all records, including damaged ones, with the snapshot. */
function installSnapshot(node: Server, snapshot: StateSnapshot): void {
  const { durable } = node
  durable.log.base = snapshot.index
  durable.log.records = []
  durable.log.history = snapshot.history
  replay(durable, snapshot)
  durable.checkpoint = snapshot.index
  persist(node, [
    { kind: 'put', table: 'node', key: 'checkpoint', value: snapshot as unknown as Json },
    { kind: 'deleteFrom', table: 'records', key: 0 },
  ])
  note(node, { kind: 'installed', index: snapshot.index, history: snapshot.history })
  if (node.repair !== null) endRepair(node)
}

/** PB-11: notes each record that only this server had and that is now discarded. */
function noteDiscarded(node: Server, snapshot: StateSnapshot): void {
  const { durable, settings, volatile } = node
  const { log } = durable
  let shared = Math.min(lengthOf(log), snapshot.index)
  while (shared > 0 && epochAt(log.history, shared) !== epochAt(snapshot.history, shared)) shared--
  const count = lengthOf(log) - shared
  if (count === 0) return
  node.say?.('recordsDiscarded', { count })
  const mayHaveBeenAcknowledged =
    settings.mode === 'asynchronous' || (settings.mode === 'semi-synchronous' && settings.mayDegrade)
  volatile.discarded += count
  if (mayHaveBeenAcknowledged) volatile.lost += count
  const discarded = log.records.slice(Math.max(0, shared - log.base))
  const shown = discarded.slice(0, notedRecordsMax)
  for (const [i, record] of shown.entries()) {
    const index = Math.max(shared, log.base) + i + 1
    const { epoch } = record
    note(node, { kind: 'discardedRecord', index, epoch, text: recordText(record), mayHaveBeenAcknowledged })
  }
  note(node, { kind: 'discarded', count, mayHaveBeenAcknowledged, shown: shown.length })
}

/** A record for display: `add x 7 (c2/13)`. */
function recordText({ client, seq, operation }: LogRecord): string {
  const { f, ...rest } = operation
  const values = Object.values(rest).map((value) =>
    typeof value === 'string' ? value : JSON.stringify(value),
  )
  return `${[f, ...values].join(' ')} (${client}/${seq})`
}

/** A checkpoint replaces the log's prefix. The tail is kept for slow backups. */
export function checkpointIfDue(node: Server): void {
  const { durable, settings } = node
  const { log } = durable
  const length = lengthOf(log)
  if (length - durable.checkpoint < settings.recordsKept) return
  durable.checkpoint = length
  // Compacting past a transfer in flight would make that backup need another transfer, indefinitely.
  const isTransferring = [...node.volatile.progress.values()].some(({ stage }) => stage === 'transfer')
  const newBase = Math.max(
    log.base,
    length - settings.recordsKept * (isTransferring ? transferRetentionFactor : 1),
  )
  log.records = log.records.slice(newBase - log.base)
  log.base = newBase
  persist(node, [
    { kind: 'put', table: 'node', key: 'checkpoint', value: snapshotOf(durable) as unknown as Json },
    { kind: 'deleteUpTo', table: 'records', key: newBase },
  ])
}

/** PB-6: asks the previous view's members to leave it and send their extra records, unless no other server is needed. */
export function collectIfNeeded(node: Server): void {
  const view = viewOf(node)
  const { predecessor } = view
  if (predecessor === null || isCollected(node)) return
  node.say?.('collects', { view: predecessor.number })
  for (const member of [predecessor.primary, ...predecessor.backups]) {
    if (member === node.self || node.volatile.collected.has(member)) continue
    send(node, member, { type: 'Collect', view, position: positionOf(node.durable.log) })
  }
}

/**
 * Whether this server has every acknowledged write: it has collected from the old primary, or from enough backups to
 * intersect every write quorum.
 */
function isCollected({ self, durable, volatile, rules, settings, repair }: Server): boolean {
  if (repair !== null) return false
  const predecessor = durable.view?.predecessor ?? null
  if (predecessor === null || volatile.collected.has(predecessor.primary)) return true
  const members = predecessor.backups.filter((backup) => backup === self || volatile.collected.has(backup))
  return members.length >= rules.collectQuorum(settings, predecessor.backups.length)
}

export function completeCollecting(node: Server): void {
  if (node.volatile.standing === 'collecting' && isCollected(node)) becomePrimary(node)
}

/**
 * Leaves the older view, so that its primary gets no more acknowledgements, and sends the records that the new one
 * lacks.
 */
export function onCollect(node: Server, from: NodeId, { view, position }: MessageOf<'Collect'>): void {
  const currentView = node.durable.view
  if (currentView !== null && currentView.number > view.number) return node.say?.('lateMessage')
  if (currentView === null || currentView.number < view.number) enterView(node, view)
  const snapshot = isAhead(positionOf(node.durable.log), position) ? snapshotOf(node.durable) : null
  // PB-16: this server had more records, and must neither deny that nor send a damaged log.
  if (snapshot !== null && node.repair !== null) return
  node.say?.('collectAnswered', { primary: from, isAhead: snapshot !== null })
  send(node, from, { type: 'Collected', view: view.number, copy: snapshot })
}

export function onCollected(
  node: Server,
  from: NodeId,
  { view, copy: snapshot }: MessageOf<'Collected'>,
): void {
  if (node.volatile.standing !== 'collecting' || view !== viewOf(node).number)
    return node.say?.('lateMessage')
  node.say?.('collected', { server: from })
  node.volatile.collected.add(from)
  if (snapshot !== null && node.rules.adoptsMostAdvancedLog) {
    const position = { index: snapshot.index, epoch: epochAt(snapshot.history, snapshot.index) }
    if (isAhead(position, positionOf(node.durable.log))) installSnapshot(node, snapshot)
  }
  completeCollecting(node)
}
