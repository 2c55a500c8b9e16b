/** Causal relations between the events of a run. */
import type { Request, Response } from '../model/envelope.ts'
import { isClient, type ClientId, type NodeId } from '../model/identity.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { ExternalCauses } from './external-causes.ts'
import type { Causes } from './replayed-node.ts'
import type { Topology } from '../model/settings/sites.ts'

/** The causes or consequences of an event, in trace order. */
export interface RelatedEvents {
  readonly events: readonly TraceEvent[]
  /** The `seq` of the direct causes or consequences. */
  readonly direct: readonly number[]
  /** True if the list may be incomplete, because of the window or the count limit. */
  readonly isCut: boolean
}

interface CausalNode {
  readonly event: TraceEvent
  /** The `seq` of the event's direct causes; 0 stands for an event before the window. */
  readonly causes: readonly number[]
  /** The `seq` of the event's direct consequences. */
  readonly effects: number[]
  /**
   * The request, timer or fault at the root of the event's causal chain. Null for a disk sync, which serves many
   * chains.
   */
  readonly origin: number | null
  /** The previous and next message of the same type and origin that reached the same address. */
  readonly earlier: number | null
  later: number | null
}

/**
 * The causal graph of a window of a replayed run. Each causal chain leads back to a client request, a timer or a fault.
 *
 * A node often acts on the last of several messages, such as the vote that completes a quorum. The earlier messages of
 * that type also count as causes if they stem from the same request or timer.
 */
export class Causality {
  readonly #links = new Map<number, CausalNode>()
  readonly #sent = new Map<number, EventOf<'sent'>>()
  /** Messages in flight, by id. */
  readonly #inFlight = new Map<number, EventOf<'sent'>>()
  /** Each node's last durable write. */
  readonly #synced = new Map<NodeId, number>()
  /** The latest delivery, by address, origin and message type. */
  readonly #newest = new Map<string, number>()
  /** The delivery of each request, by node, client and sequence number. */
  readonly #requests = new Map<string, number>()
  /** The event that a client acts on: its invocation, or the latest response to it. */
  readonly #clientTriggers = new Map<ClientId, { readonly op: number; readonly seq: number }>()
  readonly #externalCauses: ExternalCauses
  #hasEnded = false

  constructor(topology: Topology) {
    this.#externalCauses = new ExternalCauses(topology)
  }

  /** Adds the next event. `stepCauses` holds its causes if a node's step produced it. */
  observe(event: TraceEvent, stepCauses: Causes): void {
    const { seq } = event
    const causes = stepCauses.length > 0 ? [...stepCauses, ...this.#requestOf(event)] : this.#causesOf(event)
    const origin = event.kind === 'synced' ? null : this.#originOf(causes, seq)
    const earlier = event.kind === 'delivered' ? this.#previousDelivery(event, origin) : null
    this.#links.set(seq, { event, causes, effects: [], origin, earlier, later: null })
    for (const cause of causes) this.#links.get(cause)?.effects.push(seq)
    if (earlier !== null) this.#links.get(earlier)!.later = seq
    this.#record(event)
  }

  /** Ends the run: messages in flight are never delivered. */
  end(): void {
    this.#hasEnded = true
  }

  /** The event's transitive causes, limited to the nearest `countMax`. */
  causesOf(seq: number, countMax: number): RelatedEvents {
    const direct = this.#links.get(seq)?.causes ?? []
    const found = new Set(direct)
    let isTruncated = false
    for (const current of found) {
      if (found.size > countMax) break
      const link = this.#links.get(current)
      if (link === undefined) {
        found.delete(current)
        isTruncated = true
        continue
      }
      for (const cause of link.causes) found.add(cause)
      if (link.earlier !== null) found.add(link.earlier)
    }
    return this.#toRelatedEvents(found, direct, countMax, isTruncated)
  }

  /** The event's transitive consequences, limited to the nearest `countMax`. */
  consequencesOf(seq: number, countMax: number): RelatedEvents {
    const found = new Set<number>()
    /** The consequences, plus the messages that a node acted on together with one of them. */
    const reached = new Set([seq])
    for (const current of reached) {
      if (found.size > countMax) break
      const { effects, later } = this.#links.get(current)!
      for (const effect of effects) {
        found.add(effect)
        reached.add(effect)
      }
      if (later !== null) reached.add(later)
    }
    const isTruncated =
      !this.#hasEnded && [seq, ...found].some((current) => this.#isInFlight(this.#links.get(current)!.event))
    return this.#toRelatedEvents(found, this.#links.get(seq)!.effects, countMax, isTruncated)
  }

  /** The types of the messages that the events refer to, by id, if their sending was seen. */
  typesIn(events: readonly TraceEvent[]): { readonly [id: number]: string } {
    const sent = events.flatMap((event) => ('id' in event ? (this.#sent.get(event.id) ?? []) : []))
    return Object.fromEntries(sent.map(({ id, message }) => [id, message.type]))
  }

  #isInFlight(event: TraceEvent): boolean {
    if (event.kind === 'sent') return this.#inFlight.has(event.id)
    return event.kind === 'wrote' && event.version > (this.#synced.get(event.node) ?? 0)
  }

  #toRelatedEvents(
    found: ReadonlySet<number>,
    direct: readonly number[],
    countMax: number,
    isTruncated: boolean,
  ): RelatedEvents {
    const nearest = [...found].slice(0, countMax).sort((a, b) => a - b)
    return {
      events: nearest.map((seq) => this.#links.get(seq)!.event),
      direct: nearest.filter((seq) => direct.includes(seq)),
      isCut: isTruncated || found.size > countMax,
    }
  }

  #previousDelivery({ id, to, seq, message }: EventOf<'delivered'>, origin: number | null): number | null {
    const groupKey = `${to} ${origin} ${(message ?? this.#sent.get(id)?.message)?.type}`
    const earlier = this.#newest.get(groupKey) ?? null
    this.#newest.set(groupKey, seq)
    return earlier
  }

  #originOf(causes: readonly number[], seq: number): number {
    for (const cause of causes) {
      const link = this.#links.get(cause)
      // A cause before the window counts as its own origin.
      const origin = link === undefined ? cause : link.origin
      if (origin !== null && origin !== 0) return origin
    }
    return seq
  }

  /** The causes of an event that no node's step produced. */
  #causesOf(event: TraceEvent): readonly number[] {
    const externalCauses = this.#externalCauses.causesOf(event)
    switch (event.kind) {
      case 'delivered':
      case 'dropped':
        return [this.#sent.get(event.id)?.seq ?? 0, ...externalCauses]
      case 'sent':
        return isClient(event.from) ? [this.#clientTriggerOf(event.from, (event.message as Request).seq)] : []
      case 'completed':
        return [this.#clientTriggerOf(event.client, event.op)]
      default:
        return externalCauses
    }
  }

  #clientTriggerOf(client: ClientId, op: number): number {
    const trigger = this.#clientTriggers.get(client)
    return trigger?.op === op ? trigger.seq : 0
  }

  /** The request that a response belongs to, which may differ from the input that triggered it. */
  #requestOf(event: TraceEvent): readonly number[] {
    if (event.kind !== 'sent' || !isClient(event.to)) return []
    const request = this.#requests.get(`${event.from} ${event.to} ${(event.message as Response).seq}`)
    return request === undefined ? [] : [request]
  }

  #record(event: TraceEvent): void {
    const { seq } = event
    this.#externalCauses.observe(event, this.#inFlight)
    if (event.kind === 'invoked') this.#clientTriggers.set(event.client, { op: event.op, seq })
    else if (event.kind === 'sent') {
      this.#sent.set(event.id, event)
      this.#inFlight.set(event.id, event)
    } else if (event.kind === 'dropped') this.#inFlight.delete(event.id)
    else if (event.kind === 'synced') this.#synced.set(event.node, event.upTo)
    else if (event.kind === 'delivered') this.#onDelivered(event)
  }

  #onDelivered({ id, from, to, seq, message = this.#sent.get(id)?.message }: EventOf<'delivered'>): void {
    this.#inFlight.delete(id)
    const { seq: op } = (message ?? {}) as { readonly seq?: number }
    if (op === undefined) return
    if (isClient(from)) this.#requests.set(`${to} ${from} ${op}`, seq)
    else if (isClient(to) && (this.#clientTriggers.get(to)?.op ?? op) === op)
      this.#clientTriggers.set(to, { op, seq })
  }
}
