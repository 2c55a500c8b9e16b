import { defineStore } from 'pinia'
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue'
import type { RecordedOperation } from '../../../../core/history/recorded-history.ts'
import { offeredModels } from '../../core/history/open-question.ts'
import type { Verdict } from '../../../../core/model/verdict.ts'
import type { HistoryProgress } from '../../../../contract/history.ts'
import type {
  HistoryFormat,
  HistoryProblem,
  HistoryCheckRequest,
  HistoryParseOptions,
  HistorySource,
  OpenedHistory,
} from '../../contract/history.ts'
import { apiClient } from '../../../../renderer/api/api-client.ts'
import { useStoredForm } from '../../../../renderer/kit/use-stored-form.ts'
import { fetchOperations } from './fetch-operations.ts'
import { sendFiles } from './send-files.ts'
import { useHistoryModels } from './history-models.ts'
import type { ChosenFile } from '../../../../renderer/kit/files/file-dialog.ts'

const autoModel = 'auto'
const defaultOptions = { model: autoModel, checks: null, level: null, initial: null }
/** Supplies a history to the host, and stops when `isCurrent` returns false. */
type SourceLoader = (isCurrent: () => boolean) => Promise<HistorySource>

/** The open history and its options, as they are kept across a reload. */
interface StoredAnalysis {
  readonly name: string
  /** A sample or a saved run; null for a file. */
  readonly source: HistorySource | null
  readonly format: HistoryFormat
  readonly choices: HistoryParseOptions
  readonly checkOptions: HistoryCheckRequest
}

/** The open history: its source, the check options and the verdicts. */
export const useAnalysis = defineStore('analysis', () => {
  const modelStore = useHistoryModels()
  const opened = shallowRef<OpenedHistory | null>(null)
  const operations = shallowRef<readonly RecordedOperation[]>([])
  const verdicts = shallowRef<readonly Verdict[] | null>(null)
  const problem = shallowRef<HistoryProblem | null>(null)
  const progress = shallowRef<HistoryProgress>({ kind: 'idle' })
  const phase = ref<'empty' | 'sending' | 'reading' | 'loading' | 'checking' | 'done'>('empty')
  /** The name of the history that is being opened or was rejected. */
  const name = ref('')
  const format = ref<HistoryFormat>('auto')
  /** Shallow, because it is sent to the host and a proxy cannot be cloned. */
  const choices = shallowRef<HistoryParseOptions>({})
  const checkOptions = ref<HistoryCheckRequest>({ ...defaultOptions, budgetSeconds: 30 })
  const model = computed(() =>
    modelStore.findById(
      checkOptions.value.model === autoModel ? opened.value?.model : checkOptions.value.model,
    ),
  )
  const isBusy = computed(() => !['empty', 'done'].includes(phase.value))
  /** Incremented on every open and close, so that stale responses are ignored. */
  let latestRequestId = 0
  const lastOpened = shallowRef<{ readonly name: string; readonly source: SourceLoader } | null>(null)
  /** False for a file opened before a reload, because the renderer lacks its contents. */
  const canReopen = computed(() => lastOpened.value !== null)

  let storedSource: HistorySource | null = null
  const stored = useStoredForm<{ last: StoredAnalysis | null }>('analysis', { last: null })
  /** The history that was open before the page was reloaded, until another history is opened. */
  let interrupted = JSON.parse(JSON.stringify(stored.value.last)) as StoredAnalysis | null
  watch([opened, format, choices, checkOptions], () => {
    const options = { format: format.value, choices: choices.value, checkOptions: checkOptions.value }
    stored.value = { last: opened.value && { name: name.value, source: storedSource, ...options } }
  })

  /**
   * Reopens the history that was open before the page was reloaded. Resolves to the name of its file if the host no
   * longer has it, and otherwise to null.
   */
  async function restore(): Promise<string | null> {
    const last = interrupted
    if (last === null) return null
    const requestId = latestRequestId
    const held = last.source === null ? await apiClient().request('histories.get') : null
    if (requestId !== latestRequestId) return null
    if (last.source === null && held?.name !== last.name) return last.name
    interrupted = null
    applyStored(last)
    if (held === null) await open(last.name, async () => last.source!)
    else await handleOpenResult(held, last.name, requestId)
    return null
  }

  function applyStored(last: StoredAnalysis): void {
    storedSource = last.source
    format.value = last.format
    choices.value = last.choices
    checkOptions.value = last.checkOptions
  }

  function resetOptions(source: HistorySource | null, modelId: string): void {
    storedSource = source
    setOptions({ ...defaultOptions, model: modelId })
    format.value = 'auto'
    choices.value = {}
  }

  onScopeDispose(apiClient().listen('history', (update) => (progress.value = update)))

  /** Several files are one history. */
  async function openFiles(...files: readonly ChosenFile[]): Promise<void> {
    const title = files.map((file) => file.name).join(', ')
    if (interrupted?.source === null && interrupted.name === title) applyStored(interrupted)
    else resetOptions(null, autoModel)
    await open(title, (isCurrent) => sendFiles(files, isCurrent, (update) => (progress.value = update)))
  }

  /** Opens a sample or a saved run, which needs no upload. */
  async function openStored(source: HistorySource, title: string, model = autoModel): Promise<void> {
    resetOptions(source, model)
    await open(title, async () => source)
  }

  /** Reads the same file again, after a change of format or column mapping. */
  async function reopen(): Promise<void> {
    if (lastOpened.value !== null) await open(lastOpened.value.name, lastOpened.value.source)
  }

  async function open(title: string, source: SourceLoader): Promise<void> {
    clear()
    const requestId = ++latestRequestId
    lastOpened.value = { name: title, source }
    name.value = title
    try {
      phase.value = 'sending'
      const historySource = await source(() => requestId === latestRequestId)
      if (requestId !== latestRequestId) return
      phase.value = 'reading'
      const result = await apiClient().request('histories.open', historySource, format.value, choices.value)
      if (requestId !== latestRequestId) return
      await handleOpenResult(result, title, requestId)
    } catch (error) {
      if (requestId !== latestRequestId) return
      phase.value = 'empty'
      throw error
    }
  }

  async function handleOpenResult(
    result: OpenedHistory | HistoryProblem,
    title: string,
    requestId: number,
  ): Promise<void> {
    name.value = title
    if (result.kind === 'opened') return show(result, requestId)
    problem.value = result
    phase.value = 'empty'
  }

  async function show(result: OpenedHistory, requestId: number): Promise<void> {
    opened.value = result
    phase.value = 'loading'
    await modelStore.load()
    const fetched = await fetchOperations(result.operationCount, () => requestId === latestRequestId)
    if (requestId !== latestRequestId) return
    operations.value = fetched
    verdicts.value = result.verdicts
    phase.value = 'done'
    if (result.verdicts !== null) return
    if (model.value !== null) await runChecks()
    else if (result.fitting.length > 1) await checkFittingModels(result.fitting[0]!, requestId)
  }

  /** Where several models fit, the host gives a verdict only if they agree. Otherwise the user is asked to choose. */
  async function checkFittingModels(first: string, requestId: number): Promise<void> {
    phase.value = 'checking'
    const agreedVerdicts = await apiClient()
      .request('histories.check', { ...checkOptions.value })
      .catch(() => null)
    if (requestId !== latestRequestId) return
    phase.value = 'done'
    if (agreedVerdicts === null) return
    if (agreedVerdicts.every((verdict) => offeredModels(verdict).length === 0)) setOptions({ model: first })
    verdicts.value = agreedVerdicts
  }

  /** Checks the open history, once for each change of the options. */
  async function runChecks(): Promise<void> {
    if (opened.value === null || model.value === null) return
    const requestId = latestRequestId
    phase.value = 'checking'
    try {
      const result = await apiClient().request('histories.check', {
        ...checkOptions.value,
        checks: checkOptions.value.checks && [...checkOptions.value.checks],
      })
      if (requestId === latestRequestId) verdicts.value = result
    } finally {
      if (requestId === latestRequestId) phase.value = 'done'
    }
  }

  /** Reading stops at once; checks in progress return their partial results. */
  async function cancel(): Promise<void> {
    if (phase.value !== 'checking') return close()
    await apiClient().request('histories.cancel')
  }

  async function close(): Promise<void> {
    clear()
    await apiClient().request('histories.cancel')
  }

  function setOptions(change: Partial<HistoryCheckRequest>): void {
    checkOptions.value = { ...checkOptions.value, ...change }
  }

  function clear(): void {
    latestRequestId++
    interrupted = null
    opened.value = null
    operations.value = []
    verdicts.value = null
    problem.value = null
    phase.value = 'empty'
    progress.value = { kind: 'idle' }
  }

  const state = { opened, operations, verdicts, problem, progress, phase, isBusy, model, canReopen, choices }
  return {
    ...state,
    name,
    format,
    checkOptions,
    restore,
    openFiles,
    openStored,
    reopen,
    runChecks,
    cancel,
    close,
    setOptions,
  }
})
