import { traceRules, noteOf } from '../_parts/trace-rules.ts'
import type { Response } from '../../model/envelope.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Violation } from '../../model/verdict.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'
import type {
  LogHistory,
  MessageOf,
  NoteOf,
  Position,
  PrimaryBackupMessage,
  PrimaryBackupNote,
  RecordId,
  View,
} from './messages.ts'
import { withRecord } from './replication.ts'
import { epochAt, isAhead, type Mode } from './state.ts'

/** Each server's log and view, reconstructed from the trace. */
class LogTracker {
  readonly logs = new Map<NodeId, { length: number; history: LogHistory }>()
  readonly views = new Map<NodeId, View>()
  /** The positions of each write, by client request. A later epoch may give it another position. */
  readonly records = new Map<string, Position[]>()
  /** The modes that the run has had so far. */
  readonly modes = new Set<Mode>()
  readonly #names = new Map<string, string>()

  observe(event: TraceEvent): void {
    if (event.kind === 'intervened' && event.isVain !== true && event.deed.kind === 'configure') {
      const mode = event.deed.config?.['mode']
      if (mode !== undefined) this.modes.add(mode as Mode)
    }
    if (event.kind === 'wiped') this.logs.delete(event.node)
    const note = noteOf<PrimaryBackupNote>(event)
    if (note === null) return
    const { node } = event as EventOf<'noted'>
    if (note.kind === 'entered') this.views.set(node, note.view)
    if (note.kind === 'installed' || note.kind === 'restored')
      this.logs.set(node, { length: note.index, history: note.history })
    if (note.kind === 'applied') for (const record of note.records) this.#apply(node, record)
  }

  hasRecord(node: NodeId, { index, epoch }: Position): boolean {
    const log = this.logs.get(node)
    return log !== undefined && index <= log.length && epochAt(log.history, index) === epoch
  }

  /** If the event acknowledges a write, returns that write's position in the acknowledging node's log. */
  acknowledgedPosition(event: TraceEvent): Position | null {
    const note = noteOf<PrimaryBackupNote>(event)
    if (note?.kind !== 'settled') return null
    const { node } = event as EventOf<'noted'>
    const positions = this.records.get(`${note.client}/${note.seq}`) ?? []
    return positions.find((position) => this.hasRecord(node, position)) ?? null
  }

  #apply(node: NodeId, { index, epoch, client, seq }: RecordId): void {
    const log = this.logs.get(node) ?? { length: 0, history: [] }
    this.logs.set(node, { length: index, history: withRecord(log.history, epoch, index) })
    const name = `${client}/${seq}`
    const position = `${epoch}/${index}`
    const before = this.#names.get(position)
    if (before === name) return
    // A primary that lost its last record in a crash, before sending it, reuses the index.
    if (before !== undefined)
      this.records.set(
        before,
        (this.records.get(before) ?? []).filter((entry) => `${entry.epoch}/${entry.index}` !== position),
      )
    this.#names.set(position, name)
    this.records.set(name, [...(this.records.get(name) ?? []), { index, epoch }])
  }
}

function violation(text: CatalogueText, event: TraceEvent): Violation {
  return { sentence: text, events: [event.seq] }
}

/** An invariant that needs the log tracker. Its check runs after the tracker has seen the event. */
function invariant(
  id: string,
  rule: string,
  begin: (tracker: LogTracker, context: ClusterContext) => (event: TraceEvent) => Violation | null,
): Invariant {
  return traceRules('primary-backup', 'broken').invariant(id, rule, (context) => {
    const tracker = new LogTracker()
    tracker.modes.add(modeOf(context))
    const check = begin(tracker, context)
    return (event) => {
      tracker.observe(event)
      return check(event)
    }
  })
}

const modeOf = ({ config }: ClusterContext): Mode => config['mode'] as Mode
const isLossless = (context: ClusterContext): boolean =>
  modeOf(context) !== 'asynchronous' && context.config['degrade'] !== true

/** Checks that enough backups have a write when the primary acknowledges it (PB1 and the first half of PB2). */
function checkReplicaCount(
  tracker: LogTracker,
  requiredCount: (backups: number) => number,
  key: string,
): (event: TraceEvent) => Violation | null {
  return (event) => {
    const position = tracker.acknowledgedPosition(event)
    if (position === null) return null
    const { node } = event as EventOf<'noted'>
    const backups = tracker.views.get(node)?.backups ?? []
    const holders = backups.filter((backup) => tracker.hasRecord(backup, position))
    if (holders.length >= requiredCount(backups.length)) return null
    const values = {
      node,
      index: position.index,
      have: holders.length,
      wanted: requiredCount(backups.length),
    }
    return violation(textFor(key, values), event)
  }
}

/** PB1: in synchronous mode, every backup has a write before it is acknowledged. PB-n are the rules in README.md. */
const synchronousReplication = invariant('PB1', 'PB-3', (tracker, context) => {
  if (modeOf(context) !== 'synchronous') return () => null
  const checkCount = checkReplicaCount(tracker, (backups) => backups, 'primary-backup.broken.PB1')
  return (event) => (tracker.modes.size > 1 ? null : checkCount(event))
})

/** PB2: a promoted server has every acknowledged write, unless the mode allows losses. */
const failoverDurability = invariant('PB2', 'PB-6', (tracker, context) => {
  if (!isLossless(context)) return () => null
  const minAcknowledgements = Number(context.config['acknowledgements'])
  const requiredCount = (backups: number): number => {
    if (tracker.modes.size > 1) return Math.min(backups, minAcknowledgements)
    return modeOf(context) === 'synchronous' ? backups : minAcknowledgements
  }
  const checkCount = checkReplicaCount(tracker, requiredCount, 'primary-backup.broken.PB2.copies')
  const acknowledged = new Map<string, Position>()
  /** Replies that wait for their primary's fsync, by sender and request. */
  const unsent = new Map<string, { readonly node: NodeId; readonly name: string }>()
  return (event) => {
    if (tracker.modes.has('asynchronous')) return null
    const position = tracker.acknowledgedPosition(event)
    const note = noteOf<PrimaryBackupNote>(event)
    if (position !== null && note?.kind === 'settled') {
      const { node } = event as EventOf<'noted'>
      const name = `${position.epoch}/${position.index}`
      if (!acknowledged.has(name)) unsent.set(`${node} ${note.client}/${note.seq}`, { node, name })
      acknowledged.set(name, position)
    }
    if (event.kind === 'sent' && event.message.type === 'Response') {
      const { seq, reply } = event.message as Response
      if (reply.kind === 'done') unsent.delete(`${event.from} ${event.to}/${seq}`)
    }
    // A primary without backups may crash before its record is durable. It has then sent no reply.
    if (event.kind === 'crashed')
      for (const [request, { node, name }] of unsent)
        if (node === event.node && unsent.delete(request)) acknowledged.delete(name)
    if (note?.kind !== 'tookOver') return checkCount(event)
    const { node } = event as EventOf<'noted'>
    const lost = [...acknowledged.values()].filter((entry) => !tracker.hasRecord(node, entry))
    if (lost.length === 0) return null
    const values = { node, count: lost.length, first: lost[0]!.index, view: note.number }
    return violation(textFor('primary-backup.broken.PB2.promotion', values), event)
  }
})

/**
 * The promoted server must have every record that it acknowledged and no state transfer has replaced. Only
 * unreplicated records may be lost.
 */
const boundedDataLoss = invariant('PB3', 'PB-11', (tracker) => {
  const confirmed = new Map<NodeId, Position>()
  return (event) => {
    const note = noteOf<PrimaryBackupNote>(event)
    if (event.kind === 'wiped') confirmed.delete(event.node)
    if (note?.kind === 'installed') confirmed.delete((event as EventOf<'noted'>).node)
    if (event.kind === 'sent' && event.message.type === 'Replicated') {
      const { answer, index } = event.message as MessageOf<'Replicated'>
      const epoch = epochAt(tracker.logs.get(event.from)?.history ?? [], index)
      const before = confirmed.get(event.from)
      if (answer === 'ok' && (before === undefined || isAhead({ index, epoch }, before)))
        confirmed.set(event.from, { index, epoch })
    }
    if (note?.kind !== 'tookOver') return null
    const { node } = event as EventOf<'noted'>
    const position = confirmed.get(node)
    if (position === undefined || position.index === 0 || tracker.hasRecord(node, position)) return null
    const values = { node, index: position.index, length: tracker.logs.get(node)?.length ?? 0 }
    return violation(textFor('primary-backup.broken.PB3', values), event)
  }
})

/** PB4: each view has one primary, and a deposed primary neither replicates nor replies. */
const epochFencing = invariant('PB4', 'PB-5', (tracker, context) => {
  const leaders = new Map<number, NodeId>()
  const requestSeqs = new Map<number, number>()
  const arrivals = new Map<string, number>()
  const takeovers: { number: number; seq: number; node: NodeId }[] = []
  const viewsByNode = new Map<NodeId, number>()
  return (event) => {
    const note = noteOf<PrimaryBackupNote>(event)
    if (note !== null) {
      const { node } = event as EventOf<'noted'>
      if (note.kind === 'entered') viewsByNode.set(node, note.view.number)
      if (note.kind === 'tookOver') takeovers.push({ number: note.number, seq: event.seq, node })
      if (note.kind === 'applied' && note.from < note.view)
        return violation(
          textFor('primary-backup.broken.PB4.record', { node, from: note.from, view: note.view }),
          event,
        )
      if (note.kind === 'role' && note.leads) {
        const other = leaders.get(note.epoch) ?? node
        leaders.set(note.epoch, node)
        if (other !== node)
          return violation(
            textFor('primary-backup.broken.PB4.primaries', { node, other, view: note.epoch }),
            event,
          )
      }
    }
    if (modeOf(context) === 'asynchronous' || context.config['degrade'] === true) return null
    return checkStalePrimaryReply(event, { requestSeqs, arrivals, takeovers, ownViews: viewsByNode, tracker })
  }
})

interface RequestTracking {
  /** Requests in flight: message id → the client's sequence number. */
  readonly requestSeqs: Map<number, number>
  /** The event at which each request first arrived, by node, client and sequence number. */
  readonly arrivals: Map<string, number>
  readonly takeovers: readonly { readonly number: number; readonly seq: number; readonly node: NodeId }[]
  readonly ownViews: ReadonlyMap<NodeId, number>
  readonly tracker: LogTracker
}

/** An old primary must not answer a request that arrived after a newer primary took over. */
function checkStalePrimaryReply(
  event: TraceEvent,
  { requestSeqs, arrivals, takeovers, ownViews: viewsByNode, tracker }: RequestTracking,
): Violation | null {
  if (event.kind === 'sent' && event.message.type === 'Request')
    requestSeqs.set(event.id, (event.message as unknown as { seq: number }).seq)
  if (event.kind === 'delivered' && requestSeqs.has(event.id)) {
    // Only the first arrival counts: a duplicate may get the reply that was computed for the first.
    const request = `${event.to} ${event.from}/${requestSeqs.get(event.id)}`
    arrivals.getOrInsert(request, event.seq)
  }
  if (event.kind !== 'sent' || event.message.type !== 'Response') return null
  const { seq, reply } = event.message as Response
  if (reply.kind !== 'done') return null
  const since = arrivals.get(`${event.from} ${event.to}/${seq}`) ?? 0
  const senderView = viewsByNode.get(event.from) ?? 0
  const newer = takeovers.find(
    (entry) => entry.number > senderView && entry.node !== event.from && entry.seq < since,
  )
  // A write that the newer primary also has was applied earlier, and was only retried through the old one.
  const positions = tracker.records.get(`${event.to}/${seq}`) ?? []
  if (newer === undefined || positions.some((position) => tracker.hasRecord(newer.node, position)))
    return null
  const values = { node: event.from, view: senderView, other: newer.node, newer: newer.number }
  return violation(textFor('primary-backup.broken.PB4.answer', values), event)
}

interface LastViewChange {
  readonly by: EventOf<'wrote'> | null
  readonly before: View | null
  readonly wasAcknowledged: boolean
}

/** PB5: each new view follows legally from the previous view. */
const viewChangeSafety = invariant('PB5', 'PB-2, PB-19', () => {
  /** The servers that reported damage, by view. */
  const damaged = new Set<string>()
  let view: View | null = null
  let isAcknowledged = false
  /** The latest write event. `lastChange` has the write that stored the current view, and the state before it. */
  let lastWrite: EventOf<'wrote'> | null = null
  let lastChange: LastViewChange = { by: null, before: null, wasAcknowledged: false }
  return (event) => {
    if (event.kind === 'wrote') lastWrite = event
    // A view that never reached the view service's disk is rolled back.
    if (
      event.kind === 'crashed' &&
      event.node === lastChange.by?.node &&
      event.lost.includes(lastChange.by.version)
    )
      ({ before: view, wasAcknowledged: isAcknowledged } = lastChange)
    if (event.kind === 'sent' && (event.message as PrimaryBackupMessage).type === 'Ping') {
      const { view: number, damagedIn } = event.message as MessageOf<'Ping'>
      if (damagedIn !== undefined) damaged.add(`${event.from} ${damagedIn}`)
      if (event.from === view?.primary && number === view.number) isAcknowledged = true
    }
    const note = noteOf<PrimaryBackupNote>(event)
    if (note?.kind !== 'viewed') return null
    const isDamaged = view !== null && damaged.has(`${view.primary} ${view.number}`)
    const problem = viewTransitionProblem(view, { isAcknowledged, isDamaged }, note)
    lastChange = { by: lastWrite, before: view, wasAcknowledged: isAcknowledged }
    view = note.view
    isAcknowledged = false
    const values = { view: note.view.number, primary: note.view.primary }
    return problem === null ? null : violation(textFor(`primary-backup.broken.PB5.${problem}`, values), event)
  }
})

function viewTransitionProblem(
  before: View | null,
  { isAcknowledged, isDamaged }: { isAcknowledged: boolean; isDamaged: boolean },
  { view, dead }: NoteOf<'viewed'>,
): string | null {
  if (view.number !== (before?.number ?? 0) + 1) return 'number'
  if (before === null) return null
  const members = [before.primary, ...before.backups]
  if (view.primary !== before.primary && !isAcknowledged && !isDamaged) return 'unacknowledged'
  if (!members.includes(view.primary)) return 'uninitialised'
  const added = view.backups.filter((backup) => !members.includes(backup))
  if (added.length > 0 && !isAcknowledged) return 'unacknowledged'
  if (added.some((backup) => dead.includes(backup))) return 'dead'
  const isSame = view.primary === before.primary && String(view.backups) === String(before.backups)
  return isSame ? 'same' : null
}

/** PB6: all servers apply records in the primary's order, without gaps. */
const primaryOrder = invariant('PB6', 'PB-7, PB-8', (tracker) => {
  const contents = new Map<string, string>()
  const replicatedPositions = new Set<string>()
  const confirmed = new Set<string>()
  const logEnds = new Map<NodeId, number>()
  return (event) => {
    const wipedView = event.kind === 'wiped' ? tracker.views.get(event.node) : undefined
    if (event.kind === 'wiped' && wipedView?.primary === event.node)
      for (const position of contents.keys())
        if (position.startsWith(`${wipedView.number}/`)) contents.delete(position)
    if (event.kind === 'sent' && event.message.type === 'Replicated') {
      const { answer, view } = event.message as MessageOf<'Replicated'>
      if (answer === 'ok') confirmed.add(`${event.from} ${view}`)
    }
    const note = noteOf<PrimaryBackupNote>(event)
    if (note === null) return null
    const { node } = event as EventOf<'noted'>
    if (note.kind === 'installed' || note.kind === 'restored') logEnds.set(node, note.index)
    if (note.kind === 'acknowledged') {
      const missing = (tracker.views.get(node)?.backups ?? []).filter(
        (backup) => !confirmed.has(`${backup} ${note.number}`),
      )
      if (missing.length > 0)
        return violation(
          textFor('primary-backup.broken.PB6.transfer', {
            node,
            view: note.number,
            backup: missing.join(' '),
          }),
          event,
        )
    }
    if (note.kind !== 'applied') return null
    for (const { index, epoch, client, seq } of note.records) {
      const end = logEnds.get(node) ?? 0
      logEnds.set(node, index)
      const position = `${epoch}/${index}`
      const isPrimary = tracker.views.get(node)?.primary === node
      const isReassignable = isPrimary && !replicatedPositions.has(position)
      const expected = (isReassignable ? undefined : contents.get(position)) ?? `${client}/${seq}`
      contents.set(position, expected)
      if (!isPrimary) replicatedPositions.add(position)
      if (expected !== `${client}/${seq}` || index !== end + 1)
        return violation(
          textFor('primary-backup.broken.PB6.order', {
            node,
            index,
            end,
            found: `${client}/${seq}`,
            known: expected,
          }),
          event,
        )
    }
    return null
  }
})

/** Within a view a log only grows: a server that reported a record must still have it after a restart or repair. */
const recoverySafety = invariant('PB-Repair', 'PB-16, PB-17', (tracker) => {
  const reported = new Map<NodeId, MessageOf<'Ping'>>()
  return (event) => {
    if (event.kind === 'wiped') reported.delete(event.node)
    if (event.kind === 'sent' && event.message.type === 'Ping')
      reported.set(event.from, event.message as MessageOf<'Ping'>)
    if (event.kind !== 'noted' || !['restored', 'installed'].includes(event.note.kind)) return null
    const { node } = event
    const ping = reported.get(node)
    if (
      ping === undefined ||
      ping.view !== tracker.views.get(node)?.number ||
      tracker.hasRecord(node, ping.position)
    )
      return null
    const values = { node, index: ping.position.index, view: ping.view }
    return violation(textFor('primary-backup.broken.PB-Repair', values), event)
  }
})

export const invariants: readonly Invariant[] = [
  synchronousReplication,
  failoverDurability,
  boundedDataLoss,
  epochFencing,
  viewChangeSafety,
  primaryOrder,
  recoverySafety,
]
