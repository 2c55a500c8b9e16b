import { traceRules } from '../_parts/trace-rules.ts'
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Response } from '../../model/envelope.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Violation } from '../../model/verdict.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'
import { UnrepairedRows } from '../../trace/unrepaired-rows.ts'
import { onDurableWrites } from '../../trace/durable-writes.ts'
import { entryIdOf } from './durability.ts'
import {
  digestOf,
  type Certificate,
  type Commit,
  type NewView,
  type PbftMessage,
  type PbftNote,
  type ViewChange,
} from './messages.ts'
import { choosePrePrepares } from './mutants.ts'
import { faultsOf, quorumOf, type EntryId } from './state.ts'

/*
 * The invariants as folds over the trace. They apply to correct replicas only: a node is excluded permanently once
 * a fault makes it Byzantine. Notes supply the state that leaves no other trace: which requests a replica considers
 * accepted, prepared, committed, executed or stable.
 */

type NoteKind = PbftNote['kind']
type NoteOf<K extends NoteKind> = PbftNote & { readonly kind: K }
type ByzantineAwareCheck = (event: TraceEvent, byzantine: ReadonlySet<NodeId>) => Violation | null

interface ClusterParameters {
  readonly nodes: readonly NodeId[]
  readonly faults: number
  readonly quorum: number
  readonly window: number
  readonly primary: (view: number) => NodeId
}

function parametersOf({ nodes, config }: ClusterContext): ClusterParameters {
  const faults = faultsOf(nodes.length, Number(config['tolerated'] ?? 0))
  return {
    nodes,
    faults,
    quorum: quorumOf(nodes.length, faults),
    window: Number(config['window']),
    primary: (view) => nodes[view % nodes.length]!,
  }
}

function invariant(
  id: string,
  rule: string,
  begin: (parameters: ClusterParameters) => ByzantineAwareCheck,
): Invariant {
  return traceRules('pbft', 'violation').invariant(id, rule, (context) => {
    const observe = begin(parametersOf(context))
    const byzantine = new Set<NodeId>()
    return (event) => {
      if (event.kind === 'injected' && event.faultKind === 'byzantine')
        for (const node of event.targets) byzantine.add(node)
      return observe(event, byzantine)
    }
  })
}

function violation(id: string, values: CatalogueText['values'], ...events: readonly number[]): Violation {
  const sorted = [...new Set(events)].sort((a, b) => a - b)
  return { sentence: textFor(`pbft.violation.${id}`, values), events: sorted }
}

/** Returns the event's note if it has the given kind and comes from a correct replica. */
function noteOf<K extends NoteKind>(
  event: TraceEvent,
  byzantine: ReadonlySet<NodeId>,
  kind: K,
): { readonly node: NodeId; readonly note: NoteOf<K> } | null {
  if (event.kind !== 'noted' || event.note.kind !== kind || byzantine.has(event.node)) return null
  return { node: event.node, note: event.note as NoteOf<K> }
}

/** A message may have been changed in flight, as a lie on the board is. */
function deliveredContent<M>(
  { id, message }: TraceEvent & { readonly kind: 'delivered' },
  sent: ReadonlyMap<number, M>,
): M {
  return (message as M | undefined) ?? sent.get(id)!
}

interface Reported {
  readonly node: NodeId
  readonly digest: string
  readonly event: number
}

/** Each replica's low watermark h: its noted stable checkpoint, or the durable one after a crash. */
function lowWatermarks(): {
  readonly low: Map<NodeId, number>
  readonly observe: (event: TraceEvent) => void
} {
  const low = new Map<NodeId, number>()
  const durable = new Map<NodeId, number>()
  const observeWrites = onDurableWrites((node, write) => {
    if (write.kind === 'put' && write.table === 'replica' && write.key === 'stable')
      durable.set(node, (write.value as { readonly seq: number }).seq)
  })
  const observe = (event: TraceEvent): void => {
    observeWrites(event)
    if (event.kind === 'wiped') durable.delete(event.node)
    if (event.kind === 'started') low.set(event.node, durable.get(event.node) ?? 0)
    if (event.kind !== 'noted') return
    const note = event.note as PbftNote
    if (note.kind === 'stable') low.set(event.node, note.seq)
  }
  return { low, observe }
}

/** B1: correct replicas execute the same request at each sequence number. PBFT-n are the rules in README.md. */
const agreement = invariant('B1', 'PBFT-6, PBFT-7', () => {
  const first = new Map<number, Reported>()
  return (event, byzantine) => {
    const found = noteOf(event, byzantine, 'executed')
    if (found === null) return null
    const { node, note } = found
    const old = first.get(note.seq)
    if (old === undefined) first.set(note.seq, { node, digest: note.digest, event: event.seq })
    if (old === undefined || old.digest === note.digest || byzantine.has(old.node)) return null
    const values = { seq: note.seq, first: old.digest, a: old.node, second: note.digest, b: node }
    return violation('B1', values, old.event, event.seq)
  }
})

interface Prepared extends Reported {
  readonly view: number
  /** Whether the replica has sent its commit. The certificate is then durable, and other replicas may rely on it. */
  readonly isSent: boolean
}

/**
 * The prepared certificates by sequence number. A certificate that a crash lost before it was durable was never sent,
 * so it is dropped here too.
 */
class PreparedLog {
  readonly #bySeq = new Map<number, Prepared[]>()

  certificatesAt(seq: number): readonly Prepared[] {
    return this.#bySeq.get(seq) ?? []
  }

  observe(event: TraceEvent, byzantine: ReadonlySet<NodeId>): void {
    const found = noteOf(event, byzantine, 'prepared')
    if (found !== null) {
      const { view, seq, digest } = found.note
      const entry: Prepared = { node: found.node, view, digest, event: event.seq, isSent: false }
      this.#bySeq.set(seq, [...this.certificatesAt(seq), entry])
    } else if (event.kind === 'sent' && event.message.type === 'Commit') {
      const { from, view, seq } = event.message as Commit
      this.#change(seq, (entry) =>
        entry.node === from && entry.view === view ? { ...entry, isSent: true } : entry,
      )
    } else if (event.kind === 'crashed') {
      for (const seq of this.#bySeq.keys())
        this.#change(seq, (entry) => (entry.node === event.node && !entry.isSent ? null : entry))
    }
  }

  #change(seq: number, update: (entry: Prepared) => Prepared | null): void {
    const updated = this.certificatesAt(seq).flatMap((entry) => update(entry) ?? [])
    this.#bySeq.set(seq, updated)
  }
}

const uniquePreparedDigest = invariant('B2', 'PBFT-5', () => {
  const prepared = new PreparedLog()
  return (event, byzantine) => {
    prepared.observe(event, byzantine)
    const found = noteOf(event, byzantine, 'prepared')
    if (found === null) return null
    const { node, note } = found
    const { view, seq, digest } = note
    const other = prepared
      .certificatesAt(seq)
      .find((entry) => entry.view === view && entry.digest !== digest && !byzantine.has(entry.node))
    if (other === undefined) return null
    const values = { view, seq, first: other.digest, a: other.node, second: digest, b: node }
    return violation('B2', values, other.event, event.seq)
  }
})

/**
 * B3: a later view never prepares another request where one was committed. Both orders of events are checked, because a
 * replica may learn late that a request committed in an earlier view.
 */
const viewChangeSafety = invariant('B3', 'PBFT-11', () => {
  const committed = new Map<number, (Reported & { readonly view: number })[]>()
  const prepared = new PreparedLog()
  return (event, byzantine) => {
    prepared.observe(event, byzantine)
    const found = noteOf(event, byzantine, 'prepared') ?? noteOf(event, byzantine, 'committed')
    if (found === null) return null
    const { node, note } = found
    const { view, seq, digest } = note
    const isCommit = note.kind === 'committed'
    const commits = committed.get(seq) ?? []
    if (isCommit) committed.set(seq, [...commits, { node, digest, view, event: event.seq }])
    const other = (isCommit ? prepared.certificatesAt(seq) : commits).find((entry) => {
      const isLater = isCommit ? entry.view > view : view > entry.view
      return isLater && entry.digest !== digest && !byzantine.has(entry.node)
    })
    if (other === undefined) return null
    const [early, late] = isCommit ? [{ view, digest }, other] : [other, { view, digest }]
    const values = { seq, first: early.digest, view: early.view, second: late.digest, later: late.view }
    return violation('B3', values, other.event, event.seq)
  }
})

const orderedExecution = invariant('B4', 'PBFT-7', () => {
  const executed = new Map<NodeId, number>()
  const lastAppliedSeqs = new Map<NodeId, Map<string, number>>()
  return (event, byzantine) => {
    if (event.kind !== 'noted' || byzantine.has(event.node)) return null
    const { node } = event
    const note = event.note as PbftNote
    if (note.kind === 'restored') executed.set(node, note.executed)
    if (note.kind === 'transferred') executed.set(node, note.seq)
    // After a restart or a state divergence (`astray`), the replica's earlier executions no longer count.
    if (note.kind === 'restored' || note.kind === 'astray') lastAppliedSeqs.delete(node)
    if (note.kind !== 'executed') return null
    const expected = (executed.get(node) ?? 0) + 1
    executed.set(node, note.seq)
    if (note.seq !== expected) return violation('B4', { node, seq: note.seq, expected }, event.seq)
    if (note.request === null || !note.fresh) return null
    const { client, seq } = note.request
    const last = lastAppliedSeqs.getOrInsertComputed(node, () => new Map<string, number>())
    if ((last.get(client) ?? 0) >= seq) return violation('B4.twice', { node, client, op: seq }, event.seq)
    last.set(client, seq)
    return null
  }
})

/** B5: an accepted pre-prepare comes from the primary, lies within the watermarks and carries a client's request. */
const validPrePrepare = invariant('B5', 'PBFT-3, PBFT-4', ({ primary, window }) => {
  const invokedDigests = new Set<string>()
  const watermarks = lowWatermarks()
  const checkSingleDigest = oneDigestPerSlot()
  return (event, byzantine) => {
    if (event.kind === 'invoked')
      invokedDigests.add(digestOf({ client: event.client, seq: event.op, operation: event.operation }))
    watermarks.observe(event)
    const found = noteOf(event, byzantine, 'accepted')
    if (found === null) return checkSingleDigest(event, byzantine)
    const { node, note } = found
    const { view, seq, from } = note
    const low = watermarks.low.get(node) ?? 0
    const invalid = (reason: string): Violation =>
      violation('B5', { node, view, seq, reason: `pbft.reason.${reason}` }, event.seq)
    if (from !== primary(view)) return invalid('sender')
    if (seq <= low || (!note.inNewView && seq > low + window)) return invalid('window')
    return note.request !== null && !invokedDigests.has(digestOf(note.request)) ? invalid('unasked') : null
  }
})

/** A replica accepts only one digest per view and sequence number, across all its restarts. */
function oneDigestPerSlot(): ByzantineAwareCheck {
  const first = new Map<string, { readonly digest: string; readonly event: number }>()
  return (event, byzantine) => {
    if (event.kind !== 'sent' || byzantine.has(event.from)) return null
    const message = event.message as PbftMessage
    if (message.type !== 'PrePrepare' && message.type !== 'Prepare') return null
    const { from, view, seq, digest } = message
    const slotKey = `${from}/${view}/${seq}`
    if (from !== event.from) return null
    const old = first.get(slotKey)
    if (old === undefined) first.set(slotKey, { digest, event: event.seq })
    if (old === undefined || old.digest === digest) return null
    return violation('B5', { node: from, view, seq, reason: 'pbft.reason.second' }, old.event, event.seq)
  }
}

/** Checks the `stable` notes, and the writes that truncate the log. */
const stableCheckpoints = invariant('B6', 'PBFT-9', ({ quorum }) => {
  const watermarks = lowWatermarks()
  const digests = new Map<number, Reported>()
  return (event, byzantine) => {
    if (event.kind === 'wrote' && !byzantine.has(event.node)) {
      const stable = event.writes.find((write) => write.kind === 'put' && write.key === 'stable')
      const cleared = event.writes.find((write) => write.kind === 'deleteUpTo' && write.table === 'log')
      const upTo = cleared?.kind === 'deleteUpTo' ? cleared.key : 0
      const mark =
        stable?.kind === 'put'
          ? (stable.value as { readonly seq: number }).seq
          : (watermarks.low.get(event.node) ?? 0)
      if (upTo > mark) return violation('B6.garbage', { node: event.node, upTo, mark }, event.seq)
    }
    const before = event.kind === 'noted' ? (watermarks.low.get(event.node) ?? 0) : 0
    watermarks.observe(event)
    const found = noteOf(event, byzantine, 'stable')
    if (found === null) return null
    const { node, note } = found
    const { seq, digest, proof } = note
    const signers = new Set(proof).size
    if (signers < quorum) return violation('B6', { node, seq, signers, quorum }, event.seq)
    if (seq <= before) return violation('B6.back', { node, seq, low: before }, event.seq)
    const old = digests.get(seq)
    if (old === undefined || byzantine.has(old.node)) digests.set(seq, { node, digest, event: event.seq })
    else if (old.digest !== digest)
      return violation('B6.differs', { seq, a: old.node, b: node }, old.event, event.seq)
    return null
  }
})

/**
 * B7: a replica enters a view only after a valid new-view message. The check recomputes the new view's pre-prepares.
 */
const newViewValidity = invariant('B7', 'PBFT-11', ({ quorum, primary }) => {
  const sent = new Map<number, NewView>()
  const received = new Map<string, NewView>()
  return (event, byzantine) => {
    if (event.kind === 'sent' && event.message.type === 'NewView') {
      const message = event.message as NewView
      sent.set(event.id, message)
      if (event.from === message.from) received.set(`${event.from}/${message.view}`, message)
    }
    if (event.kind === 'delivered' && sent.has(event.id)) {
      const message = deliveredContent(event, sent)
      received.set(`${event.to}/${message.view}`, message)
    }
    const found = noteOf(event, byzantine, 'viewEntered')
    if (found === null || found.node === primary(found.note.view)) return null
    const { node, note } = found
    const message = received.get(`${node}/${note.view}`)
    const reason = message === undefined ? 'unheard' : newViewProblem(message, quorum)
    if (reason === null) return null
    return violation('B7', { node, view: note.view, reason: `pbft.reason.${reason}` }, event.seq)
  }
})

function newViewProblem({ view, viewChanges, prePrepares }: NewView, quorum: number): string | null {
  const voters = new Set(viewChanges.filter((entry) => entry.view === view).map(({ from }) => from))
  if (voters.size < quorum) return 'fewVoters'
  const chosen = choosePrePrepares(viewChanges).map(({ seq, digest }) => `${seq}:${digest}`)
  const proposed = prePrepares.map(({ seq, digest }) => `${seq}:${digest}`)
  return chosen.join() === proposed.join() ? null : 'otherOrders'
}

/** B8: a client accepts a result only after f + 1 matching replies. */
const clientQuorum = invariant('B8', 'PBFT-8', ({ faults }) => {
  const sent = new Map<number, Response>()
  const replies = new Map<string, Map<NodeId, string>>()
  return (event) => {
    if (event.kind === 'sent' && event.message.type === 'Response')
      sent.set(event.id, event.message as Response)
    if (event.kind === 'delivered' && sent.has(event.id)) {
      const response = deliveredContent(event, sent)
      const requestKey = `${event.to}/${response.seq}`
      const received = replies.get(requestKey) ?? new Map<NodeId, string>()
      replies.set(requestKey, received.set(event.from, canonicalJson(response.reply)))
    }
    if (event.kind !== 'completed' || event.outcome !== 'ok') return null
    const { client, op, value } = event
    const text = canonicalJson({ kind: 'done', value })
    const equal = [...(replies.get(`${client}/${op}`)?.values() ?? [])].filter(
      (entry) => entry === text,
    ).length
    replies.delete(`${client}/${op}`)
    return equal > faults ? null : violation('B8', { client, op, equal, needed: faults + 1 }, event.seq)
  }
})

/** A replica that joins a view change has received view-change messages for higher views from f + 1 replicas. */
const viewChangeThreshold = invariant('B9', 'PBFT-12', ({ faults }) => {
  const sent = new Map<number, ViewChange>()
  const viewChangesByNode = new Map<NodeId, Map<NodeId, number>>()
  const views = new Map<NodeId, number>()
  return (event, byzantine) => {
    if (event.kind === 'sent' && event.message.type === 'ViewChange')
      sent.set(event.id, event.message as ViewChange)
    const viewChange = event.kind === 'delivered' ? sent.get(event.id) : undefined
    if (event.kind === 'delivered' && viewChange !== undefined) {
      const viewsBySender = viewChangesByNode.getOrInsertComputed(event.to, () => new Map<NodeId, number>())
      viewsBySender.set(viewChange.from, Math.max(viewChange.view, viewsBySender.get(viewChange.from) ?? 0))
    }
    const begun = noteOf(event, byzantine, 'viewChangeBegun')
    const entered = noteOf(event, byzantine, 'viewEntered') ?? noteOf(event, byzantine, 'restored') ?? begun
    if (entered === null) return null
    const { node } = entered
    const before = views.get(node) ?? 0
    views.set(node, entered.note.view)
    if (begun === null || begun.note.reason !== 'joined') return null
    const viewChangeCount = [...(viewChangesByNode.get(node)?.values() ?? [])].filter(
      (view) => view > before,
    ).length
    if (viewChangeCount > faults) return null
    const values = { node, view: begun.note.view, complaints: viewChangeCount, needed: faults + 1 }
    return violation('B9', values, event.seq)
  }
})

/** A persisted certificate must be verifiable by others: it has matching prepares from enough distinct backups. */
const certificateValidity = invariant('B10', 'PBFT-5', ({ quorum, primary }) => (event, byzantine) => {
  if (event.kind !== 'wrote' || byzantine.has(event.node)) return null
  for (const write of event.writes) {
    if (write.kind !== 'put' || write.table !== 'log') continue
    const { prepared } = write.value as unknown as { readonly prepared: Certificate | null }
    if (prepared === null) continue
    const { view, seq, digest } = prepared.prePrepare
    const matching = prepared.prepares.filter(
      (entry) =>
        entry.view === view && entry.seq === seq && entry.digest === digest && entry.from !== primary(view),
    )
    const voters = new Set(matching.map(({ from }) => from)).size
    if (voters < quorum - 1)
      return violation('B10', { node: event.node, view, seq, voters, needed: quorum - 1 }, event.seq)
  }
  return null
})

const bindingMessageTypes = new Set([
  'PrePrepare',
  'Prepare',
  'Commit',
  'Checkpoint',
  'ViewChange',
  'NewView',
])

/** A replica sends no binding message while a row is damaged, and a repaired row keeps its prepared certificate. */
const recoverySafety = invariant('B11', 'PBFT-17, PBFT-18', () => {
  const unrepairedRows = new UnrepairedRows()
  return (event, byzantine) => {
    unrepairedRows.observe(event)
    if (event.kind === 'sent') {
      const mark = unrepairedRows.first(event.from)
      if (mark === null || !bindingMessageTypes.has(event.message.type) || byzantine.has(event.from))
        return null
      const message = `pbft.message.${event.message.type}`
      return violation(
        'B11',
        { node: event.from, message, table: mark.table, key: mark.key },
        mark.event,
        event.seq,
      )
    }
    if (event.kind !== 'wrote' || byzantine.has(event.node)) return null
    for (const write of event.writes) {
      if (write.kind !== 'put' || write.table !== 'log') continue
      const mark = unrepairedRows.at(event.node, 'log', write.key)
      const lost = mark && (mark.identifier as EntryId).prepared
      if (mark === null || lost === null || (entryIdOf(write.value).prepared?.view ?? -1) >= lost.view)
        continue
      return violation(
        'B11.lost',
        { node: event.node, seq: write.key, view: lost.view },
        mark.event,
        event.seq,
      )
    }
    return null
  }
})

export const invariants: readonly Invariant[] = [
  agreement,
  uniquePreparedDigest,
  viewChangeSafety,
  orderedExecution,
  validPrePrepare,
  stableCheckpoints,
  newViewValidity,
  clientQuorum,
  viewChangeThreshold,
  certificateValidity,
  recoverySafety,
]
