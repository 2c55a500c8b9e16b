/** The browser's workers as the lab's threads. */
import { required } from '../../core/base/assert.ts'
import type { Thread, ThreadOptions } from '../thread.ts'
import type { Port } from '../worker-call.ts'
import { put, sharedFiles, type Change } from './file-store.ts'
import { sharingPort } from './sharing-port.ts'

type Heard = (message: unknown) => void

// Ports go from thread to thread, and nothing but the browser's own members goes with them: so `on` belongs to all.
Object.assign(MessagePort.prototype, {
  on(this: MessagePort, _: 'message', heard: Heard) {
    this.addEventListener('message', ({ data }) => heard(data))
    this.start()
  },
})

/** How many threads can work at the same time. */
export const coreCount = navigator.hardwareConcurrency

/** What a thread is told first. Everything else comes by the port, which keeps it until somebody listens. */
export interface Birth {
  /** The address of its entry. */
  readonly entry: string
  readonly data: unknown
  readonly files: readonly Change[]
  readonly port: MessagePort
  /** Those within `data`. */
  readonly ports: readonly MessagePort[]
  /** How often another worker may take its place where its program does not arrive. */
  readonly retries: number
}

/** Starts the thread whose entry `<name>.worker.ts` was built beside the caller, `from`. */
export function startThread(name: string, from: string, options: ThreadOptions = {}): Thread {
  const { data, ports = [], waits } = options
  const { port1: near, port2: port } = new MessageChannel()
  const shared = sharingPort(near)
  const listeners: ((error: Error) => void)[] = []
  let worker: Worker | null = null
  let isEnded = false
  const begin = (): void => {
    const entry = new URL(`${name}.worker.js`, from).href
    bear({ entry, data, files: sharedFiles(), port, ports: ports as unknown as MessagePort[], retries: 2 })
  }
  const bear = (birth: Birth): void => {
    if (isEnded) return
    worker?.terminate()
    worker = new Worker(new URL('thread.js', from), { type: 'module', name })
    worker.postMessage(birth, [birth.port, ...birth.ports])
    worker.addEventListener('message', ({ data: again }: MessageEvent<Birth>) => bear(again))
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      const problem = event.message || `The thread ${name} did not start.`
      for (const heard of listeners) heard(new Error(problem))
    })
  }
  if (waits === undefined) begin()
  return {
    postMessage(message) {
      if (worker === null) begin()
      shared.postMessage(message)
    },
    on: (event, heard) => shared.on(event, heard),
    onFailure: (heard) => void listeners.push(heard),
    async end() {
      isEnded = true
      shared.close()
      worker?.terminate()
    },
  }
}

let self: { readonly port: Port; readonly data: unknown } | null = null

/** A thread begins with what it was given. */
export function begin({ data, files, port }: Birth): void {
  for (const change of files) put(change)
  self = { port: sharingPort(port), data }
}

/** What a thread has: the way to whoever started it, and what it was given. */
export function thisThread(): { readonly port: Port; readonly data: unknown } {
  return required(self, 'This module must run in a worker thread.')
}

/** Two ports; what goes in at one comes out at the other. */
export function newChannel(): readonly [Port, Port] {
  const { port1, port2 } = new MessageChannel()
  return [port1, port2] as unknown as readonly [Port, Port]
}

/** Browsers hand a message over only when the thread has time for it: as if none waited. */
export function nextMessage(_port: Port): unknown {
  return undefined
}

const { port1: knock, port2: door } = new MessageChannel()
const waiting: (() => void)[] = []
door.onmessage = () => waiting.shift()?.()

/** Gives others their turn. A timer would take its time. */
export function turn(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve)
    knock.postMessage(null)
  })
}

/** One number that two threads see, where the browser lets them: most servers do not ask it to. */
export function sharedNumber(): Int32Array {
  return new Int32Array(
    typeof SharedArrayBuffer === 'undefined' ? new ArrayBuffer(4) : new SharedArrayBuffer(4),
  )
}
