import type { Port } from '../../../src/platform/worker-call.ts'

/** One end of the channel between two processes. */
interface IpcChannel {
  send?(message: unknown, callback: (error: Error | null) => void): unknown
  on(event: 'message', listener: (message: unknown) => void): unknown
}

/** Wraps the channel as an RPC port. Like Electron's IPC, it rejects values that cannot be cloned. */
export function portOf(channel: IpcChannel): Port {
  return {
    postMessage(message) {
      // Drop messages to a disconnected process: without a callback, a failed write would be an `error` event.
      channel.send?.(message, () => undefined)
    },
    on: (event, listener) => channel.on(event, listener),
  }
}
