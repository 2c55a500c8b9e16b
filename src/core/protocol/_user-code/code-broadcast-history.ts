/** Collects the broadcasts and deliveries of a user's protocol from its trace. */
import type { CodeNote } from '../../code/notes.ts'
import type { Request, Response } from '../../model/envelope.ts'
import type { Address, NodeId } from '../../model/identity.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { DurableClaims } from '../_parts/durable-claims.ts'

/** A node broadcasts, acknowledges or delivers a message. Messages are unique numbers. */
export interface BroadcastEvent {
  readonly node: NodeId
  readonly value: number
  readonly seq: number
  readonly timeUs: number
}

/** A period in which the same nodes are crashed, and nothing else is wrong. */
export interface Outage {
  /** The `seq` of each of these nodes' crash. */
  readonly crashes: ReadonlyMap<NodeId, number>
  readonly fromUs: number
  readonly untilUs: number
}

export interface BroadcastHistory {
  readonly nodes: readonly NodeId[]
  /** For each message, the trace position at which a client invoked it. */
  readonly invoked: ReadonlyMap<number, number>
  /** The messages that were invoked again: a scheduled operation can have the value of a later one. */
  readonly reinvoked: ReadonlySet<number>
  /**
   * A node broadcasts a message when it receives the client's request and does not reject it. A message whose request was
   * received twice is left out, since either receipt may be the broadcast.
   */
  readonly broadcasts: readonly BroadcastEvent[]
  readonly acknowledgements: readonly BroadcastEvent[]
  /** In the order of each node, across its restarts. */
  readonly deliveries: readonly BroadcastEvent[]
  /** Since when all nodes are up and no fault is active; null if that is not so at the end. */
  readonly quietSinceUs: number | null
  readonly outages: readonly Outage[]
  readonly endUs: number
}

export class BroadcastRecorder {
  readonly #nodes: readonly NodeId[]
  readonly #invoked = new Map<number, number>()
  readonly #reinvoked = new Set<number>()
  /** The message of each request, by the id of the network message, and by client and `seq`. */
  readonly #requests = new Map<number | string, number>()
  readonly #receipts = new Map<number, BroadcastEvent[]>()
  readonly #acknowledgements: BroadcastEvent[] = []
  readonly #deliveries: BroadcastEvent[] = []
  readonly #undurable = new DurableClaims<BroadcastEvent>()
  /** The kind of each active fault. */
  readonly #faults = new Map<string, string>()
  readonly #crashes = new Map<NodeId, number>()
  readonly #outages: Outage[] = []
  /** An intervention can hold messages until the workload ends, and no event tells for how long it does. */
  #hasIntervened = false
  /** The ids of the messages in flight that were sent under a fault other than a crash, which may have delayed them. */
  readonly #delayed = new Set<number>()
  #disturbedUs = 0
  /** The last disturbance, or the later arrival of a message that a healed fault may have delayed. */
  #settledUs = 0
  #last: TraceEvent | null = null

  constructor(nodes: readonly NodeId[]) {
    this.#nodes = nodes
  }

  get history(): BroadcastHistory {
    return {
      nodes: this.#nodes,
      invoked: this.#invoked,
      reinvoked: this.#reinvoked,
      broadcasts: [...this.#receipts.values()].flatMap((receipts) => (receipts.length === 1 ? receipts : [])),
      acknowledgements: this.#acknowledgements,
      deliveries: this.#deliveries,
      quietSinceUs: this.#faults.size + this.#crashes.size === 0 ? this.#disturbedUs : null,
      outages: [...this.#outages, ...this.#outageUntil(this.#last?.timeUs ?? 0)],
      endUs: this.#last?.timeUs ?? 0,
    }
  }

  /** Several checks share one recorder, so an event that was just observed is ignored. */
  observe(event: TraceEvent): void {
    if (event === this.#last) return
    this.#last = event
    const { seq, timeUs } = event
    this.#deliveries.push(...this.#undurable.observe(event))
    this.#observeDisturbance(event)
    if (event.kind === 'invoked' && event.operation.f === 'broadcast') {
      const { value } = event.operation
      if (this.#invoked.has(value)) this.#reinvoked.add(value)
      else this.#invoked.set(value, seq)
    } else if (event.kind === 'sent' && event.message.type === 'Request') {
      const request = event.message as Request
      if (request.operation.f !== 'broadcast') return
      this.#requests
        .set(event.id, request.operation.value)
        .set(`${event.from} ${request.seq}`, request.operation.value)
    } else if (event.kind === 'sent' && event.message.type === 'Response')
      this.#observeResponse(event.message as Response, event.to, { node: event.from, seq, timeUs })
    else if (event.kind === 'delivered' && this.#requests.has(event.id)) {
      const value = this.#requests.get(event.id)!
      this.#receipts.set(value, [
        ...(this.#receipts.get(value) ?? []),
        { node: event.to, value, seq, timeUs },
      ])
    } else if (event.kind === 'noted') {
      const { node } = event
      const note = event.note as CodeNote
      if (note.kind === 'deliver')
        this.#deliveries.push(...this.#undurable.add(node, { node, value: note.value, seq, timeUs }))
    }
  }

  #observeResponse({ seq, reply }: Response, client: Address, at: Omit<BroadcastEvent, 'value'>): void {
    const value = this.#requests.get(`${client} ${seq}`)
    if (value === undefined) return
    if (reply.kind === 'done') return void this.#acknowledgements.push({ ...at, value })
    const receipts = this.#receipts.get(value) ?? []
    const rejected = receipts.findLastIndex(({ node }) => node === at.node)
    if (rejected !== -1) receipts.splice(rejected, 1)
  }

  #observeDisturbance(event: TraceEvent): void {
    if (event.kind === 'sent' && this.#hasOtherFaults) this.#delayed.add(event.id)
    if ((event.kind === 'delivered' || event.kind === 'dropped') && this.#delayed.delete(event.id))
      this.#settledUs = event.timeUs
    if (!isDisturbance(event)) return
    this.#outages.push(...this.#outageUntil(event.timeUs))
    this.#disturbedUs = this.#settledUs = event.timeUs
    if (event.kind === 'injected') this.#faults.set(event.fault, event.faultKind)
    else if (event.kind === 'healed') this.#faults.delete(event.fault)
    else if (event.kind === 'crashed') this.#crashes.set(event.node, event.seq)
    else if (event.kind === 'started') this.#crashes.delete(event.node)
    else this.#hasIntervened = true
  }

  get #hasOtherFaults(): boolean {
    return this.#hasIntervened || [...this.#faults.values()].some((kind) => kind !== 'crash')
  }

  /** The time since the last disturbance, if it is an outage. */
  #outageUntil(untilUs: number): Outage[] {
    if (this.#crashes.size === 0 || this.#hasOtherFaults || this.#delayed.size > 0) return []
    return [{ crashes: new Map(this.#crashes), fromUs: this.#settledUs, untilUs }]
  }
}

function isDisturbance(event: TraceEvent): boolean {
  if (event.kind === 'intervened') return event.deed.kind !== 'ask'
  if (event.kind === 'dropped') return event.reason === 'hand'
  return ['injected', 'healed', 'crashed', 'started'].includes(event.kind)
}
