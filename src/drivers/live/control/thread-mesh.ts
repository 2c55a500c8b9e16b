/** Connects the cluster's threads in a full mesh. */
import { MessageChannel } from 'node:worker_threads'
import type { Thread } from '../cross-thread/thread.ts'
import type { ThreadCommand, Wire } from '../cross-thread/thread-message.ts'

interface Member extends Pick<Wire, 'incarnation'> {
  readonly thread: Thread<ThreadCommand>
}

/** Tracks the running threads and keeps a message channel between every pair. */
export class ThreadMesh {
  readonly #threads = new Map<number, Member>()
  /** The channels of the threads that wait for `start`. */
  readonly #waiting = new Map<number, Wire[]>()
  #startNs: bigint | null = null

  /**
   * Connects a thread to every other thread. It starts immediately if `start` was already called, and otherwise waits
   * for `start`.
   */
  join(number: number, thread: Thread<ThreadCommand>, incarnation?: number): void {
    const wires: Wire[] = []
    for (const [other, member] of this.#threads) {
      const { port1, port2 } = new MessageChannel()
      wires.push({ thread: other, incarnation: member.incarnation, port: port1 })
      const wire = { thread: number, incarnation, port: port2 }
      const otherWires = this.#waiting.get(other)
      if (otherWires === undefined) member.thread.post({ kind: 'connect', wire }, [port2])
      else otherWires.push(wire)
    }
    this.#threads.set(number, { thread, incarnation })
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
    this.#threads.get(number)?.thread.post(
      { kind: 'start', startNs, wires },
      wires.map(({ port }) => port),
    )
  }

  /** Makes every thread check the shared state. */
  refresh(): void {
    for (const { thread } of this.#threads.values()) thread.post({ kind: 'refresh' })
  }

  leave(number: number): void {
    this.#threads.delete(number)
  }
}
