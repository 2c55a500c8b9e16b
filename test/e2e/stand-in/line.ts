import type { Port } from '../../../src/platform/worker-call.ts'

/** One end of the channel between two processes. */
interface Line {
  readonly connected?: boolean
  send?(message: unknown): unknown
  on(event: 'message', heard: (message: unknown) => void): unknown
}

/** The channel as a port for questions and answers. It clones as Electron's IPC does: what that refuses, this refuses too. */
export function portOf(line: Line): Port {
  return {
    postMessage(message) {
      // Whoever has gone needs no answer any more.
      if (line.connected === true) line.send?.(message)
    },
    on: (event, heard) => line.on(event, heard),
  }
}
