/** Conveniences that the window keeps between starts, beside Chromium's caches. The app works without them. */
import { app } from 'electron'
import { join } from 'node:path'
import { readText, writeAtomically } from '../platform/node/files.ts'

type MemoryName = 'closing.txt' | 'last-folder.txt' | 'place.json'

/** Empty if nothing is kept. */
export function recall(name: MemoryName): string {
  try {
    return readText(join(app.getPath('sessionData'), name))
  } catch {
    return ''
  }
}

export function remember(name: MemoryName, text: string): void {
  try {
    writeAtomically(join(app.getPath('sessionData'), name), text)
  } catch {
    // A full disk must not keep a file from opening, or the window from closing.
  }
}
