/** Data and temporary folders in the in-memory file system. */
import type { TemporaryFolder } from '../file.ts'
import { ownFolder } from './file-store.ts'
import { inside, remove } from './files.ts'

/** No lock is needed, because tabs broadcast their writes to each other. Returns the unlock function. */
export function holdFolder(_path: string, _inner: readonly string[]): () => void {
  return () => undefined
}

/** A temporary folder that is private to this thread. */
export function temporaryFolder(): TemporaryFolder {
  const path = inside(ownFolder, crypto.randomUUID())
  return { path, remove: () => remove(path) }
}
