import type { MessagePort } from 'node:worker_threads'
import type { InFlightMessage } from './message-batch.ts'
import type { SharedState } from './shared-state.ts'
import type { Wire } from './thread-message.ts'

/**
 * A thread's ports to the other threads. Shared memory shows that a node has started before its new port arrives, so
 * what is posted to it meanwhile waits here.
 */
export class Ports {
  readonly #shared: SharedState
  readonly #wires = new Map<number, Wire>()
  readonly #waiting = new Map<number, InFlightMessage[]>()

  constructor(shared: SharedState) {
    this.#shared = shared
  }

  get all(): IteratorObject<MessagePort> {
    return this.#wires.values().map(({ port }) => port)
  }

  /** Accepts a port, initially or when the other thread has restarted. */
  connect(wire: Wire): void {
    const { thread } = wire
    this.#wires.get(thread)?.port.close()
    this.#wires.set(thread, wire)
    const waiting = this.#waiting.get(thread) ?? []
    this.#waiting.delete(thread)
    for (const inFlight of waiting) this.post(thread, inFlight)
  }

  post(thread: number, inFlight: InFlightMessage): void {
    const wire = this.#wires.get(thread)
    if (wire !== undefined && !this.#isOutdated(wire)) wire.port.postMessage(inFlight)
    else this.#waiting.getOrInsert(thread, []).push(inFlight)
  }

  close(): void {
    for (const port of this.all) port.close()
    this.#wires.clear()
  }

  #isOutdated({ thread, incarnation }: Wire): boolean {
    return incarnation !== undefined && incarnation < this.#shared.incarnation(thread)
  }
}
