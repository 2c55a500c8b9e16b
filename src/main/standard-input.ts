import { createReadStream, fstatSync } from 'node:fs'
import { Socket } from 'node:net'
import { Readable } from 'node:stream'
import { isatty, ReadStream } from 'node:tty'

/**
 * On Windows, Electron fixes `process.stdin` to an empty stream (lib/common/init.ts). The property cannot be replaced, so
 * this makes iterating over it, which is how commands read, yield the real input.
 */
export function restoreStandardInput(): void {
  if (Object.getOwnPropertyDescriptor(process, 'stdin')?.configurable !== false) return
  process.stdin[Symbol.asyncIterator] = () => realInput()[Symbol.asyncIterator]()
}

function realInput(): Readable {
  try {
    if (isatty(0)) return new ReadStream(0)
    if (fstatSync(0).isFile()) return createReadStream('', { fd: 0 })
    return new Socket({ fd: 0, readable: true, writable: false })
  } catch {
    // A graphical program may have no input at all.
    return Readable.from([])
  }
}
