import { availableParallelism } from 'node:os'
import {
  MessageChannel,
  parentPort,
  receiveMessageOnPort,
  Worker,
  workerData,
  type MessagePort,
} from 'node:worker_threads'
import { required } from '../../core/base/assert.ts'
import { OutOfMemory, type Thread, type ThreadOptions } from '../thread.ts'
import type { Port } from '../worker-call.ts'
import { workerEntry } from './worker-entry.ts'

/** How many threads can work at the same time. */
export const coreCount = availableParallelism()

/** Room for what soon dies, in MiB: V8 would take up to 192 in each thread. */
const youngMbMax = 48

/** Starts the thread whose entry `<name>.worker.ts` lies beside the caller, `from`. */
export function startThread(name: string, from: string, options: ThreadOptions = {}): Thread {
  const { data, ports = [], memoryMb } = options
  const worker = new Worker(workerEntry(name, from), {
    workerData: data,
    transferList: ports as MessagePort[],
    execArgv: [],
    resourceLimits: {
      maxYoungGenerationSizeMb: youngMbMax,
      // Recursion ends in a refusal long before, but the engine's own (JSON, sorting) gets room as in the main thread.
      ...(memoryMb === undefined ? {} : { maxOldGenerationSizeMb: memoryMb, stackSizeMb: 4 }),
    },
  })
  return {
    postMessage: (message) => worker.postMessage(message),
    on: (event, heard) => worker.on(event, heard),
    onFailure: (heard) =>
      worker.on('error', (error: Error & { code?: string }) =>
        heard(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? new OutOfMemory(error.message) : error),
      ),
    async end() {
      await worker.terminate()
    },
  }
}

/** What a thread has: the way to whoever started it, and what it was given. */
export function thisThread(): { readonly port: Port; readonly data: unknown } {
  return { port: required(parentPort, 'This module must run in a worker thread.'), data: workerData }
}

/** Two ports; what goes in at one comes out at the other. */
export function newChannel(): readonly [Port, Port] {
  const { port1, port2 } = new MessageChannel()
  return [port1, port2]
}

/** The next message that waits at a port, without giving others their turn; undefined: there is none. */
export function nextMessage(port: Port): unknown {
  return receiveMessageOnPort(port as MessagePort)?.message
}

/** Gives others their turn. */
export function turn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}

/** One number that two threads see. */
export function sharedNumber(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(4))
}
