/**
 * Persists the data folder in IndexedDB, one record per file, shared by all tabs. The idb library would replace only the
 * two promise wrappers at the end of this file, which is not worth a dependency.
 */
import type { StorageProblem } from '../contract/streams.ts'
import { onChange, put, type FileChange, type StoredFile } from '../platform/web/file-store.ts'

const name = 'faultline'

/** An empty WebAssembly module. Workers can compile it unless the server's content security policy forbids that. */
const emptyModule = new Uint8Array([0x00, 0x61, 0x73, 0x6d, 0x01, 0x00, 0x00, 0x00])

/** Restores the files of a folder, and persists all later changes to it. */
export async function openStorage(folder: string, notify: (problem: StorageProblem) => void): Promise<void> {
  const tabs = new BroadcastChannel(name)
  tabs.addEventListener('message', ({ data }: MessageEvent<FileChange>) => put(data, tabs))
  WebAssembly.compile(emptyModule).catch(() => notify('forbidden'))
  let database: IDBDatabase
  try {
    database = await openStore()
    for (const change of await readAllFiles(database)) put(change, tabs)
  } catch {
    return notify('none')
  }
  /** The last reported problem, which is not repeated until a write has succeeded. */
  let lastProblem: StorageProblem | null = null
  const reportProblem = (problem: StorageProblem): void => {
    if (lastProblem !== problem) notify(problem)
    lastProblem = problem
  }
  // The browser closes the database by itself only when it removes or loses it.
  let isCleared = false
  database.addEventListener('close', () => {
    isCleared = true
    reportProblem('cleared')
  })
  onChange((change, from) => {
    if (from === tabs || !change[0].startsWith(`${folder}/`)) return
    tabs.postMessage(change)
    persist(database, change).then(
      () => (lastProblem = null),
      (error: DOMException | null) => {
        if (isCleared) reportProblem('cleared')
        else reportProblem(error?.name === 'QuotaExceededError' ? 'full' : 'failed')
      },
    )
  })
}

function openStore(): Promise<IDBDatabase> {
  const openRequest = indexedDB.open(name, 1)
  openRequest.onupgradeneeded = () => openRequest.result.createObjectStore('files')
  return toPromise(openRequest)
}

async function readAllFiles(database: IDBDatabase): Promise<FileChange[]> {
  const files = database.transaction('files').objectStore('files')
  const [paths, records] = await Promise.all([toPromise(files.getAllKeys()), toPromise(files.getAll())])
  const changes: FileChange[] = []
  for (const [i, path] of paths.entries())
    changes.push([path as string, await detachBlob(records[i] as StoredFile)])
  return changes
}

/**
 * WebKit invalidates a Blob that came from IndexedDB when its record is deleted, which every move does, in any tab.
 * A copy does not depend on the record.
 */
async function detachBlob(file: StoredFile): Promise<StoredFile> {
  if (!(file.content instanceof Blob)) return file
  try {
    return { ...file, content: new Blob([await file.content.arrayBuffer()]) }
  } catch {
    // One unreadable file must not hide the others. Opening it reports the error.
    return file
  }
}

/** Resolves when the change is on disk. */
function persist(database: IDBDatabase, [path, file]: FileChange): Promise<void> {
  return new Promise((resolve, reject) => {
    const change = database.transaction('files', 'readwrite')
    change.oncomplete = () => resolve()
    change.onabort = () => reject(change.error!)
    const files = change.objectStore('files')
    if (file === null) files.delete(path)
    else files.put(file, path)
  })
}

function toPromise<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error!)
  })
}
