/** The student's file in a programming step: its text, which is saved as it changes, and the test of it. */
import { onScopeDispose, ref, shallowRef, watch } from 'vue'
import type { CodeProgress } from '../../../contract/code.ts'
import type { ProgramResult } from '../../../contract/lab.ts'
import type { ProgrammingStep } from '../../../core/lab/lab.ts'
import { seedCountOf } from '../../../core/lab/program.ts'
import { apiClient as host } from '../../api/api-client.ts'
import { onPageUnload } from '../../kit/page-unload.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { useLabs } from '../../stores/library/labs.ts'
import { debounced } from '../../kit/scoped-timing.ts'

/** `step` may change to another step with the same skeleton. */
export function useProgram(lab: string, step: () => ProgrammingStep) {
  const labs = useLabs()
  const notices = useNotices()
  const { file, source: skeleton } = step().skeleton
  const source = ref(labs.progress.drafts?.[file] ?? skeleton)
  /** Null unless a test is running. */
  const progress = shallowRef<CodeProgress | null>(null)
  const outcome = shallowRef<{ readonly result: ProgramResult; readonly source: string } | null>(null)
  let isEdited = false
  let testCount = 0

  async function save(): Promise<void> {
    if (!isEdited) return
    isEdited = false
    try {
      await labs.saveCode(lab, step().id, source.value)
    } catch (error) {
      isEdited = true
      notices.showError(error)
    }
  }

  async function test(): Promise<void> {
    const [testId, text] = [++testCount, source.value]
    outcome.value = null
    progress.value = { kind: 'testing', done: 0, of: seedCountOf(step().seeds) }
    try {
      const result = await labs.testCode(lab, step().id, text)
      if (testId === testCount && result !== null) outcome.value = { result, source: text }
    } catch (error) {
      notices.showError(error)
    }
    if (testId === testCount) progress.value = null
  }

  function stop(): void {
    if (progress.value === null) return
    testCount++
    progress.value = null
    host().request('code.stop').catch(notices.showError)
  }

  watch(source, () => (isEdited = true), { flush: 'sync' })
  watch(source, debounced(300, save, 2_000))
  onPageUnload(save)
  watch(
    () => step().id,
    () => {
      stop()
      outcome.value = null
    },
  )
  const stopListening = host().listen('code', (update) => {
    if (progress.value !== null) progress.value = update
  })
  onScopeDispose(() => {
    stopListening()
    stop()
    void save()
  })

  return { source, progress, outcome, test, stop }
}
