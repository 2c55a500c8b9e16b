/**
 * The files of the lab in a page: by their paths, in the memory of every thread. Large ones are blobs, which the browser holds
 * once for all of them and on its disk.
 */
export interface StoredFile {
  readonly content: Uint8Array<ArrayBuffer> | Blob
  readonly writtenMs: number
}

/** What threads tell each other of a path; null: there is no such file any more. */
export type Change = readonly [path: string, file: StoredFile | null]

/** `from`: who told of it; undefined: it was done here. */
type Heard = (change: Change, from: unknown) => void

/** What is written below it belongs to the one thread that wrote it. */
export const ownFolder = '/tmp'

const files = new Map<string, StoredFile>()
const listeners = new Set<Heard>()

export function fileAt(path: string): StoredFile | undefined {
  return files.get(path)
}

export function allPaths(): string[] {
  return [...files.keys()]
}

/** For a thread that begins. */
export function sharedFiles(): Change[] {
  return [...files].filter(([path]) => !path.startsWith(ownFolder))
}

export function put(change: Change, from?: unknown): void {
  const [path, file] = change
  if (file === null) files.delete(path)
  else files.set(path, file)
  if (!path.startsWith(ownFolder)) for (const heard of listeners) heard(change, from)
}

/** Gives how to stop listening. */
export function onChange(heard: Heard): () => void {
  listeners.add(heard)
  return () => listeners.delete(heard)
}
