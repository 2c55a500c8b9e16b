/** Normal-case operation: the primary executes requests and replicates them to the backups. */
import type { Json } from '../../base/json.ts'
import type { DurableWrite } from '../../model/durable.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import { isReadOnly, type Operation, type Reply } from '../../model/operation.ts'
import { applyOnce } from '../../model/algorithms/session.ts'
import { note, persist, send, sendReply } from '../_parts/effects.ts'
import { acknowledgeView, redirect } from './view-change.ts'
import type { LogHistory, LogRecord, MessageOf, RecordId } from './messages.ts'
import { onRead } from './read.ts'
import { checkpointIfDue, sendTransfer } from './recovery.ts'
import {
  epochAt,
  lengthOf,
  positionOf,
  viewOf,
  type PendingReply,
  type Progress,
  type Server,
} from './state.ts'

/** The maximum number of records in one message. */
const recordsMax = 200

/** The primary serves a client's request; other servers redirect to it (PB-13). */
export function onRequested(node: Server, client: ClientId, seq: number, operation: Operation): void {
  const { standing, waiting } = node.volatile
  if (standing === 'collecting') {
    node.say?.('requestDeferred')
    waiting.push({ client, seq, operation })
  } else if (standing !== 'primary') redirect(node, client, seq)
  else if (isReadOnly(operation)) onRead(node, client, seq, operation)
  else onWrite(node, client, seq, operation)
}

/** The primary appends a write to its log, applies it and replicates it. The reply waits for the backups (PB-3). */
function onWrite(node: Server, client: ClientId, seq: number, operation: Operation): void {
  const last = node.durable.sessions.get(client)
  if (last === undefined || last.seq < seq) {
    const { number } = viewOf(node)
    append(node, [{ epoch: number, client, seq, operation }], number)
    node.say?.('writeOrdered', { index: lengthOf(node.durable.log) })
    for (const [backup, progress] of node.volatile.progress)
      if (progress.stage === 'stream') sendRecords(node, backup, progress)
  } else node.say?.('retryRecognized', { client, seq })
  // A retry gets the first reply (PB-12), but only once the backups have its record.
  const reply = applyOnce(node.durable.store, node.durable.sessions, client, seq, operation)
  awaitBackups(node, { client, seq, reply, round: null })
}

/** Sends the reply once the backups have all records that it depends on, which may be now. */
export function awaitBackups(node: Server, answer: Omit<PendingReply, 'index' | 'sinceUs'>): void {
  node.volatile.pending.push({ ...answer, index: lengthOf(node.durable.log), sinceUs: node.nowUs })
  sendReadyReplies(node)
}

/**
 * Appends records to the log, and applies them to the store and sessions. `from` is the view whose primary ordered
 * them.
 */
function append(node: Server, records: readonly LogRecord[], from: number): void {
  const { durable } = node
  const writes: DurableWrite[] = []
  const recordIds: RecordId[] = []
  for (const record of records) {
    durable.log.records.push(record)
    const index = lengthOf(durable.log)
    durable.log.history = withRecord(durable.log.history, record.epoch, index)
    applyOnce(durable.store, durable.sessions, record.client, record.seq, record.operation)
    writes.push({ kind: 'put', table: 'records', key: index, value: record as unknown as Json })
    recordIds.push({ index, epoch: record.epoch, client: record.client, seq: record.seq })
  }
  persist(node, writes)
  note(node, { kind: 'applied', from, view: viewOf(node).number, records: recordIds })
  checkpointIfDue(node)
}

/** Returns the history after appending a record of that epoch. */
export function withRecord(history: LogHistory, epoch: number, index: number): LogHistory {
  return history.at(-1)?.[0] === epoch ? history : [...history, [epoch, index]]
}

/** Sends the next records, or just the round. If the log no longer reaches back far enough, sends the full state. */
export function sendRecords(node: Server, to: NodeId, progress: Progress): void {
  const { log } = node.durable
  const after = progress.next - 1
  if (after < log.base) {
    progress.stage = 'transfer'
    return sendTransfer(node, to, progress)
  }
  const records = log.records.slice(after - log.base, after - log.base + recordsMax)
  if (records.length > 0) progress.sinceUs ??= node.nowUs
  progress.next += records.length
  const { round } = node.volatile
  const position = { index: after, epoch: epochAt(log.history, after) }
  send(node, to, { type: 'Replicate', view: viewOf(node).number, after: position, records, round })
}

/** A backup accepts only records of its own view, in the primary's order and without gaps (PB-5, PB-7). */
export function onReplicate(node: Server, from: NodeId, message: MessageOf<'Replicate'>): void {
  const { durable, rules } = node
  const { view, after, round } = message
  if (node.volatile.standing !== 'backup' || !rules.acceptsEpoch(view, viewOf(node).number))
    return node.say?.('otherView', { view, ownView: durable.view?.number ?? 0 })
  if (node.repair !== null) return
  const answer = acceptRecords(node, message)
  const length = lengthOf(durable.log)
  const index = answer === 'ok' ? Math.min(after.index + message.records.length, length) : length
  node.say?.(reasonFor[answer], { view, length, after: after.index })
  if (answer === 'ok') becomeInitialised(node, view)
  node.effects.push({
    kind: 'send',
    to: from,
    message: { type: 'Replicated', view, answer, index, round },
    ...(rules.acknowledgesBeforeFsync ? { early: true as const } : {}),
  })
}

const reasonFor = { ok: 'recordsStored', gap: 'recordsMissing', conflict: 'recordsDiffer' } as const

function acceptRecords(node: Server, message: MessageOf<'Replicate'>): 'ok' | 'gap' | 'conflict' {
  const { durable, rules } = node
  const { after, records, view } = message
  const logEnd = positionOf(durable.log)
  if (rules.isContiguous(after, logEnd)) {
    if (records.length > 0) append(node, records, view)
    return 'ok'
  }
  if (after.index > logEnd.index) return 'gap'
  const isShared = (index: number, epoch: number): boolean => epochAt(durable.log.history, index) === epoch
  if (!isShared(after.index, after.epoch)) return 'conflict'
  const overlapping = records.slice(0, logEnd.index - after.index)
  if (!overlapping.every(({ epoch }, i) => isShared(after.index + 1 + i, epoch))) return 'conflict'
  const fresh = records.slice(overlapping.length)
  if (fresh.length > 0) append(node, fresh, view)
  return 'ok'
}

/** Records that this server has the data of that view, so it may be promoted from it (PB-2, PB-8). */
export function becomeInitialised(node: Server, view: number): void {
  if (node.durable.initialised >= view) return
  node.durable.initialised = view
  persist(node, [{ kind: 'put', table: 'node', key: 'initialised', value: view }])
}

/** Handles a backup's acknowledgement, or its report of a gap or conflict. */
export function onReplicated(node: Server, from: NodeId, message: MessageOf<'Replicated'>): void {
  const progress = node.volatile.progress.get(from)
  if (node.volatile.standing !== 'primary' || progress === undefined || message.view !== viewOf(node).number)
    return node.say?.('lateMessage')
  node.say?.(message.answer === 'ok' ? 'backupConfirmed' : 'backupBehind', {
    backup: from,
    index: message.index,
  })
  progress.round = Math.max(progress.round, message.round)
  if (message.answer === 'ok') onMatch(node, from, progress, message.index)
  else if (progress.stage === 'stream') onMismatch(node, from, progress, message)
  acknowledgeView(node)
  sendReadyReplies(node)
}

/** PB-7: a gap is filled at once. Diverging logs, and a backup that has lost confirmed records, need the full state. */
function onMismatch(
  node: Server,
  from: NodeId,
  progress: Progress,
  { answer, index }: MessageOf<'Replicated'>,
): void {
  // While confirmations still arrive, a gap below them is only a reordered response.
  const hasLostRecords = index < progress.match && node.nowUs - progress.matchedUs >= node.settings.retryUs
  if (answer === 'conflict' || hasLostRecords) {
    progress.stage = 'transfer'
    return sendTransfer(node, from, progress)
  }
  // Every message behind a gap reports it. If the one retransmission is lost, the heartbeat repeats it.
  const after = Math.max(index, progress.match)
  if (after === progress.gapResent || after >= progress.next - 1) return
  progress.gapResent = after
  progress.next = after + 1
  sendRecords(node, from, progress)
}

function onMatch(node: Server, from: NodeId, progress: Progress, index: number): void {
  const { round } = node.volatile
  const wasTransfer = progress.stage === 'transfer'
  progress.isConfirmed = true
  if (index > progress.match) progress.sinceUs = progress.matchedUs = node.nowUs
  progress.match = Math.max(progress.match, index)
  progress.next = Math.max(progress.next, progress.match + 1)
  progress.stage = 'stream'
  const length = lengthOf(node.durable.log)
  if (progress.match === length) progress.sinceUs = null
  // Sends the records and read rounds that accumulated during the state transfer.
  if (wasTransfer && (progress.match < length || progress.round < round)) sendRecords(node, from, progress)
}

/** Sends heartbeats, and resends unanswered messages. */
export function onHeartbeatTimer(node: Server): void {
  const { settings, volatile } = node
  for (const [backup, progress] of volatile.progress) {
    const isLate = progress.sinceUs === null || node.nowUs - progress.sinceUs >= settings.retryUs
    if (progress.stage === 'transfer') {
      if (isLate) sendTransfer(node, backup, progress)
      continue
    }
    if (progress.sinceUs !== null && isLate) {
      progress.next = progress.match + 1
      progress.sinceUs = null
    }
    sendRecords(node, backup, progress)
  }
  degradeIfLate(node)
}

/** PB-11: with `degrade`, a semi-synchronous primary that waits too long continues alone and notes that. */
function degradeIfLate(node: Server): void {
  const { settings, volatile, nowUs } = node
  const { mode, mayDegrade, degradeAfterUs, acknowledgements } = settings
  if (mode !== 'semi-synchronous' || !mayDegrade || volatile.isDegraded) return
  const first = volatile.pending[0]
  if (first === undefined || nowUs - first.sinceUs < degradeAfterUs) return
  volatile.isDegraded = true
  note(node, { kind: 'degraded', acknowledgements })
  sendReadyReplies(node)
}

function recoverIfCaughtUp(node: Server): void {
  const { volatile, durable, settings } = node
  if (!volatile.isDegraded) return
  const length = lengthOf(durable.log)
  const upToDate = [...volatile.progress.values()].filter(({ match }) => match === length)
  if (upToDate.length < settings.acknowledgements) return
  volatile.isDegraded = false
  note(node, { kind: 'recovered', acknowledgements: settings.acknowledgements })
}

/** Advances the commit index and sends the replies whose records the backups now have (PB-3, PB-4). */
export function sendReadyReplies(node: Server): void {
  const { volatile, durable, settings, rules } = node
  recoverIfCaughtUp(node)
  const progress = [...volatile.progress.values()]
  const writeQuorum = volatile.isDegraded ? 0 : rules.writeQuorum(settings, progress.length)
  const readQuorum = volatile.isDegraded ? 0 : rules.readQuorum(settings, progress.length)
  const matches = progress.map(({ match }) => match).sort((a, b) => b - a)
  const shared = writeQuorum === 0 ? lengthOf(durable.log) : (matches[writeQuorum - 1] ?? 0)
  volatile.commit = Math.max(volatile.commit, shared)
  const isConfirmed = (round: number): boolean =>
    progress.filter((backup) => backup.round >= round).length >= readQuorum
  const isReady = ({ index, round }: PendingReply): boolean =>
    index <= volatile.commit && (round === null || isConfirmed(round))
  const ready = volatile.pending.filter(isReady)
  if (node.say !== undefined)
    for (const pending of volatile.pending) {
      const { client, round } = pending
      if (round === null)
        node.say(isReady(pending) ? 'writeAnswered' : 'writeWaits', { client, needed: writeQuorum })
      else node.say(isReady(pending) ? 'readAnswered' : 'readWaits', { client, needed: readQuorum })
    }
  if (ready.length === 0) return
  volatile.pending = volatile.pending.filter((pending) => !ready.includes(pending))
  for (const pending of ready) {
    const { client, seq, reply } = pending
    if (pending.round === null && reply.kind === 'done') note(node, { kind: 'settled', client, seq })
    sendReply(node, client, seq, reply)
    if (pending.round === null) onAcknowledged(node, reply)
  }
}

/** PB-14: the recovery time ends with the first acknowledged write. */
function onAcknowledged(node: Server, reply: Reply): void {
  const { volatile } = node
  if (reply.kind !== 'done' || volatile.outageSinceUs === null) return
  volatile.rtoUs = node.nowUs - volatile.outageSinceUs
  volatile.outageSinceUs = null
  note(node, { kind: 'resumed', afterUs: volatile.rtoUs })
}
