/** Reads and checks histories on a worker thread, with time and memory limits, progress reports and cancellation. */
import { memoryBudgetMb, threadMemoryLimitMb } from '#platform/memory.ts'
import { sharedNumber, startThread } from '#platform/threads.ts'
import { UserError } from '../../../contract/user-error.ts'
import type { LimitReached } from '../../../core/check/check-budget.ts'
import { terminated } from '../../../core/check/limit-messages.ts'
import { defaultChecks } from '../../../core/check/history/check-history.ts'
import { findModel } from '../core/check/history/model-choice.ts'
import type { HistoryColumns } from '../core/history/mapping/history-columns.ts'
import type { SkippedEntries } from '../core/history/history-reader.ts'
import type { HistorySummary } from '../core/history/history-summary.ts'
import { historyFormats, type HistoryFormat } from '../core/history/formats/history-format.ts'
import type { ReadingReport } from '../core/history/reading-report.ts'
import type { RecordedOperation } from '../../../core/history/recorded-history.ts'
import { undecided } from '../../../core/model/results/finding.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../../core/model/verdict.ts'
import type { HistoryCheckCalls } from './history-check.worker.ts'
import type { HistorySessionSetup } from './history-session.ts'
import type { ExportResult, ExportRequest } from './history-export.ts'
import type { HistoryReadOptions, ReadProgress } from './history-file.ts'
import { createCaller } from '../../../platform/worker-call.ts'
import { OutOfMemory, OverBudget } from '../../../platform/thread.ts'

export { eventOrders } from '../core/history/operations/event-pairing.ts'
export const historyFormatNames: readonly HistoryFormat[] = historyFormats

export type HistoryInputSource =
  | { readonly kind: 'path'; readonly path: string }
  /** Files and folders that are merged by time. */
  | { readonly kind: 'paths'; readonly paths: readonly string[]; readonly names?: readonly string[] }
  | { readonly kind: 'bytes'; readonly name: string; readonly bytes: Uint8Array }
  /** A stream whose chunks are consumed as they are parsed, never all at once. */
  | {
      readonly kind: 'chunks'
      readonly name: string
      readonly chunks: AsyncIterable<Uint8Array>
      readonly bytesTotal: number | null
    }

export interface HistoryOpenOptions extends HistoryReadOptions {
  /** Bound on the memory of reading and checking, in MiB. */
  readonly memoryMb: number
  /** Whether to refuse a log whose reading would rest on a guess. */
  readonly isStrict?: boolean
}

export interface HistoryCheckSettings {
  /** Id of a model, or `auto`. */
  readonly model: string
  /**
   * The path of the user's own model, a local module that is executed in place of `model`. It never comes from the
   * renderer.
   */
  readonly modelFile: string | null
  /** The names of the model's checks to run; null runs all except the opt-in ones. */
  readonly checks: readonly string[] | null
  /** The isolation level to check transactions for; null selects the strongest that the history can refute. */
  readonly level: string | null
  /**
   * The initial value of every object, as JSON or a bare word. If null, the file's value or the model's default is
   * used.
   */
  readonly initial: string | null
  /** The time limit for all checks together. Checks that have not finished by then answer `unknown`. */
  readonly budgetSeconds: number
  /** Whether a reading that rests on a guess gives verdicts, as in a lab whose author has checked them. */
  readonly acceptsGuess?: boolean
}

export const openDefaults: HistoryOpenOptions = {
  format: 'auto',
  keyed: 'auto',
  lenient: false,
  order: 'auto',
  map: {},
  memoryMb: threadMemoryLimitMb(),
}

export const checkDefaults: HistoryCheckSettings = {
  model: 'auto',
  modelFile: null,
  checks: null,
  level: null,
  initial: null,
  budgetSeconds: 60,
}

/** The summary of a history before it is checked. */
export interface OpenedSummary extends HistorySummary {
  readonly name: string
  /** The size of the file in bytes, before decompression. */
  readonly bytes: number
  readonly format: HistoryFormat
  /** The entries that were skipped during parsing. */
  readonly leftOut: SkippedEntries
  /**
   * The line on which timestamps go backwards, so that the order of the entries serves as the clock; null if they never
   * do.
   */
  readonly timeFallsLine: number | null
  /** Whether the timestamps were still used to order the operations although they go backwards. */
  readonly isByTimes: boolean
  readonly reading: ReadingReport
  /** Whether a check also tries other readings of the log. */
  readonly hasOtherReadings: boolean
  /** Ids of the models that support all its operations. */
  readonly models: readonly string[]
  /** The model that `auto` selects, or null if the user must choose. */
  readonly chosen: string | null
}

/** An operation with the line of the file on which it begins (from 1), null in a run file. */
export type LocatedOperation = RecordedOperation & {
  readonly line: number | null
  /** Set if the history has several files. */
  readonly file?: string
}

export interface HistoryAssessment {
  /** The id of the model, or the requested one if the work ended before the model was resolved. */
  readonly model: string
  /** If no model was named: the other models that fit and gave the same answer. */
  readonly agreeing?: readonly string[]
  /** One verdict per check, in the order of the checks. */
  readonly verdicts: readonly Verdict[]
  /** The operations that the verdicts cite (not the whole of an `order`), by index; a thousand at most. */
  readonly cited: readonly LocatedOperation[]
}

export type HistoryCheckProgress =
  | ({ readonly phase: 'reading' } & ReadProgress)
  /** A check is running. `part` is its progress from 0 to 1; `done` counts the finished checks and `of` all checks. */
  | {
      readonly phase: 'checking'
      /** Id of the model. */
      readonly model: string
      readonly check: string
      readonly done: number
      readonly of: number
      readonly part: number
    }
  /**
   * Sent before a refusal, which cannot carry the report across threads. `unmapped` says what the mapping lacks, and is
   * empty if the file itself is at fault.
   */
  | { readonly phase: 'refused'; readonly report: ReadingReport; readonly unmapped: readonly CatalogueText[] }
  | { readonly phase: 'checked'; readonly verdict: Verdict }

export interface HistoryCheckOptions {
  /** Cancels the work: opening is refused with `stopped`, and checking returns `unknown`. */
  readonly signal?: AbortSignal | undefined
  readonly progress?: ((progress: HistoryCheckProgress) => void) | undefined
}

/** A parsed history that is held on its worker thread. */
export interface OpenHistory {
  readonly summary: OpenedSummary
  /** May be called again with another model or other checks, but not concurrently. */
  runChecks(request: Partial<HistoryCheckSettings>, options?: HistoryCheckOptions): Promise<HistoryAssessment>
  operations(from: number, limit: number): Promise<LocatedOperation[]>
  columns(): Promise<HistoryColumns>
  /** Writes the history to local files. */
  exportTo(request: ExportRequest): Promise<ExportResult>
  /**
   * Whether its thread had to be terminated (out of memory, or a check that would not stop). The history must then be
   * opened again.
   */
  readonly isTerminated: boolean
  close(): Promise<void>
}

/** The thread ran out of the memory allowed. */
class MemoryLimitError extends UserError {
  constructor(memoryMb: number) {
    super(memoryText(memoryMb))
  }
}

/** Whether the history exceeded its own memory limit, or the budget of the process. */
export function isMemoryError(error: unknown): boolean {
  return error instanceof MemoryLimitError || error instanceof OverBudget
}

/** The thread's message when it reaches the limit. */
export function memoryText(memoryMb: number): string {
  return `The memory limit (${memoryMb} MiB) was reached.`
}

/** The time that a check has to react to cancellation before its thread is terminated. */
const graceMs = 5_000

/**
 * Reads a history. Throws a `UserError` with the position if the input is invalid, and `MemoryLimitError` if it is too
 * large.
 */
export async function openHistory(
  source: HistoryInputSource,
  options: Partial<HistoryOpenOptions> = {},
  { signal, progress }: HistoryCheckOptions = {},
): Promise<OpenHistory> {
  const openOptions = { ...openDefaults, ...options }
  if (signal?.aborted === true) throw UserError.stopped()
  const thread = startHistoryThread(openOptions.memoryMb)
  thread.onProgress = progress
  const stop = (): void => thread.end(UserError.stopped())
  signal?.addEventListener('abort', stop)
  try {
    const summary = await open(thread, source, openOptions)
    return openHistoryOn(thread, summary)
  } catch (error) {
    thread.end(error as Error)
    const { memoryMb } = openOptions
    throw (error as Error).message === memoryText(memoryMb) ? new MemoryLimitError(memoryMb) : error
  } finally {
    signal?.removeEventListener('abort', stop)
  }
}

type HistoryThread = ReturnType<typeof startHistoryThread>

function startHistoryThread(memoryMb: number) {
  const cancelled = sharedNumber()
  const data: HistorySessionSetup = { cancelled, memoryMb }
  // The check stops itself at its limit. V8's is higher, since it may abort the process; a budget raises it by itself.
  const marginMb = memoryBudgetMb === Infinity ? Math.min(2 * memoryMb, 2048) : 0
  const worker = startThread('history-check', import.meta.url, { data, memoryMb: memoryMb + marginMb })
  const { call, abandon } = createCaller<HistoryCheckCalls>(worker)
  const thread = {
    call,
    cancelled,
    isGone: false,
    onProgress: undefined as ((progress: HistoryCheckProgress) => void) | undefined,
    /** Rejects the pending calls with this error and ends the thread. */
    end(error: Error): void {
      thread.isGone = true
      abandon(error)
      void worker.end()
    },
  }
  worker.on('message', (message) => {
    const notification = message as { kind: string; progress?: HistoryCheckProgress }
    if (notification.kind === 'progress') thread.onProgress?.(notification.progress!)
  })
  worker.onFailure((error) =>
    thread.end(error instanceof OutOfMemory ? new MemoryLimitError(memoryMb) : error),
  )
  return thread
}

async function open(
  thread: HistoryThread,
  source: HistoryInputSource,
  openOptions: HistoryOpenOptions,
): Promise<OpenedSummary> {
  switch (source.kind) {
    case 'path':
      return thread.call('openPaths', [source.path], openOptions)
    case 'paths':
      return thread.call('openPaths', source.paths, openOptions, source.names)
    case 'bytes':
      return feed(thread, source.name, source.bytes.length, openOptions, [source.bytes])
    case 'chunks':
      return feed(thread, source.name, source.bytesTotal, openOptions, source.chunks)
  }
}

async function feed(
  thread: HistoryThread,
  name: string,
  bytesTotal: number | null,
  openOptions: HistoryOpenOptions,
  chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
): Promise<OpenedSummary> {
  const opened = thread.call('open', name, bytesTotal, openOptions)
  // A reader that has failed takes no more chunks, so the sender must not wait for it.
  const settled = opened.then(
    () => true,
    () => true,
  )
  const sending = (async () => {
    for await (const chunk of chunks) {
      if ((await Promise.race([thread.call('chunk', chunk), settled])) === true) return
    }
    await Promise.race([thread.call('chunk', null), settled])
  })()
  // A failed sender ends the reading. If the reader has failed, its error is the one to report.
  await Promise.race([opened, sending])
  return opened
}

function openHistoryOn(thread: HistoryThread, summary: OpenedSummary): OpenHistory {
  return {
    summary,
    get isTerminated() {
      return thread.isGone
    },
    runChecks: (request, options = {}) => runChecks(thread, { ...checkDefaults, ...request }, options),
    operations: (from, limit) => thread.call('operations', from, limit),
    columns: () => thread.call('columns'),
    exportTo: (request) => thread.call('exportTo', request),
    async close() {
      thread.end(new UserError(problemAt('history', textFor('history.wasClosed'))))
    },
  }
}

/**
 * Runs the checks. A thread that overruns its deadline or its memory is terminated, and the missing verdicts are
 * `unknown`.
 */
async function runChecks(
  thread: HistoryThread,
  request: HistoryCheckSettings,
  { signal, progress }: HistoryCheckOptions,
): Promise<HistoryAssessment> {
  const done: Verdict[] = []
  let [runningCheck, model] = ['', request.model]
  let limitReached: LimitReached = 'memory'
  thread.onProgress = (notification) => {
    if (notification.phase === 'checked') done.push(notification.verdict)
    else if (notification.phase === 'checking')
      [runningCheck, model] = [notification.check, notification.model]
    progress?.(notification)
  }
  const end = (bound: LimitReached): void => {
    limitReached = bound
    thread.end(new MemoryLimitError(0))
  }
  let graceTimer: ReturnType<typeof setTimeout> | undefined
  const cancel = (): void => {
    Atomics.store(thread.cancelled, 0, 1)
    graceTimer = setTimeout(() => end('cancelled'), graceMs)
  }
  const deadlineTimer = setTimeout(() => end('time'), request.budgetSeconds * 1000 + graceMs)
  signal?.addEventListener('abort', cancel)
  Atomics.store(thread.cancelled, 0, 0)
  if (signal?.aborted === true) cancel()
  try {
    return await thread.call('runChecks', request)
  } catch (error) {
    if (!isMemoryError(error)) throw error
    return {
      model,
      verdicts: [...done, ...missingVerdicts(request, model, runningCheck, done, limitReached)],
      cited: [],
    }
  } finally {
    clearTimeout(deadlineTimer)
    clearTimeout(graceTimer)
    signal?.removeEventListener('abort', cancel)
  }
}

/** Creates `unknown` verdicts for the checks that had not finished when their thread was terminated. */
function missingVerdicts(
  { checks }: HistoryCheckSettings,
  model: string,
  runningCheck: string,
  done: readonly Verdict[],
  bound: LimitReached,
): Verdict[] {
  const builtInModel = findModel(model)
  // The checks of a user's model are unknown here, except the one that was running.
  const names =
    checks ??
    (builtInModel === null ? [runningCheck === '' ? model : runningCheck] : defaultChecks(builtInModel))
  return names
    .filter((name) => !done.some(({ check }) => check === name))
    .map((name) => terminatedVerdict(name, bound))
}

/** The verdict of a strict check of a log that has something unmapped. */
export function unmappedAssessment(
  { model, checks }: Pick<HistoryCheckSettings, 'model' | 'checks'>,
  unmapped: readonly CatalogueText[],
): HistoryAssessment {
  const reason = undecided('ambiguous', 'logFormat.notStrict')
  const witness = { ...noWitness, reasons: unmapped.slice(0, 20) }
  return { model, verdicts: (checks ?? ['read']).map((check) => ({ check, ...reason, witness })), cited: [] }
}

/** The verdict of a check that had to be terminated. */
export function terminatedVerdict(check: string, bound: LimitReached): Verdict {
  return { check, ...terminated(bound), witness: noWitness }
}
