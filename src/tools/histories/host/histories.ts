import { joinPath, isFolder, baseNameOf, remove } from '#platform/files.ts'
import type { SerializedOperation, HistoryProgress, HistorySample } from '../../../contract/history.ts'
import type {
  HistoryFormat,
  HistoryProblem,
  HistoryCheckRequest,
  HistoryParseOptions,
  HistorySource,
  OpenedHistory,
  ReadingReport,
} from '../contract/history.ts'
import { UserError } from '../../../contract/user-error.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { Verdict } from '../../../core/model/verdict.ts'
import type { NamedFile } from '../../../platform/file.ts'
import type { DataFolder } from '../../../host/data-folder.ts'
import { lineOfFile } from './file-line.ts'
import {
  openHistory,
  type HistoryCheckProgress as WorkerProgress,
  type OpenHistory,
  type LocatedOperation,
} from './history-check.ts'
import { readSamples, samplePath, type SampleFile } from '../../../host/presets/history-samples.ts'
import type { RunHistory } from '../../../host/run-store/run-history.ts'
import { Uploads } from '../../../host/run-store/uploads.ts'

/** A history's location and metadata. */
interface HistoryFile extends Pick<OpenedHistory, 'name' | 'bands' | 'verdicts'> {
  readonly path: string
  /** Whether the file was supplied by the user. If such a file cannot be read, the offending line is looked up. */
  readonly isUpload: boolean
  /** The files of a history that has several; `path` is then that of the first. */
  readonly parts?: readonly NamedFile[]
}

/** Holds the history that the screen shows: at most one, with at most one operation in progress. */
export class HistoryService {
  readonly #uploads: Uploads
  readonly #runs: string
  readonly #run: (id: string) => Promise<RunHistory>
  readonly #notify: (progress: HistoryProgress) => void
  readonly #samples: readonly SampleFile[]
  #current: { readonly history: OpenHistory; readonly file: HistoryFile } | null = null
  /** The finished uploads that wait for the last file of their history, by id. */
  readonly #kept = new Map<string, NamedFile>()
  #controller = new AbortController()

  /** `run` supplies the context of a library run's history. */
  constructor(
    { path, runs }: Pick<DataFolder, 'path' | 'runs'>,
    run: (id: string) => Promise<RunHistory>,
    notify: (progress: HistoryProgress) => void,
    warn: (sentence: string) => void,
  ) {
    this.#uploads = new Uploads(joinPath(path, 'arriving'))
    this.#runs = runs
    this.#run = run
    this.#notify = notify
    this.#samples = readSamples(warn)
  }

  samples(): readonly HistorySample[] {
    return this.#samples.map(({ id, title, story, model }) => ({ id, title, story, model }))
  }

  /** `after` is the upload of the previous file of the same history. Without it, earlier uploads are discarded. */
  async upload(name: string, after?: string): Promise<string> {
    if (after === undefined) this.#discardKept()
    else this.#kept.set(after, await this.#uploads.take(after))
    return this.#uploads.begin(name)
  }

  #discardKept(): void {
    for (const { path } of this.#kept.values()) remove(path)
    this.#kept.clear()
  }

  send(id: string, content: string): Promise<void> {
    return this.#uploads.send(id, content)
  }

  async open(
    source: HistorySource,
    format: HistoryFormat,
    options: HistoryParseOptions = {},
  ): Promise<OpenedHistory | HistoryProblem> {
    await this.#closeCurrent()
    const file = await this.#resolveSource(source)
    try {
      return await this.#read(file, format, options)
    } finally {
      // The upload has been read or refused, so its file is no longer needed.
      if (file.isUpload) for (const { path } of file.parts ?? [file]) remove(path)
    }
  }

  async #read(
    file: HistoryFile,
    format: HistoryFormat,
    options: HistoryParseOptions,
  ): Promise<OpenedHistory | HistoryProblem> {
    const { signal } = (this.#controller = new AbortController())
    let partialReport: { readonly reading?: ReadingReport } = {}
    try {
      const progress = (update: WorkerProgress): void => {
        if (update.phase === 'refused') partialReport = { reading: update.report }
        else this.#forwardProgress(update)
      }
      const history = await openHistory(
        file.parts === undefined
          ? { kind: 'path', path: file.path }
          : {
              kind: 'paths',
              paths: file.parts.map(({ path }) => path),
              names: file.parts.map(({ name }) => name),
            },
        { ...options, format },
        { signal, progress },
      )
      this.#current = { history, file }
      return openedHistory(history, file)
    } catch (error) {
      if (!(error instanceof UserError) || !file.isUpload || signal.aborted) throw error
      return { ...(await problemOf(error, file)), ...partialReport }
    } finally {
      this.#notify({ kind: 'idle' })
    }
  }

  get opened(): OpenedHistory | null {
    const current = this.#current
    return current === null || current.history.isTerminated
      ? null
      : openedHistory(current.history, current.file)
  }

  async operations(from: number, limit: number): Promise<readonly SerializedOperation[]> {
    const page = await this.#requireOpen().history.operations(from, limit)
    return page.map(serializeOperation)
  }

  async runChecks(request: HistoryCheckRequest): Promise<readonly Verdict[]> {
    const { history, file } = this.#requireOpen()
    this.#controller.abort()
    const { signal } = (this.#controller = new AbortController())
    try {
      const progress = (update: WorkerProgress): void => this.#forwardProgress(update)
      return (await history.runChecks(request, { signal, progress })).verdicts
    } catch (error) {
      throw error instanceof UserError ? error.withFileName(file.path, file.name) : error
    } finally {
      this.#notify({ kind: 'idle' })
    }
  }

  cancel(): void {
    this.#controller.abort()
  }

  async close(): Promise<void> {
    await this.#closeCurrent()
    await this.#uploads.close()
  }

  async #resolveSource(source: HistorySource): Promise<HistoryFile> {
    switch (source.kind) {
      case 'upload':
        return { ...(await this.#uploads.take(source.id)), bands: [], verdicts: null, isUpload: true }
      case 'uploads': {
        const parts: NamedFile[] = []
        for (const id of source.ids) parts.push(this.#kept.get(id) ?? (await this.#uploads.take(id)))
        for (const id of source.ids) this.#kept.delete(id)
        const name = parts.map((part) => part.name).join(', ')
        return { name, path: parts[0]!.path, parts, bands: [], verdicts: null, isUpload: true }
      }
      case 'sample': {
        const path = samplePath(this.#samples, source.id)
        return { name: baseNameOf(path), path, bands: [], verdicts: null, isUpload: false }
      }
      case 'run': {
        const run = await this.#run(source.id)
        return { ...run, path: joinPath(this.#runs, `${source.id}.faultline`), isUpload: false }
      }
    }
  }

  #forwardProgress(update: WorkerProgress): void {
    if (update.phase === 'reading')
      this.#notify({
        kind: 'reading',
        bytes: update.bytes,
        of: update.bytesTotal,
        operations: update.records,
      })
    else if (update.phase === 'checking') {
      const { check, done, of, part } = update
      this.#notify({ kind: 'checking', check, done, of, part })
    }
  }

  #requireOpen(): { readonly history: OpenHistory; readonly file: HistoryFile } {
    if (this.#current === null || this.#current.history.isTerminated)
      throw new UserError(textFor('history.noLongerOpen'))
    return this.#current
  }

  async #closeCurrent(): Promise<void> {
    this.#controller.abort()
    const { history } = this.#current ?? {}
    this.#current = null
    await history?.close()
  }
}

/** Converts an operation to its JSON form. */
export function serializeOperation(operation: LocatedOperation): SerializedOperation {
  const { index, process, f, key, input, output, outputKnown, call, return: end, outcome } = operation
  const returned = Number.isFinite(end) ? end : null
  const node = operation.node === undefined ? {} : { node: operation.node }
  return { index, process, f, key, input, output, outputKnown, call, return: returned, outcome, ...node }
}

function openedHistory({ summary }: OpenHistory, { name, bands, verdicts }: HistoryFile): OpenedHistory {
  return {
    kind: 'opened',
    name,
    format: summary.format,
    model: summary.chosen,
    fitting: summary.models,
    operationCount: summary.operations,
    keyCount: summary.keys,
    processCount: summary.processes,
    clock: summary.clock,
    order: summary.order,
    timeFallsLine: summary.timeFallsLine,
    isByTimes: summary.isByTimes,
    reading: summary.reading,
    bands,
    verdicts,
  }
}

/** Converts a read error into a problem with the user's file name and the line that it refers to. */
async function problemOf(error: UserError, file: HistoryFile): Promise<HistoryProblem> {
  const { sentence } = error.withFileName(file.path, file.name)
  const { line, column } = positionIn(sentence) ?? { line: null, column: null }
  const path =
    file.parts === undefined
      ? file.path
      : file.parts.find(({ name }) => name === sentence.values['place'])?.path
  const excerpt =
    line === null || path === undefined || isFolder(path) ? null : await lineOfFile(path, line, column ?? 1)
  return { kind: 'refused', sentence, line, column, excerpt }
}

/** The first line number among a sentence's values, with the column beside it. */
function positionIn({
  values,
}: CatalogueText): { readonly line: number; readonly column: number | null } | undefined {
  const { line, column } = values
  if (typeof line === 'number') return { line, column: typeof column === 'number' ? column : null }
  return Object.values(values)
    .map((value) => (typeof value === 'object' ? positionIn(value) : undefined))
    .find((position) => position !== undefined)
}
