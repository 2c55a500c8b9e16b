/**
 * Tracks the elements of a set workload, which are integers, through a program's messages.
 *
 * The format of those messages is unknown. A field of a message type counts as carrying elements as long as every
 * integer in it, as a value or a key, had reached its sender before. That rules out counters and timestamps.
 */
import type { Json } from '../../base/json.ts'
import type { Request } from '../../model/envelope.ts'
import { isClient, type Address } from '../../model/identity.ts'
import type { DropReason, EventOf, TraceEvent } from '../../trace/event.ts'

/** The messages that carried one element to one address. */
export interface Delivery {
  /**
   * The first delivery since the receiver's last crash. If there is none, the delivery before the crash; null if the
   * element never arrived.
   */
  arrival: { readonly from: Address; readonly type: string; readonly atUs: number } | null
  /** The dropped messages, in sending order. Beyond `dropsMax`, each new drop replaces the last one. */
  readonly drops: Drop[]
  dropCount: number
}

export interface Drop {
  readonly from: Address
  readonly sentUs: number
  readonly reason: DropReason
}

/** A field of a message type that may carry elements. */
interface CarrierField {
  readonly type: string
  /** The deliveries by receiver and element. Null once the field has held something other than elements. */
  deliveries: Map<Address, Delivery[]> | null
}

interface Payload {
  readonly carrier: CarrierField
  readonly elements: readonly number[]
  readonly sentUs: number
}

const envelopeFields = new Set(['type', 'msg_id', 'in_reply_to'])
const carriersMax = 256
const dropsMax = 4

export class DeliveryTracker {
  readonly #requests: CarrierField = { type: 'Request', deliveries: new Map() }
  readonly #carriers: CarrierField[] = []
  readonly #byTypeAndMember = new Map<string, Map<string, CarrierField>>()
  readonly #receivedBy = new Map<Address, Set<number>>()
  readonly #inFlight = new Map<number, { readonly to: Address; readonly payloads: readonly Payload[] }>()
  readonly #crashesUs = new Map<Address, number>()

  observe(event: TraceEvent): void {
    if (event.kind === 'sent') this.#onSent(event)
    else if (event.kind === 'delivered' || event.kind === 'dropped') this.#onEnded(event)
    else if (event.kind === 'crashed') this.#crashesUs.set(event.node, event.timeUs)
  }

  lastCrashUs(node: Address): number | undefined {
    return this.#crashesUs.get(node)
  }

  /** Whether a message with the element is still in flight to the node. */
  isInFlight(element: number, node: Address): boolean {
    return [...this.#inFlight.values()].some(
      ({ to, payloads }) =>
        to === node &&
        payloads.some(({ carrier, elements }) => carrier.deliveries !== null && elements.includes(element)),
    )
  }

  /** Returns the delivery record of an element at a node, merged over all carrier fields. */
  deliveryOf(element: number, node: Address): Delivery {
    const deliveries = [this.#requests, ...this.#carriers].flatMap(
      (carrier) => carrier.deliveries?.get(node)?.[element] ?? [],
    )
    const arrivals = deliveries.flatMap(({ arrival }) => arrival ?? []).sort((a, b) => a.atUs - b.atUs)
    const crashUs = this.#crashesUs.get(node) ?? -1
    return {
      arrival: arrivals.find(({ atUs }) => atUs > crashUs) ?? arrivals[0] ?? null,
      drops: deliveries.flatMap(({ drops }) => drops).sort((a, b) => a.sentUs - b.sentUs),
      dropCount: deliveries.reduce((sum, { dropCount }) => sum + dropCount, 0),
    }
  }

  #onSent({ id, from, to, message, timeUs: sentUs }: EventOf<'sent'>): void {
    if (isClient(to)) return
    if (message.type === 'Request') {
      const { operation } = message as Request
      if (operation.f === 'add' && isElement(operation.element))
        this.#inFlight.set(id, {
          to,
          payloads: [{ carrier: this.#requests, elements: [operation.element], sentUs }],
        })
      return
    }
    const fields = message as unknown as { readonly [name: string]: Json }
    const body = '@body' in fields ? fields['@body'] : fields
    const parts = typeof body === 'object' && body !== null && !Array.isArray(body) ? body : { body }
    const payloads: Payload[] = []
    for (const name of Object.keys(parts)) {
      if (envelopeFields.has(name)) continue
      const carrier = this.#carrier(message.type, name)
      if (carrier === null || carrier.deliveries === null) continue
      const elements = this.#undeliveredElements(to, from, carrier, (parts as typeof fields)[name]!)
      if (elements.length > 0) payloads.push({ carrier, elements, sentUs })
    }
    if (payloads.length > 0) this.#inFlight.set(id, { to, payloads })
  }

  #carrier(type: string, name: string): CarrierField | null {
    const existing = this.#byTypeAndMember.get(type)?.get(name)
    if (existing !== undefined || this.#carriers.length >= carriersMax) return existing ?? null
    const carrier: CarrierField = { type, deliveries: new Map() }
    this.#carriers.push(carrier)
    this.#byTypeAndMember.set(
      type,
      (this.#byTypeAndMember.get(type) ?? new Map<string, CarrierField>()).set(name, carrier),
    )
    return carrier
  }

  /** Returns the elements in a value that this field has not yet delivered to the receiver's current incarnation. */
  #undeliveredElements(to: Address, from: Address, carrier: CarrierField, value: Json): number[] {
    const held = this.#receivedBy.get(from)
    const deliveries = carrier.deliveries!.get(to)
    const crashUs = this.#crashesUs.get(to) ?? -1
    const elements: number[] = []
    const visit = (current: Json): void => {
      if (typeof current === 'number') {
        if ((deliveries?.[current]?.arrival?.atUs ?? -1) > crashUs) return
        if (held?.has(current) === true) elements.push(current)
        else carrier.deliveries = null
      } else if (Array.isArray(current)) for (const item of current as readonly Json[]) visit(item)
      else if (typeof current === 'object' && current !== null)
        for (const [key, member] of Object.entries(current)) {
          if (/^\d+$/.test(key)) visit(Number(key))
          visit(member ?? null)
        }
    }
    visit(value)
    return elements.length > 1 ? [...new Set(elements)] : elements
  }

  #onEnded(event: EventOf<'delivered'> | EventOf<'dropped'>): void {
    const { id, from, to, timeUs } = event
    const inFlight = this.#inFlight.get(id)
    if (inFlight === undefined) return
    this.#inFlight.delete(id)
    const held = this.#receivedBy.getOrInsertComputed(to, () => new Set())
    const crashUs = this.#crashesUs.get(to) ?? -1
    for (const { carrier, elements, sentUs } of inFlight.payloads) {
      if (carrier.deliveries === null) continue
      const deliveries = carrier.deliveries.getOrInsert(to, [])
      const drop = event.kind === 'dropped' ? { from, sentUs, reason: event.reason } : null
      const arrival = { from, type: carrier.type, atUs: timeUs }
      for (const element of elements) {
        const delivery = (deliveries[element] ??= { arrival: null, drops: [], dropCount: 0 })
        if (drop !== null) delivery.drops[Math.min(delivery.dropCount++, dropsMax - 1)] = drop
        else if ((delivery.arrival?.atUs ?? -1) <= crashUs) delivery.arrival = arrival
        if (drop === null) held.add(element)
      }
    }
  }
}

export function isElement(value: Json): value is number {
  return Number.isInteger(value) && (value as number) >= 0
}
