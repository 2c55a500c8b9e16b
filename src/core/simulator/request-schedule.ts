import type { Prng } from '../base/prng.ts'
import { idleRatePerSecond } from '../workload/client-timing.ts'
import type { EventQueue } from './event-queue.ts'
import type { SimulatedClient } from './simulated-client.ts'

/** The wait if there are idle clients, but none is ready. */
const pollUs = 10_000

/**
 * One schedule of requests for all clients, like Jepsen's `stagger`. Each request goes to a random idle client, so a
 * slow or blocked client does not lower the rate. If all clients are busy, the request waits for the first idle client,
 * and no backlog builds up.
 */
export class RequestSchedule {
  readonly #clients: readonly SimulatedClient[]
  readonly #eventQueue: EventQueue
  readonly #random: Prng
  readonly #gapUsMax: number
  #isWaiting = false
  /** The time of the next request. A poll that an earlier request has replaced is due at another time. */
  #dueUs = 0

  constructor(
    clients: readonly SimulatedClient[],
    ratePerSecond: number,
    eventQueue: EventQueue,
    random: Prng,
  ) {
    this.#clients = clients
    this.#eventQueue = eventQueue
    this.#random = random
    this.#gapUsMax = Math.round(2_000_000 / ratePerSecond)
    for (const client of clients) client.onIdle = () => this.#onIdle()
    if (ratePerSecond > idleRatePerSecond) this.#isWaiting = true
  }

  /** Issues the next request, which is now due. */
  request(): void {
    if (this.#eventQueue.nowUs !== this.#dueUs) return
    const idle = this.#clients.filter(({ client }) => client.pending === null && client.remaining === null)
    const ready = idle.filter(({ isReady }) => isReady)
    this.#isWaiting = ready.length === 0
    if (this.#isWaiting) return idle.length === 0 ? undefined : this.#requestAfter(pollUs)
    this.#requestAfter(this.#random.integer(0, this.#gapUsMax))
    this.#random.pick(ready).feed({ kind: 'fired' })
  }

  #requestAfter(delayUs: number): void {
    this.#dueUs = this.#eventQueue.nowUs + delayUs
    this.#eventQueue.after(delayUs, { kind: 'request' })
  }

  #onIdle(): void {
    if (this.#isWaiting) this.#requestAfter(0)
    this.#isWaiting = false
  }
}
