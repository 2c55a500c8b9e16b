/** Connects the cluster's threads in a full mesh. */
import { MessageChannel } from 'node:worker_threads'
import type { Thread } from '../cross-thread/thread.ts'
import type { ThreadCommand, Wire } from '../cross-thread/thread-message.ts'

/** Tracks the running threads and keeps a message channel between every pair. */
export class ThreadMesh {
  readonly #threads = new Map<number, Thread<ThreadCommand>>()
  /** The channels of the threads that wait for `start`. */
  readonly #waiting = new Map<number, Wire[]>()
  #startNs: bigint | null = null

  /**
   * Connects a thread to every other thread. It starts immediately if `start` was already called, and otherwise waits
   * for `start`.
   */
  join(number: number, thread: Thread<ThreadCommand>): void {
    const wires: Wire[] = []
    for (const [other, otherThread] of this.#threads) {
      const { port1, port2 } = new MessageChannel()
      wires.push({ thread: other, port: port1 })
      const wire = { thread: number, port: port2 }
      const otherWires = this.#waiting.get(other)
      if (otherWires === undefined) otherThread.post({ kind: 'connect', wire }, [port2])
      else otherWires.push(wire)
    }
    this.#threads.set(number, thread)
    this.#waiting.set(number, wires)
    if (this.#startNs !== null) this.start(this.#startNs)
  }

  /** Starts the threads that have joined. Each has all its channels by then, so its first messages are not lost. */
  start(startNs: bigint): void {
    this.#startNs = startNs
    for (const number of this.#waiting.keys()) this.startThread(number, startNs)
  }

  /** Starts one of them ahead of the others. */
  startThread(number: number, startNs: bigint): void {
    const wires = this.#waiting.get(number)!
    this.#waiting.delete(number)
    this.#threads.get(number)?.post(
      { kind: 'start', startNs, wires },
      wires.map(({ port }) => port),
    )
  }

  /** Makes every thread check the shared state. */
  refresh(): void {
    for (const thread of this.#threads.values()) thread.post({ kind: 'refresh' })
  }

  leave(number: number): void {
    this.#threads.delete(number)
  }
}
