/** Data and temporary folders in the in-memory file system. */
import type { TemporaryFolder } from '../file.ts'
import { privateFolder } from './file-store.ts'
import { joinPath, remove } from './files.ts'

/** No lock is needed, because tabs broadcast their writes to each other. Returns the unlock function. */
export function lockFolder(_path: string, _subfolders: readonly string[]): () => void {
  return () => undefined
}

/** A browser keeps each profile's storage apart. */
export function isOpenToOthers(_path: string): boolean {
  return false
}

/** A browser reports its quota only when a write fails. */
export function freeBytes(_path: string): number {
  return Infinity
}

/** A temporary folder that is private to this thread. */
export function temporaryFolder(): TemporaryFolder {
  const path = joinPath(privateFolder, crypto.randomUUID())
  return { path, remove: () => remove(path) }
}
