/**
 * Groups the events of a trace into steps: an input of a node or client, with all that followed from it there. It infers
 * causes from the trace alone, whereas the transcript and `Causality` take them from a replay.
 */
import type { Json } from '../../base/json.ts'
import type { CodeNote, CodeView } from '../../code/notes.ts'
import { isClient, type Address, type NodeId } from '../../model/identity.ts'
import type { Witness } from '../../model/verdict.ts'
import { DurableClaims } from '../../protocol/_parts/durable-claims.ts'
import { DiskChanges, type RowChange } from '../../trace/disk-changes.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { Sequence } from './sequence.ts'

export interface TraceStep {
  readonly event: TraceEvent
  /** Null for a fault that is not at one node. */
  readonly lane: Address | null
  /** For a delivery or a drop, the message's sending. */
  readonly sent: EventOf<'sent'> | null
  /** The step that sent its message or made its write. For a request, the invocation; for a healing, the injection. */
  readonly cause: TraceStep | null
  readonly isDuplicate: boolean
  /** Whether an intervention delivered its message or fired its timer. */
  readonly isForced: boolean
  isMarked: boolean
  /** The view of a user's protocol before and after the step, if it changed. */
  views: { readonly before: CodeView; readonly after: CodeView } | null
  /** Set if a replay has shown that the step changed the state of a user's node. */
  changesState?: boolean
  readonly rows: RowChange[]
  readonly notes: EventOf<'noted'>[]
  /** For a client, the operation that the step ended. */
  completion: { readonly invoked: EventOf<'invoked'>; readonly completed: EventOf<'completed'> } | null
}

/** Of a longer trace only the latest steps are kept, and the marked ones with their causes. */
const stepsKeptMax = 50_000
/** Faults whose crashes, restarts and pauses are steps of their own. */
const nodeFaultKinds = new Set(['crash', 'pause'])

export class TraceSteps {
  steps: TraceStep[] = []
  /** The last view of each node of a user's protocol. It outlasts a crash, so that a restart shows what was lost. */
  readonly views = new Map<NodeId, CodeView>()
  readonly upNodes = new Set<NodeId>()
  /** The `seq` of each `ctx.deliver` that does not count, because its node crashed before the writes were durable. */
  readonly voidDeliveries = new Set<number>()
  readonly #pendingDeliveries = new Set<EventOf<'noted'>>()
  readonly #claims = new DurableClaims<EventOf<'noted'>>()
  readonly #markedEvents: ReadonlySet<number>
  readonly #markedOperations: ReadonlySet<number>
  readonly #disks = new DiskChanges()
  readonly #latest = new Map<Address, TraceStep>()
  /** Each node's steps since its oldest write that is not durable: their messages are held back. */
  readonly #waiting = new Map<NodeId, TraceStep[]>()
  /** A node's sync, while the events that follow from it arrive, and the steps that waited for it. */
  readonly #syncs = new Map<NodeId, { event: TraceEvent; waiting: readonly TraceStep[] }>()
  readonly #lastVersions = new Map<NodeId, number>()
  readonly #sent = new Map<
    number,
    { event: EventOf<'sent'>; cause: TraceStep | null; isDelivered: boolean }
  >()
  readonly #invocations = new Map<Address, TraceStep>()
  readonly #injections = new Map<string, TraceStep>()
  /** The messages between nodes. */
  readonly #messageCounts = { arrived: 0, missing: 0 }
  #lastIntervention: EventOf<'intervened'> | null = null
  /** The invocations without an outcome, oldest first. */
  readonly #open = new Set<TraceStep>()
  #operationCount = 0

  constructor({ events, operations }: Witness) {
    this.#markedEvents = new Set(events)
    this.#markedOperations = new Set(operations)
  }

  observe(event: TraceEvent): void {
    for (const delivery of this.#claims.observe(event)) this.#pendingDeliveries.delete(delivery)
    const step = this.#stepOf(event)
    if (step !== null && this.#markedEvents.has(event.seq)) step.isMarked = true
    if (this.steps.length >= 2 * stepsKeptMax) this.#forgetOldSteps()
  }

  /** Marks the invocation from `fromUs` on that has waited longest for its outcome. */
  markOldestOpenOperation(fromUs = 0): void {
    const oldest = [...this.#open].find(({ event }) => event.timeUs >= fromUs)
    if (oldest !== undefined) oldest.isMarked = true
  }

  /** Counts the messages between nodes that none of these steps shows. */
  messagesBesides(steps: readonly TraceStep[]): Sequence['unlistedMessages'] {
    const counts = { ...this.#messageCounts }
    const listed = new Set<number>()
    for (const { event, sent } of steps) {
      if (sent === null || !isBetweenNodes(sent) || listed.has(sent.id)) continue
      listed.add(sent.id)
      const hasArrived = this.#sent.get(sent.id)?.isDelivered ?? event.kind === 'delivered'
      counts[hasArrived ? 'arrived' : 'missing']--
    }
    return counts
  }

  #stepOf(event: TraceEvent): TraceStep | null {
    switch (event.kind) {
      case 'sent':
        return this.#onSent(event)
      case 'delivered':
      case 'dropped':
        return this.#onArrival(event)
      case 'wrote':
        return this.#onWrote(event)
      case 'synced':
        return this.#onSynced(event)
      case 'noted':
        return this.#onNoted(event)
      case 'invoked': {
        const step = this.#begin(event, event.client)
        step.isMarked = this.#markedOperations.has(this.#operationCount++)
        this.#invocations.set(event.client, step)
        this.#open.add(step)
        return step
      }
      case 'completed':
        return this.#onCompleted(event)
      case 'injected':
      case 'healed':
        return nodeFaultKinds.has(event.faultKind) ? null : this.#onFault(event)
      case 'intervened':
        this.#lastIntervention = event
        // The other interventions show in the messages, timers and operations that they affect.
        return event.deed.kind === 'configure' ? this.#begin(event, null) : null
      case 'monitored':
      case 'starved':
      case 'paced':
      case 'supervised':
      case 'woke':
      case 'configured':
        return null
      default:
        return this.#onNodeEvent(event)
    }
  }

  #onFault(event: EventOf<'injected' | 'healed'>): TraceStep | null {
    if (event.kind === 'healed') {
      const cause = this.#injections.get(event.fault) ?? null
      return cause !== null && isClockJump(cause.event) ? null : this.#begin(event, null, { cause })
    }
    const step = this.#begin(event, null)
    this.#injections.set(event.fault, step)
    return step
  }

  #onNodeEvent(event: TraceEvent & { readonly node: NodeId }): TraceStep {
    this.#disks.observe(event)
    if (event.kind === 'started') this.upNodes.add(event.node)
    if (event.kind === 'crashed') {
      this.upNodes.delete(event.node)
      for (const delivery of this.#pendingDeliveries)
        if (delivery.node === event.node && this.#pendingDeliveries.delete(delivery))
          this.voidDeliveries.add(delivery.seq)
      this.#waiting.delete(event.node)
    }
    return this.#begin(event, event.node)
  }

  #onSent(event: EventOf<'sent'>): TraceStep | null {
    const { from, to } = event
    // The trace does not say which of the steps that waited for a sync sent a message. A reply is attributed to the
    // step that received from its addressee.
    const waiting = this.#syncs.get(from)?.waiting ?? []
    const cause = isClient(from)
      ? this.#invocations.get(from)
      : (waiting.findLast(({ sent }) => sent?.from === to) ?? waiting[0] ?? this.#latest.get(from))
    this.#sent.set(event.id, { event, cause: cause ?? null, isDelivered: false })
    if (isBetweenNodes(event)) this.#messageCounts.missing++
    return cause ?? null
  }

  #onArrival(event: EventOf<'delivered' | 'dropped'>): TraceStep | null {
    const message = this.#sent.get(event.id)
    if (message === undefined) return null
    if (event.kind === 'delivered' && !message.isDelivered && isBetweenNodes(event)) {
      this.#messageCounts.missing--
      this.#messageCounts.arrived++
    }
    const content = event.kind === 'delivered' ? event.message : undefined
    const sent = content === undefined ? message.event : { ...message.event, message: content }
    const step = this.#begin(event, event.to, {
      sent,
      cause: message.cause,
      isDuplicate: message.isDelivered,
    })
    message.isDelivered ||= event.kind === 'delivered'
    return step
  }

  #onWrote(event: EventOf<'wrote'>): TraceStep | null {
    const step = this.#current(event.node)
    const rows = this.#disks.observe(event)
    this.#lastVersions.set(event.node, event.version)
    if (step === null) return null
    for (const row of rows) step.rows.push(row)
    if (!this.#waiting.has(event.node)) this.#waiting.set(event.node, [step])
    return step
  }

  #onSynced(event: EventOf<'synced'>): TraceStep | null {
    const { node, upTo } = event
    const waiting = this.#waiting.get(node) ?? []
    this.#disks.observe(event)
    this.#syncs.set(node, { event, waiting })
    const later = waiting.slice(1)
    const next = later.findIndex(({ rows }) => rows.some(({ version }) => version > upTo))
    if (upTo >= (this.#lastVersions.get(node) ?? 0)) this.#waiting.delete(node)
    else if (next !== -1) {
      this.#waiting.set(node, later.slice(next))
      this.#syncs.set(node, { event, waiting: waiting.slice(0, next + 1) })
    }
    return waiting[0] ?? null
  }

  #onNoted(event: EventOf<'noted'>): TraceStep | null {
    const step = this.#current(event.node)
    const note = event.note as CodeNote
    if (step === null) return null
    if (note.kind === 'deliver' && this.#claims.add(event.node, event).length === 0)
      this.#pendingDeliveries.add(event)
    if (note.kind === 'view' && isView(note.view)) {
      step.views = { before: step.views?.before ?? this.views.get(event.node) ?? {}, after: note.view }
      this.views.set(event.node, note.view)
    } else step.notes.push(event)
    return step
  }

  /** A response and the completion that it causes are one step. */
  #onCompleted(completed: EventOf<'completed'>): TraceStep | null {
    const invocation = this.#invocations.get(completed.client)
    if (invocation?.event.kind !== 'invoked') return null
    this.#open.delete(invocation)
    const latest = this.#latest.get(completed.client)
    const isAnswered =
      completed.outcome === 'ok' && latest?.event.kind === 'delivered' && latest.completion === null
    const step = isAnswered ? latest : this.#begin(completed, completed.client, { cause: invocation })
    step.completion = { invoked: invocation.event, completed }
    step.isMarked ||= invocation.isMarked
    return step
  }

  /** The step that a node's write or note belongs to. After a sync, that is the node's reaction to the sync. */
  #current(node: NodeId): TraceStep | null {
    const sync = this.#syncs.get(node)
    if (sync === undefined) return this.#latest.get(node) ?? null
    return this.#begin(sync.event, node, { cause: sync.waiting[0] ?? null })
  }

  #begin(
    event: TraceEvent,
    lane: Address | null,
    { sent = null, cause = null, isDuplicate = false }: Partial<TraceStep> = {},
  ): TraceStep {
    const effects = { isMarked: false, views: null, rows: [], notes: [], completion: null }
    const isForced = this.#lastIntervention !== null && isForcedBy(this.#lastIntervention, event)
    const step: TraceStep = { event, lane, sent, cause, isDuplicate, isForced, ...effects }
    this.steps.push(step)
    if (lane === null || event.kind === 'dropped') return step
    this.#latest.set(lane, step)
    this.#syncs.delete(lane)
    this.#waiting.get(lane)?.push(step)
    return step
  }

  #forgetOldSteps(): void {
    const firstSeq = this.steps[stepsKeptMax]!.event.seq
    const marked = this.steps.filter(({ isMarked }) => isMarked).slice(-stepsKeptMax / 4)
    const kept = new Set(marked.flatMap((step) => [step, step.cause]))
    this.steps = this.steps.filter((step) => step.event.seq >= firstSeq || kept.has(step))
    for (const [id, { event }] of this.#sent) if (event.seq < firstSeq) this.#sent.delete(id)
  }
}

/** The end of such a fault changes nothing: the clock stays where it jumped. */
function isClockJump(event: TraceEvent): boolean {
  if (event.kind !== 'injected' || !('action' in event)) return false
  return event.action.kind === 'clock' && event.action.driftPercent === 0
}

function isBetweenNodes({ from, to }: { readonly from: Address; readonly to: Address }): boolean {
  return !isClient(from) && !isClient(to)
}

function isForcedBy({ deed: intervention, timeUs }: EventOf<'intervened'>, event: TraceEvent): boolean {
  if (intervention.kind === 'handle' && event.kind === 'delivered') {
    const { message } = intervention
    if (typeof message === 'number') return event.id === message
    // A copy arrives a microsecond after its intervention.
    return message.from === event.from && message.to === event.to && event.timeUs - timeUs <= 1
  }
  if (intervention.kind !== 'fire' || event.kind !== 'fired') return false
  return event.node === intervention.node && event.timer === intervention.timer && event.timeUs === timeUs
}

/** A note that was loaded from a run file may have arbitrary fields. */
function isView(view: Json | undefined): boolean {
  return typeof view === 'object' && view !== null
}
