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
import type { RunSummary } from '../../contract/run.ts'
import type { CatalogueText } from '../../core/text/catalogue-text.ts'
import type { RunFile } from '../recording/run-file.ts'
import { summarizeAndClose } from './file-summary.ts'

export interface IndexEntry {
  readonly summary: RunSummary | null
  /** The reason why there is no summary. */
  readonly problem: CatalogueText | null
}

/**
 * The summaries of a library's runs. A run with outdated measures is measured from its whole trace, which takes seconds,
 * so those summaries are also cached in a folder. The cache is disposable: any failure to use it is a miss.
 */
export class RunIndex {
  readonly #folder: string
  readonly #open: (path: string) => RunFile
  readonly #entries = new Map<
    string,
    { modifiedMs: number; readonly revealed: string; readonly entry: IndexEntry }
  >()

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
      entry = { summary: { ...this.#summary(id, path, key), id }, problem: null }
    } catch (error) {
      entry = {
        summary: null,
        problem: new UserError(reasonOf(error)).withFileName(path, baseNameOf(path)).sentence,
      }
    }
    this.#entries.set(id, { modifiedMs, revealed: revealed.join(), entry })
    return entry
  }

  /** Call this before a write that changes no summary, and its result afterwards. The run is then not read again. */
  keep(id: string, path: string): () => void {
    const cached = this.#entries.get(id)
    const isCurrent = cached?.modifiedMs === modifiedAtMs(path)
    return () => {
      if (isCurrent) cached.modifiedMs = modifiedAtMs(path)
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

  #summary(id: string, path: string, fileKey: string): RunSummary {
    const key = (): string => `${appVersion()} ${buildId()} ${fileSize(path)} ${fileKey}`
    const cacheFile = joinPath(this.#folder, `${id}.json`)
    const cached = tryOrNull(() => JSON.parse(readText(cacheFile)) as { key: string; summary: RunSummary })
    if (cached !== null && cached.key === key()) return cached.summary
    const file = this.#open(path)
    const summary = summarizeAndClose(file)
    if (file.isRemeasured)
      tryOrNull(() => {
        makeFolder(this.#folder)
        writeAtomically(cacheFile, JSON.stringify({ key: key(), summary }))
      })
    return summary
  }
}

function tryOrNull<T>(work: () => T): T | null {
  try {
    return work()
  } catch {
    return null
  }
}
