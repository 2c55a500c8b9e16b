import {
  joinPath,
  isFolder,
  makeFolder,
  baseNameOf,
  listFolder,
  readText,
  remove,
  fileSize,
  writeAtomically,
  modifiedAtMs,
} from '#platform/files.ts'
import { appVersion, buildId } from '#platform/shipped.ts'
import { reasonOf, UserError } from '../../contract/user-error.ts'
import type { CatalogueText } from '../../core/text/catalogue-text.ts'
import type { RunFile } from '../recording/run-file.ts'
import { listAndClose, type ListedRun } from './file-summary.ts'

export type IndexEntry =
  | (ListedRun & { readonly problem: null })
  | { readonly summary: null; readonly problem: CatalogueText }

/**
 * The summaries of a library's runs. A run with outdated measures is measured from its whole trace, which takes seconds,
 * so those summaries are also cached in a folder. The cache is disposable: any failure to use it is a miss.
 */
export class RunIndex {
  readonly #folder: string
  readonly #open: (path: string) => RunFile
  readonly #entries = new Map<string, { modifiedMs: number; readonly revealed: string; entry: IndexEntry }>()

  constructor(cacheFolder: string, open: (path: string) => RunFile) {
    this.#folder = cacheFolder
    this.#open = open
  }

  /** `revealed`: the labs whose injected bug a summary may name. */
  entry(id: string, path: string, revealed: readonly string[]): IndexEntry {
    const modifiedMs = modifiedAtMs(path)
    const cached = this.#entries.get(id)
    if (cached?.modifiedMs === modifiedMs && cached.revealed === revealed.join()) return cached.entry
    const key = JSON.stringify([modifiedMs, revealed])
    let entry: IndexEntry
    try {
      const listed = this.#listed(id, path, key)
      entry = { ...listed, summary: { ...listed.summary, id }, problem: null }
    } catch (error) {
      entry = {
        summary: null,
        problem: new UserError(reasonOf(error)).withFileName(path, baseNameOf(path)).sentence,
      }
    }
    this.#entries.set(id, { modifiedMs, revealed: revealed.join(), entry })
    return entry
  }

  /** Call this before a branch is noted in a run's file, and its result afterwards. The run is then not read again. */
  keep(id: string, path: string, branch: string): () => void {
    const cached = this.#entries.get(id)
    const isCurrent = cached?.modifiedMs === modifiedAtMs(path)
    return () => {
      if (!isCurrent) return
      const { entry } = cached
      cached.modifiedMs = modifiedAtMs(path)
      if (entry.summary !== null) cached.entry = { ...entry, descendants: [...entry.descendants, branch] }
    }
  }

  /** Removes the cached summaries of all other runs. */
  retain(ids: readonly string[]): void {
    const names = new Set(ids.map((id) => `${id}.json`))
    if (!isFolder(this.#folder)) return
    tryOrNull(() => {
      for (const name of listFolder(this.#folder)) if (!names.has(name)) remove(joinPath(this.#folder, name))
    })
  }

  #listed(id: string, path: string, fileKey: string): ListedRun {
    const key = (): string => `${appVersion()} ${buildId()} ${fileSize(path)} ${fileKey}`
    const cacheFile = joinPath(this.#folder, `${id}.json`)
    const cached = tryOrNull(() => JSON.parse(readText(cacheFile)) as { key: string; listed?: ListedRun })
    if (cached?.listed !== undefined && cached.key === key()) return cached.listed
    const file = this.#open(path)
    const listed = listAndClose(file)
    if (file.isRemeasured)
      tryOrNull(() => {
        makeFolder(this.#folder)
        writeAtomically(cacheFile, JSON.stringify({ key: key(), listed }))
      })
    return listed
  }
}

function tryOrNull<T>(work: () => T): T | null {
  try {
    return work()
  } catch {
    return null
  }
}
