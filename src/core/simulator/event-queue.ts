/** The simulator's event queue. */
import { assert } from '../base/assert.ts'
import { PriorityQueue } from '../base/priority-queue.ts'
import type { ScheduledEvent } from './scheduled-event.ts'

export interface QueueEntry {
  /** Infinity while the message is held. */
  readonly atUs: number
  readonly order: number
  readonly what: ScheduledEvent
}

export type Arrival = QueueEntry & { readonly what: { readonly kind: 'arrive' } }

/** The simulator's event queue and virtual clock. Events run in time order, and in scheduling order at equal times. */
export class EventQueue {
  readonly #queue = new PriorityQueue<QueueEntry>(
    (a, b) => a.atUs < b.atUs || (a.atUs === b.atUs && a.order < b.order),
  )
  /** The events that are never due, in scheduling order. Outside the heap, one is found and removed cheaply. */
  readonly #held = new Set<QueueEntry>()
  readonly #execute: (event: ScheduledEvent) => void
  /** The number of arrivals in the heap. */
  #arrivalCount = 0
  #order = 0
  #nowUs = 0
  /** The times of the running event, and of the one before it. */
  #eventUs = -1
  #previousEventUs = -1

  constructor(execute: (event: ScheduledEvent) => void) {
    this.#execute = execute
  }

  get nowUs(): number {
    return this.#nowUs
  }

  /** Whether no other event has run at this time. */
  get isFirstNow(): boolean {
    return this.#previousEventUs < this.#nowUs
  }

  /** The time of the next event; Infinity if there is none. */
  get nextAtUs(): number {
    return this.#queue.peek()?.atUs ?? Infinity
  }

  /** All scheduled events, earliest first. */
  get entries(): readonly QueueEntry[] {
    return [...this.#queue.sorted, ...this.#held]
  }

  /** The arrivals of messages, earliest first. While all are held, this does not look at the timers, which pile up. */
  get arrivals(): Arrival[] {
    const entries = this.#arrivalCount === 0 ? [...this.#held] : this.entries
    return entries.filter((entry): entry is Arrival => entry.what.kind === 'arrive')
  }

  /** Cancels an event that is scheduled. */
  remove(entry: QueueEntry): void {
    if (this.#held.delete(entry)) return
    this.#queue.remove(entry)
    if (entry.what.kind === 'arrive') this.#arrivalCount--
  }

  after(delayUs: number, event: ScheduledEvent): void {
    const entry = { atUs: this.#nowUs + delayUs, order: this.#order++, what: event }
    if (delayUs === Infinity) return void this.#held.add(entry)
    this.#queue.push(entry)
    if (event.kind === 'arrive') this.#arrivalCount++
  }

  /** Like `after`, but the event precedes all that `after` has scheduled for its time. */
  first(delayUs: number, event: ScheduledEvent): void {
    this.#queue.push({ atUs: this.#nowUs + delayUs, order: this.#order++ - 2 ** 52, what: event })
  }

  /** Advances the clock over an interval without events. */
  advanceTo(timeUs: number): void {
    assert(
      timeUs <= this.nextAtUs,
      `The clock cannot pass ${this.nextAtUs} us, when something is due, to reach ${timeUs} us.`,
    )
    this.#nowUs = Math.max(this.#nowUs, timeUs)
  }

  /** Runs the next event; false if there is none that will ever be due. */
  step(): boolean {
    const next = this.#queue.pop()
    if (next === undefined) return false
    if (next.what.kind === 'arrive') this.#arrivalCount--
    this.#previousEventUs = this.#eventUs
    this.#nowUs = this.#eventUs = next.atUs
    this.#execute(next.what)
    return true
  }
}
