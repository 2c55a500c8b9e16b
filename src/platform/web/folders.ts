import type { TemporaryFolder } from '../file.ts'
import { ownFolder } from './file-store.ts'
import { inside, remove } from './files.ts'

/** Nobody else's lab can be in the way: tabs tell each other what they write. Gives how to let go of it. */
export function holdFolder(_path: string, _inner: readonly string[]): () => void {
  return () => undefined
}

/** A folder for this thread, gone with it at the latest. */
export function temporaryFolder(): TemporaryFolder {
  const path = inside(ownFolder, crypto.randomUUID())
  return { path, remove: () => remove(path) }
}
