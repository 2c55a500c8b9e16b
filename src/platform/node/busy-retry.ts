/** Renames and deletions, which fail transiently on Windows. Apart from files.ts, because every node's thread loads it. */
import { lstatSync, readdirSync, renameSync, rmdirSync, unlinkSync } from 'node:fs'
import { join } from 'node:path'

const delaysMs = [10, 20, 40, 80, 160, 320]

/** Renames a file, replacing the target. */
export function move(from: string, to: string): void {
  retryWhileBusy(() => renameSync(from, to))
}

/** Removes a file or folder if it exists. */
export function remove(path: string): void {
  // Not rmSync: on Windows, Node 23.0 to 24.13.0 aborts or deletes nothing if the path is not ASCII (nodejs/node#56049).
  try {
    const isDirectory = lstatSync(path).isDirectory()
    if (isDirectory) for (const name of readdirSync(path)) remove(join(path, name))
    retryWhileBusy(() => (isDirectory ? rmdirSync(path) : unlinkSync(path)))
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code !== 'ENOENT' && code !== 'ENOTDIR') throw error
  }
}

/**
 * Retries a rename or deletion for 630 ms. On Windows both fail while another program has the file open, and virus
 * scanners and indexers briefly open every new file.
 */
export function retryWhileBusy(operation: () => void, platform: NodeJS.Platform = process.platform): void {
  const busyCodes = platform === 'win32' ? ['EBUSY', 'EPERM', 'EACCES', 'ENOTEMPTY'] : ['EBUSY']
  for (const delayMs of delaysMs) {
    try {
      return operation()
    } catch (error) {
      if (!busyCodes.includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs)
  }
  operation()
}
