/** One page's connection to the host. A request reaches the host at once, and the test decides when its response arrives. */
import { EventEmitter } from 'node:events'
import type { AppClient } from '../../../src/contract/bridge.ts'
import type { TestHost } from './test-host.ts'

export const injectedFailure = 'Injected failure'

export interface Call {
  readonly channel: string
  readonly parameters: readonly unknown[]
  /** Lets the response of a held call arrive at the next tick. */
  release(): void
  /** Rejects the call with `injectedFailure`. */
  fail(): void
}

interface PendingCall extends Call {
  isHeld: boolean
  /** Null until the host has answered. */
  deliver: (() => void) | null
}

export class Connection {
  /** Every call so far. */
  readonly calls: Call[] = []
  /** While set, frames wait, so that responses overtake them. */
  holdsFrames = false
  readonly #pending = new Set<PendingCall>()
  readonly #streams = new EventEmitter()
  readonly #frames: [stream: string, frame: unknown][] = []
  readonly #host: TestHost
  readonly #holds: (call: Call) => boolean
  #wake = (): void => undefined
  #isOpen = true

  constructor(host: TestHost, holds: (call: Call) => boolean) {
    this.#host = host.on('frame', this.#onFrame)
    this.#holds = holds
  }

  readonly client = {
    request: (channel: string, ...parameters: unknown[]) => this.#request(channel, parameters),
    listen: (stream, listener) => {
      this.#streams.on(stream, listener)
      return () => void this.#streams.off(stream, listener)
    },
  } as AppClient

  get held(): Call[] {
    return [...this.#pending].filter(({ isHeld }) => isHeld)
  }

  /** Whether a response that is not held has yet to arrive. */
  get isWaiting(): boolean {
    return this.#pending.size > this.held.length
  }

  /**
   * Waits until the host has answered every call, or has sent a frame. Then delivers the frames, and the responses that
   * are not held, in the order of their requests. `afterEach` lets the page react.
   */
  async exchange(afterEach: () => Promise<void>): Promise<void> {
    const isHostWorking = (): boolean =>
      [...this.#pending].some(({ deliver }) => deliver === null) ||
      (!this.isWaiting && !this.holdsFrames && this.#host.isStreaming)
    while ((this.holdsFrames || this.#frames.length === 0) && isHostWorking())
      await new Promise<void>((resolve) => (this.#wake = resolve))
    if (!this.holdsFrames)
      for (const [stream, frame] of this.#frames.splice(0)) this.#streams.emit(stream, frame)
    for (const call of [...this.#pending].filter(({ isHeld, deliver }) => !isHeld && deliver !== null)) {
      this.#pending.delete(call)
      call.deliver!()
      await afterEach()
    }
  }

  /** The page is gone: it sends and receives nothing more. */
  close(): void {
    this.#isOpen = false
    this.#pending.clear()
    this.#host.off('frame', this.#onFrame)
  }

  readonly #onFrame = (stream: string, frame: unknown): void => {
    this.#frames.push([stream, frame])
    this.#wake()
  }

  #request(channel: string, parameters: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (!this.#isOpen) return
      const response = this.#host.send(channel, parameters)
      // A run is never quiet if each frame counts as a request.
      if (channel === 'session.acknowledge') return resolve(response)
      const call: PendingCall = {
        channel,
        parameters,
        isHeld: false,
        deliver: null,
        release: () => void (call.isHeld = false),
        fail() {
          call.release()
          reject(new Error(injectedFailure))
        },
      }
      const onAnswer = (): void => {
        call.deliver = () => resolve(response)
        this.#wake()
      }
      response.then(onAnswer, onAnswer)
      call.isHeld = this.#holds(call)
      this.#pending.add(call)
      this.calls.push(call)
    })
  }
}
