/**
 * The store for the demonstration that the shown run follows. A demonstration is a script of faults that is played twice:
 * without one of the protocol's rules it does harm, and with the rule that harm is prevented.
 */
import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { DemonstrationView } from '../../../../core/lab/board/demonstration.ts'
import { t } from '../../../kit/text/text.ts'
import { useNotices } from '../../ui/notices.ts'
import { useSession } from '../session/session.ts'
import { useWorkbench } from '../workbench.ts'

type Demonstrated = DemonstrationView & { readonly runId: string }

export const useDemonstration = defineStore('demonstration', () => {
  const session = useSession()
  const workbench = useWorkbench()
  const notices = useNotices()
  /** The latest state of a demonstration. It is copied here because the session's state is released once the run is saved. */
  const latest = shallowRef<Demonstrated | null>(null)
  /** The last run that has ended in harm. It is kept for a comparison with the run that has the rule. */
  const harmed = shallowRef<Demonstrated | null>(null)
  watch(
    [() => session.state?.runId, () => session.state?.demonstration],
    ([runId, view]) => {
      if (runId === undefined) return
      const before = latest.value
      const { parent, phase } = session.state!
      const wasUnfinished = before?.outcome === null
      const isSameOrContinuedRun = before !== null && [runId, parent?.id].includes(before.runId)
      const goesOn = session.isActive && isSameOrContinuedRun && phase !== 'finishing'
      // The run goes on without its script, because the user has taken over.
      if (view === undefined && wasUnfinished && goesOn) notices.notify(t('demonstration.left'))
      latest.value = view === undefined ? null : { ...view, runId }
      if (view?.outcome?.kind === 'harmed') harmed.value = latest.value
    },
    { flush: 'sync', immediate: true },
  )

  const shown = computed(() => (latest.value?.runId === workbench.runId ? latest.value : null))
  /** Null while the user looks at an earlier moment, because the demonstration's texts describe the latest one. */
  const atPlayhead = computed(() => {
    const isAtEndOfSavedRun = workbench.isSaved && workbench.nowUs >= workbench.endUs
    const isAtLatestMoment = !workbench.isPast || isAtEndOfSavedRun
    return isAtLatestMoment ? shown.value : null
  })
  /**
   * The ids of the runs without the rule (`left`) and with it (`right`), once the first has shown the harm and the second
   * has prevented it.
   */
  const pair = computed(() => {
    const left = harmed.value
    const right = shown.value
    const isPair =
      right?.outcome?.kind === 'prevented' && left?.protocol === right.protocol && left.rule === right.rule
    return isPair ? { left: left.runId, right: right.runId } : null
  })
  return { shown, atPlayhead, pair }
})
