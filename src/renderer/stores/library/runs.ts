import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import type { Language } from '../../../core/text/language.ts'
import type { Download, FileContent } from '../../../contract/api.ts'
import type { LibraryProgress, ReportFormat, RunSummary, UnreadableRun } from '../../../contract/run.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { apiClient } from '../../api/api-client.ts'
import { withoutRun } from './run-versions.ts'
import { sendParts } from './send-file.ts'
import { useDeadlines } from './deadlines.ts'
import { Cancelled } from '../ui/notices.ts'
import type { ChosenFile } from '../../kit/files/file-dialog.ts'
import { useQuery } from '../host/use-query.ts'

/**
 * A long-running library task. `part` is the completed fraction (0 to 1), or null if unknown. The kind `weighing` is
 * the search for a point of no return.
 */
interface LibraryTask {
  readonly kind: 'sending' | Exclude<LibraryProgress['kind'], 'idle'>
  readonly name: string
  readonly part: number | null
  /** For an exploration: the number of states visited so far. */
  readonly states?: number
  readonly depth?: number
}

/** The library of recorded runs, newest first. */
export const useRuns = defineStore('runs', () => {
  const runs = shallowRef<readonly RunSummary[]>([])
  const unreadable = shallowRef<readonly UnreadableRun[]>([])
  const isWanted = shallowRef(false)
  const task = shallowRef<LibraryTask | null>(null)
  /** The run that was deleted last, unless it has been restored. */
  const removedId = shallowRef<string | null>(null)
  let cancelCount = 0
  /** Distinguishes a cancelled import from the current one. */
  let latestImportId = 0

  const listen = (): (() => void) =>
    apiClient().listen('library', (update) => (task.value = update.kind === 'idle' ? null : update))

  const listing = useQuery(readLibrary, () => (isWanted.value ? [] : null), {
    onData: (found) => ([runs.value, unreadable.value] = found),
  })
  const isLoaded = computed(() => listing.data.value !== undefined)

  /** Never rejects: a failure is shown like that of any query. */
  function load(): Promise<void> {
    isWanted.value = true
    return listing.retry()
  }

  async function remove(id: string): Promise<void> {
    await apiClient().request('runs.delete', id)
    removedId.value = id
    runs.value = withoutRun(runs.value, id)
    unreadable.value = unreadable.value.filter((run) => run.id !== id)
    // A list that is in flight may still have the run.
    if (listing.pending.value) void load()
  }

  async function restore(...ids: readonly string[]): Promise<void> {
    try {
      for (const id of ids) await apiClient().request('runs.restore', id)
      removedId.value = null
    } finally {
      await load()
    }
  }

  /** False if the file had no events, and has been removed. */
  async function recover(id: string): Promise<boolean> {
    try {
      return (await apiClient().request('runs.recover', id)) !== null
    } finally {
      await load()
    }
  }

  /** Null if the user cancelled. */
  async function importFile(file: ChosenFile): Promise<RunSummary | null> {
    const importId = ++latestImportId
    const isCurrent = (): boolean => importId === latestImportId
    const onProgress = (bytes: number): void => {
      task.value = { kind: 'sending', name: file.name, part: bytes / file.size }
    }
    try {
      const upload = await sendParts(file, isCurrent, onProgress)
      if (!isCurrent()) return null
      const imported = await apiClient().request('runs.import', upload)
      await load()
      return imported
    } catch (error) {
      if (!isCurrent()) return null
      throw error
    } finally {
      if (isCurrent()) task.value = null
    }
  }

  /** Awaits a request that `cancel` can stop, which then rejects with `Cancelled` instead of the host's error. */
  function cancellable<T>(request: Promise<T>): Promise<T> {
    const before = cancelCount
    return request.catch((error: unknown) => {
      throw cancelCount === before ? error : new Cancelled()
    })
  }

  /** Resolves to the run's id. The library lists the run if `isKept` holds by then. */
  async function simulate(experiment: Experiment, isKept: () => boolean): Promise<string> {
    const id = await cancellable(apiClient().request('runs.preview', experiment))
    if (isKept()) await apiClient().request('runs.save', id)
    return id
  }

  async function cancel(): Promise<void> {
    cancelCount++
    latestImportId++
    task.value = null
    await apiClient().request('runs.cancel')
  }

  const deadlines = useDeadlines()
  const file = (id: string): Promise<Download> => apiClient().request('runs.file', id)
  /** A report is large, so the host writes it to a file. If it cannot, as on a full disk, it sends the content. */
  function reportFile(id: string, format: ReportFormat, language: Language): Promise<Download | FileContent> {
    const parameters = [id, format, language, ...deadlines.parameter(id)] as const
    return apiClient()
      .request('runs.reportFile', ...parameters)
      .catch(() => apiClient().request('runs.report', ...parameters))
  }

  const state = { runs, unreadable, isLoaded, task, removedId }
  return {
    ...state,
    listen,
    load,
    remove,
    restore,
    recover,
    importFile,
    cancellable,
    simulate,
    cancel,
    file,
    reportFile,
  }
})

async function readLibrary(): Promise<[readonly RunSummary[], readonly UnreadableRun[]]> {
  const listed = await apiClient().request('runs.list')
  const newestFirst = listed.toSorted((a, b) => b.recordedAt.localeCompare(a.recordedAt))
  return [newestFirst, await apiClient().request('runs.unreadable')]
}
