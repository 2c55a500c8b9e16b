import { createReadStream, fstatSync } from 'node:fs'
import { Socket } from 'node:net'
import type { Readable } from 'node:stream'

/** The process's real input. On Windows, Electron replaces `process.stdin` by an empty stream. */
export function standardInput(): Readable {
  try {
    if (fstatSync(0).isFile()) return createReadStream('', { fd: 0 })
    return new Socket({ fd: 0, readable: true, writable: false })
  } catch {
    // Neither a file nor a pipe: a terminal, or nothing.
    return process.stdin
  }
}
