/** The store for the protocol that the user is writing. The host stores every edit. */
import { until } from '@vueuse/core'
import { defineStore } from 'pinia'
import { computed, ref, shallowReactive, shallowRef, watch } from 'vue'
import type { CodeDraft, WatchedCode } from '../../../contract/code.ts'
import { apiClient } from '../../api/api-client.ts'
import { latestOnly } from '../../kit/latest-only.ts'
import { onPageUnload } from '../../kit/page-unload.ts'
import { localize } from '../../kit/text/text.ts'
import { useStoredForm } from '../../kit/use-stored-form.ts'
import { useNotices } from '../ui/notices.ts'
import { useWorkbench } from './workbench.ts'
import type { CodeOutcome } from '../library/code-outcome.ts'
import { textWriter } from '../host/text-writer.ts'
import { useQuery } from '../host/use-query.ts'

export const useUserCode = defineStore('user-code', () => {
  const workbench = useWorkbench()
  const notices = useNotices()
  /** Null until the stored draft is restored, and also if the user has written nothing yet. */
  const draft = shallowRef<CodeDraft | null>(null)
  const outcome = shallowRef<CodeOutcome | null>(null)
  /** The source that `outcome` is about. */
  const outcomeSource = ref<string | null>(null)
  const seeds = ref(40)
  /** Incremented on every load or test, so that stale responses are ignored. */
  const latestRequestId = ref(0)
  /** The watched file was saved and has not been tested since. */
  const awaitsTest = ref(false)
  const watchProblem = ref<string | null>(null)
  /** Why the latest edit could not be stored. */
  const storageProblem = ref<string | null>(null)
  const isStoring = ref(false)
  const isWanted = ref(false)

  /** The code embedded in the workbench's experiment; null if there is none or it is the user's. */
  const embeddedCode = computed(() => {
    const { code } = workbench.experiment
    const isUserCode = code?.source === draft.value?.source || code?.source === draft.value?.loaded
    return code === undefined || isUserCode ? null : code
  })
  /** The sources that the user has run on this page, from the editor or on request. */
  const acceptedSources = shallowReactive(new Set<string>())
  const accept = (source: string): void => void acceptedSources.add(source)
  watch(
    () => draft.value?.loaded ?? null,
    (loaded) => loaded !== null && accept(loaded),
    { flush: 'sync' },
  )
  /** Whether the experiment has code, as from a link or a file, that is executed only when the user asks. */
  const needsConsent = computed(
    () => embeddedCode.value !== null && !acceptedSources.has(embeddedCode.value.source),
  )
  const prefersUserCode = ref(false)
  /** The run beside which the user edits their own code, so that a reload returns to the editor. */
  const editing = useStoredForm('editing beside', { run: '' })
  watch(
    [() => workbench.experiment.code?.source, () => workbench.runId],
    ([, run]) => (prefersUserCode.value = run === editing.value.run),
    { flush: 'sync', immediate: true },
  )
  watch(prefersUserCode, (prefers) => {
    if (workbench.runId !== null) editing.value = { run: prefers ? workbench.runId : '' }
  })
  /** The embedded code, while it is shown in place of the user's. */
  const shownEmbeddedCode = computed(() =>
    prefersUserCode.value && draft.value !== null ? null : embeddedCode.value,
  )

  const writer = textWriter({
    label: 'storage.unsaved.code',
    stored: { source: '' },
    async request({ source }, seen) {
      const stored = await apiClient().request('code.setDraft', { ...draft.value!, source }, seen)
      if (stored.source !== source) draft.value = { ...draft.value!, earlier: stored.earlier }
      return { source: stored.source }
    },
    typed: () => ({ source: draft.value!.source }),
    show: change,
  })

  async function store({ source }: CodeDraft): Promise<void> {
    storageProblem.value = await writer.write({ source }).then(
      () => null,
      (error: Error) => error.message,
    )
  }
  const saveDraft = latestOnly(store)
  // The latest edit may still be waiting for an earlier one.
  onPageUnload(() => isStoring.value && store(draft.value!))

  function set(next: CodeDraft): void {
    draft.value = next
    isStoring.value = true
    void saveDraft(next).then(() => (isStoring.value = false))
  }

  function change(changes: Partial<CodeDraft>): void {
    set({ ...draft.value!, ...changes })
  }

  function applyWatchedFile(watched: WatchedCode): void {
    if (watched.path !== draft.value?.watched) return
    watchProblem.value = 'problem' in watched ? localize(watched.problem) : null
    if ('problem' in watched || watched.source === draft.value.source) return
    change({ source: watched.source })
    awaitsTest.value = true
  }

  async function load(): Promise<void> {
    const stored = await apiClient().request('code.getDraft')
    if (stored.problem !== null) notices.showError(localize(stored.problem))
    draft.value = stored.draft
    writer.onRead({ source: stored.draft?.source ?? '' })
    const path = stored.draft?.watched ?? null
    if (path !== null) await apiClient().request('code.watch', path).then(applyWatchedFile, notices.showError)
  }

  const { data } = useQuery(
    () => load().then(() => true),
    () => (isWanted.value ? [] : null),
  )
  const isRestored = computed(() => data.value === true)

  /** Reads the stored code, once. After a failure it waits for the user to try again, since new code would replace it. */
  async function restore(): Promise<void> {
    if (!isWanted.value) apiClient().listen('codeFile', applyWatchedFile)
    isWanted.value = true
    await until(isRestored).toBe(true)
  }

  const state = {
    draft,
    outcome,
    outcomeSource,
    seeds,
    latestRequestId,
    awaitsTest,
    watchProblem,
    storageProblem,
    isRestored,
  }
  return {
    ...state,
    isStoring,
    embeddedCode,
    shownEmbeddedCode,
    needsConsent,
    accept,
    prefersUserCode,
    set,
    change,
    load,
    restore,
  }
})
