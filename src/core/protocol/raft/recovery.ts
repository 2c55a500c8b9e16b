import type { Json } from '../../base/json.ts'
import { damagedRows, damageOf, readRedundantRow } from '../../model/damage.ts'
import { row, rowsByIndex, type DiskImage, type DurableWrite, type Key } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import { restoreSessions, sessionsSnapshot } from '../../model/algorithms/session.ts'
import type { StateMachine } from '../../model/algorithms/state-machine.ts'
import type { Store } from '../../model/algorithms/store.ts'
import type { Config, NodeContext } from '../contract.ts'
import { cancelTimer, note, persist, send, sendEarly, setTimer } from '../_parts/effects.ts'
import { resetElectionTimer, becomeFollower, voteOperand } from './election.ts'
import { configurationAt, hasQuorum, initialConfiguration } from './membership.ts'
import type { MessageOf } from './messages.ts'
import { rulesOf, type Rules } from './mutants.ts'
import { commitTo, entriesPerMessageMax, onMatch, truncate } from './replication.ts'
import { releaseFollowerReads } from './read.ts'
import {
  entryAt,
  lastIndex,
  noPosition,
  termAt,
  type Entry,
  type Position,
  type Progress,
  type RaftNode,
  type Repair,
  type Settings,
  type Snapshot,
} from './state.ts'

/** The row of the `snapshot` table: the state machine at `index`, and where the log begins. */
export type SnapshotRow = Snapshot & { readonly base: Position }

/** A follower that lags by more entries than this no longer holds back compaction. */
const retainedEntriesMax = 50_000

/** Creates a node from its disk, which is empty at the first start and holds the durable state after a crash. */
export function create(context: NodeContext, disk: DiskImage, machine: StateMachine<Store>): RaftNode {
  const { self, nodes, config, mutant } = context
  const rules = rulesOf(mutant)
  const { hardState, saved, log, repair } = readDisk(
    disk,
    rules,
    nodes.filter((node) => node !== self),
  )
  const base = saved?.base ?? noPosition
  const applied = saved?.index ?? 0
  const configuration = saved?.configuration ?? initialConfiguration(nodes, Number(config['initialVoters']))
  return {
    self,
    settings: settingsOf(config),
    rules,
    say: context.say,
    machine,
    nowUs: 0,
    effects: [],
    term: hardState?.term ?? 0,
    votedFor: rules.persistsVote ? (hardState?.votedFor ?? null) : null,
    log,
    base,
    snapshot: saved,
    role: 'follower',
    leader: null,
    commit: applied,
    applied,
    store: saved === null || repair?.lacksState === true ? machine.create() : machine.restore(saved.store),
    sessions: restoreSessions(saved?.sessions ?? []),
    configurations: [{ index: applied, configuration }, ...configurationsIn(log, base.index, applied)],
    granted: new Set(),
    refused: new Set(),
    quietUntilUs: 0,
    leadership: null,
    followerReads: [],
    readCount: 0,
    repair,
  }
}

/** The first input after each start. */
export function onStarted(node: RaftNode): void {
  node.say?.('restarted', { term: node.term, vote: voteOperand(node), last: lastIndex(node) })
  noteRestored(node)
  // Before the crash we may have acknowledged a leader whose lease relies on our not voting.
  if (node.term > 0 && node.settings.read === 'lease')
    node.quietUntilUs = node.nowUs + node.settings.electionUs
  resetElectionTimer(node)
  if (node.repair !== null) beginRepair(node, node.repair)
}

function noteRestored(node: RaftNode): void {
  const { term, votedFor, base, log } = node
  note(node, {
    kind: 'restored',
    term,
    votedFor,
    base,
    snapshotIndex: node.applied,
    entries: [...log],
    sessions: node.snapshot?.sessions ?? [],
    configuration: node.configurations[0]!.configuration,
  })
}

/** Takes a snapshot when enough was applied since the last one; the entries in between stay for slow followers. */
export function snapshotIfDue(node: RaftNode): void {
  const { snapshotEvery } = node.settings
  const last = node.snapshot?.index ?? 0
  if (snapshotEvery === 0 || node.applied - last < snapshotEvery) return
  const index = Math.min(last, compactionLimit(node))
  takeSnapshot(node, index < last ? { index, term: termAt(node, index)! } : (node.snapshot ?? noPosition))
}

/** Compacting past a responsive follower that catches up from a snapshot would make it need the next snapshot too. */
function compactionLimit(node: RaftNode): number {
  const oldest = Math.max(node.base.index, node.applied - retainedEntriesMax)
  let limit = Infinity
  for (const { snapshotSent, match, heardUs } of node.leadership?.progress.values() ?? []) {
    if (snapshotSent === null || node.nowUs - heardUs > node.settings.electionUs) continue
    const reached = Math.max(snapshotSent, match)
    if (reached >= oldest) limit = Math.min(limit, reached)
  }
  return limit
}

/** An operator command: take a snapshot now and compact the log up to it. */
export function onSnapshotCommand(node: RaftNode): void {
  if (node.applied > node.base.index && node.repair === null) takeSnapshot(node, null)
}

/** Takes a snapshot and compacts the log up to `newBase`, or up to the snapshot if that is null. */
function takeSnapshot(node: RaftNode, newBase: Position | null): void {
  const snapshot = currentSnapshot(node)
  if (snapshot === null) return
  const { index, term } = snapshot
  persistSnapshot(node, snapshot, newBase ?? { index, term })
  note(node, { kind: 'snapshotTaken', index, term })
}

function currentSnapshot(node: RaftNode): Snapshot | null {
  const index = node.applied
  const term = termAt(node, index)
  if (term === null) return null
  return {
    index,
    term,
    configuration: configurationAt(node, index),
    store: node.machine.snapshot(node.store),
    sessions: sessionsSnapshot(node.sessions),
  }
}

export function sendSnapshot(node: RaftNode, member: NodeId, progress: Progress): void {
  if (node.snapshot === null) return
  const { index, term, configuration, store, sessions } = node.snapshot
  progress.mode = 'snapshot'
  progress.snapshotSent = index
  progress.next = index + 1
  progress.inFlight = [index]
  sendEarly(node, member, {
    type: 'InstallSnapshot',
    term: node.term,
    snapshot: { index, term, configuration, store, sessions },
  })
}

/** A snapshot from the leader is ignored if stale, commits the log if it matches, and replaces it otherwise (figure 13). */
export function onInstallSnapshot(
  node: RaftNode,
  from: NodeId,
  { snapshot }: MessageOf<'InstallSnapshot'>,
): void {
  // A repair fetches its own snapshot.
  if (node.repair !== null) return
  const { index, term } = snapshot
  node.say?.('snapshotReceived', { index })
  const respond = (match: number): void =>
    send(node, from, { type: 'InstallResponse', term: node.term, match })
  // Committed entries match the log of every future leader.
  if (index <= node.commit) return respond(node.commit)
  const logMatches = termAt(node, index) === term
  if (logMatches) commitTo(node, index, false)
  else installSnapshot(node, snapshot)
  const { sessions, configuration } = snapshot
  note(node, { kind: 'snapshotInstalled', index, term, kept: logMatches, sessions, configuration })
  releaseFollowerReads(node)
  respond(index)
}

export function onInstallResponse(
  node: RaftNode,
  from: NodeId,
  { match }: MessageOf<'InstallResponse'>,
): void {
  const progress = node.leadership?.progress.get(from)
  if (progress === undefined) return node.say?.('notLeading')
  progress.heardUs = node.nowUs
  onMatch(node, from, progress, match)
}

/** The snapshot replaces everything, the log included. */
function installSnapshot(node: RaftNode, snapshot: Snapshot): void {
  const { index, term, configuration } = snapshot
  const base = { index, term }
  const end = lastIndex(node)
  node.log = []
  node.base = base
  node.snapshot = snapshot
  restoreState(node, snapshot)
  node.configurations = [{ index, configuration }]
  const row = { ...snapshot, base }
  persist(node, [
    { kind: 'put', table: 'snapshot', key: 'last', value: row },
    ...(end > 0 ? [{ kind: 'deleteFrom', table: 'log', key: 1 } as const] : []),
  ])
  note(node, { kind: 'configured', index, configuration })
}

function restoreState(node: RaftNode, { index, store, sessions }: Snapshot): void {
  node.commit = index
  node.applied = index
  node.store = node.machine.restore(store)
  node.sessions = restoreSessions(sessions)
}

/** One atomic write, so that a compacted log is never durable without its snapshot. */
function persistSnapshot(node: RaftNode, snapshot: Snapshot, base: Position): void {
  node.snapshot = snapshot
  node.log = node.log.slice(base.index - node.base.index)
  node.base = base
  // The configuration in effect at the snapshot stays as the first; later ones are still in the log.
  node.configurations = [
    { index: snapshot.index, configuration: snapshot.configuration },
    ...node.configurations.filter((item) => item.index > snapshot.index),
  ]
  const value = { ...snapshot, base }
  persist(node, [
    { kind: 'put', table: 'snapshot', key: 'last', value },
    { kind: 'deleteUpTo', table: 'log', key: base.index },
  ])
}

/** A row without client data: the full term and vote, a command's term, or a snapshot's position (RAFT-20). */
export function identifierOf(table: string, _key: Key, value: Json): Json {
  if (table === 'snapshot') {
    const { index, term, configuration, base } = value as unknown as SnapshotRow
    return { index, term, configuration, base: { index: base.index, term: base.term } }
  }
  const { term, kind } = value as { term: number; kind?: Entry['kind'] }
  return kind === 'command' ? { term, kind: 'damaged' } : value
}

interface DiskState {
  readonly hardState: { readonly term: number; readonly votedFor: NodeId | null } | null
  readonly saved: SnapshotRow | null
  readonly log: Entry[]
  readonly repair: Repair | null
}

/** Identifiers stand in for damaged rows, so the log keeps its length and terms, and the node votes as before. */
function readDisk(disk: DiskImage, rules: Rules, peers: readonly NodeId[]): DiskState {
  const writes: DurableWrite[] = []
  let hardState = readRedundantRow(disk, 'hardState', 'current') as DiskState['hardState']
  if (hardState !== null && damageOf(row(disk, 'hardState', 'current')) !== null) {
    if (!rules.keepsDamagedVote) hardState = { ...hardState, votedFor: null }
    writes.push({ kind: 'put', table: 'hardState', key: 'current', value: hardState })
  }
  let saved = readRedundantRow(disk, 'snapshot', 'last') as unknown as SnapshotRow | null
  const isSnapshotDamaged = damageOf(row(disk, 'snapshot', 'last')) !== null
  // A log that still begins with its first entry needs no snapshot.
  if (isSnapshotDamaged && saved?.base.index === 0) {
    saved = null
    writes.push({ kind: 'delete', table: 'snapshot', key: 'last' })
  }
  const log: Entry[] = []
  for (const [key, value] of rowsByIndex(disk, 'log')) {
    const damage = damageOf(value)
    if (damage !== null && key > (saved?.index ?? 0) && rules.truncatesAtDamage(damage.why)) {
      writes.push({ kind: 'deleteFrom', table: 'log', key })
      break
    }
    const entry = (damage?.identifier ?? value) as unknown as Entry
    if (damage !== null && entry.kind !== 'damaged')
      writes.push({ kind: 'put', table: 'log', key, value: entry })
    log.push(entry)
  }
  const rows = damagedRows(disk).length
  const lacksState = isSnapshotDamaged && saved !== null
  const startTerm = hardState?.term ?? 0
  const repair = rows === 0 ? null : { rows, peers, writes, lacksState, startTerm, absent: new Map() }
  return { hardState, saved, log, repair }
}

function beginRepair(node: RaftNode, { rows, writes, lacksState }: Repair): void {
  note(node, { kind: 'repairing', rows })
  if (writes.length > 0) persist(node, writes)
  const { snapshot } = node
  // Entries that the node's own snapshot covers need no repair.
  if (snapshot !== null && !lacksState && hasDamageUpTo(node, snapshot.index))
    persistSnapshot(node, snapshot, { index: snapshot.index, term: snapshot.term })
  continueRepair(node)
}

/**
 * No repair response has arrived for an election timeout. Without a leader, the damaged entries will not be
 * overwritten either.
 */
export function onRepairTimer(node: RaftNode): void {
  continueRepair(node, node.leader === null ? { leaderless: true } : {})
}

/**
 * Repeatedly asks all peers for the missing data. If a leader has overwritten an entry meanwhile, it was never
 * committed.
 */
function continueRepair(node: RaftNode, mode: { leaderless?: true } = {}): void {
  const { repair, term } = node
  if (repair === null) return
  const wanted = damagedEntries(node).slice(0, entriesPerMessageMax)
  if (wanted.length === 0 && !repair.lacksState) {
    node.repair = null
    cancelTimer(node, 'repair')
    noteRestored(node)
    return note(node, { kind: 'whole' })
  }
  const stateAt = repair.lacksState ? node.applied : null
  for (const peer of repair.peers) send(node, peer, { type: 'RepairRequest', term, wanted, stateAt, ...mode })
  setTimer(node, 'repair', node.settings.electionUs)
}

/** Index and term identify an entry on every node (RAFT-6), so any peer may help, even one with other damage (RAFT-21). */
export function onRepairRequest(node: RaftNode, from: NodeId, request: MessageOf<'RepairRequest'>): void {
  const { wanted, stateAt, leaderless } = request
  if (leaderless && request.term > node.term) becomeFollower(node, request.term, null, 'RepairRequest')
  const found: { index: number; entry: Entry }[] = []
  let needsState = stateAt !== null
  for (const { index, term } of wanted) {
    const localEntry = entryAt(node, index)
    const entry = localEntry?.term === term ? node.rules.entryForRepair(localEntry) : null
    if (entry !== null) found.push({ index, entry })
    else if (index <= node.applied) needsState = true
  }
  const hasState = node.repair?.lacksState !== true && node.applied >= (stateAt ?? 0)
  const snapshot = needsState && hasState ? currentSnapshot(node) : null
  // A compacted entry may be the wanted one.
  const absent =
    leaderless && wanted.find(({ index, term }) => index >= node.base.index && termAt(node, index) !== term)
  if (found.length > 0 || snapshot !== null || absent !== undefined)
    send(node, from, { type: 'RepairResponse', term: node.term, found, snapshot, ...(absent && { absent }) })
}

export function onRepairResponse(
  node: RaftNode,
  from: NodeId,
  { term, found, snapshot, absent }: MessageOf<'RepairResponse'>,
): void {
  const { repair } = node
  if (repair === null) return
  // Entries committed in a later term must not be overwritten by a leader of our term.
  if (term > node.term) becomeFollower(node, term, null, 'RepairResponse')
  const writes: DurableWrite[] = []
  for (const { index, entry } of found) {
    const localEntry = entryAt(node, index)
    if (localEntry?.kind !== 'damaged' || localEntry.term !== entry.term) continue
    node.log[index - node.base.index - 1] = entry
    writes.push({ kind: 'put', table: 'log', key: index, value: entry })
  }
  if (writes.length > 0) persist(node, writes)
  const isSnapshotUseful =
    snapshot !== null &&
    snapshot.index >= node.applied &&
    (repair.lacksState || hasDamageUpTo(node, snapshot.index))
  if (isSnapshotUseful) {
    repair.lacksState = false
    repairFromSnapshot(node, snapshot)
  }
  if (absent !== undefined) repair.absent.set(from, { entry: absent, term })
  if (isSnapshotUseful || writes.length > 0) continueRepair(node)
  else if (absent !== undefined) discardUncommitted(node, repair)
}

/**
 * RAFT-22: discards damaged entries that no quorum can hold. A peer's report is final only in a term above `startTerm`,
 * because the peer then rejects every leader that this node acknowledged.
 */
function discardUncommitted(node: RaftNode, repair: Repair): void {
  const from = firstWithoutQuorum(node, repair, repair.startTerm + 1)
  if (from !== null) {
    truncate(node, from, { damaged: true })
    continueRepair(node)
  } else if (node.term === repair.startTerm && firstWithoutQuorum(node, repair, 0) !== null) {
    becomeFollower(node, node.term + 1, null, 'repair')
    continueRepair(node, { leaderless: true })
  }
}

/** The index of the first damaged entry that no quorum can hold, according to the reports made in `termMin` or later. */
function firstWithoutQuorum(node: RaftNode, { absent }: Repair, termMin: number): number | null {
  // By Log Matching, a peer that lacks an entry of our log lacks all later ones too.
  const lacksFrom = new Map<NodeId, number>()
  for (const [peer, { entry, term }] of absent)
    if (term >= termMin && termAt(node, entry.index) === entry.term) lacksFrom.set(peer, entry.index)
  const mayBeCommitted = (index: number): boolean => {
    const later = node.configurations.filter((item) => item.index > index).map((item) => item.configuration)
    const mayHold = (voter: NodeId): boolean => index < (lacksFrom.get(voter) ?? Infinity)
    return [configurationAt(node, index), ...later].some((item) =>
      hasQuorum(item, node.rules.quorumSize, mayHold),
    )
  }
  return (
    damagedEntries(node).find(({ index }) => index > node.commit && !mayBeCommitted(index))?.index ?? null
  )
}

/**
 * Restores the state from a peer's snapshot. If the log matches it, later entries are kept, because they may have been
 * acknowledged.
 */
function repairFromSnapshot(node: RaftNode, snapshot: Snapshot): void {
  const { index, term, sessions, configuration } = snapshot
  const logMatches = termAt(node, index) === term
  if (logMatches) {
    restoreState(node, snapshot)
    persistSnapshot(node, snapshot, { index, term })
  } else installSnapshot(node, snapshot)
  note(node, { kind: 'snapshotInstalled', index, term, kept: logMatches, sessions, configuration })
}

function damagedEntries({ log, base }: RaftNode): Position[] {
  return log.flatMap(({ kind, term }, i) => (kind === 'damaged' ? [{ index: base.index + 1 + i, term }] : []))
}

function hasDamageUpTo(node: RaftNode, index: number): boolean {
  return (damagedEntries(node)[0]?.index ?? Infinity) <= index
}

/** The configurations in the entries that follow `base`, excluding those up to `applied`. */
function configurationsIn(log: readonly Entry[], base: number, applied: number): RaftNode['configurations'] {
  return log.flatMap((entry, i) => {
    const index = base + 1 + i
    return entry.kind === 'configuration' && index > applied
      ? [{ index, configuration: entry.configuration }]
      : []
  })
}

function settingsOf(config: Config): Settings {
  const setting = (name: string): number => Number(config[name])
  const electionUs = setting('electionTimeoutMs') * 1000
  const spreadUs = Math.round((electionUs * setting('electionSpreadPercent')) / 100)
  return {
    heartbeatUs: setting('heartbeatMs') * 1000,
    electionUs,
    electionUsMax: electionUs + Math.max(0, spreadUs - 1),
    preVote: config['preVote'] === true,
    checkQuorum: config['checkQuorum'] === true,
    read: config['read'] as Settings['read'],
    leaseUs: Math.floor((electionUs * 100) / (100 + setting('clockDriftPercent'))),
    followerReads: config['followerReads'] === true,
    noop: config['noop'] === true,
    snapshotEvery: setting('snapshotEvery'),
    membership: config['membership'] as Settings['membership'],
    appendWindow: setting('appendWindow'),
  }
}
