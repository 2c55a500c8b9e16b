/** The store for the demonstration that the shown run follows. */
import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { DemonstrationView } from '../../../../core/lab/demonstration.ts'
import { t } from '../../../kit/text/text.ts'
import { useNotices } from '../../ui/notices.ts'
import { useSession } from '../session/session.ts'
import { useWorkbench } from '../workbench.ts'

type Demonstrated = DemonstrationView & { readonly runId: string }

export const useDemonstration = defineStore('demonstration', () => {
  const session = useSession()
  const workbench = useWorkbench()
  const notices = useNotices()
  /** It outlasts the session's state, which is released once the run is saved. */
  const latest = shallowRef<Demonstrated | null>(null)
  const harmed = shallowRef<Demonstrated | null>(null)
  watch(
    [() => session.state?.runId, () => session.state?.demonstration],
    ([runId, view]) => {
      if (runId === undefined) return
      const before = latest.value
      const goesOn = session.isActive && [runId, session.state!.parent?.id].includes(before?.runId ?? '')
      if (view === undefined && before?.outcome === null && goesOn && session.state!.phase !== 'finishing')
        notices.notify(t('demonstration.left'))
      latest.value = view === undefined ? null : { ...view, runId }
      if (view?.outcome?.kind === 'harmed') harmed.value = latest.value
    },
    { flush: 'sync', immediate: true },
  )

  const shown = computed(() => (latest.value?.runId === workbench.runId ? latest.value : null))
  /** Its words are about the latest moment. */
  const atPlayhead = computed(() =>
    workbench.isPast && !(workbench.isSaved && workbench.nowUs >= workbench.endUs) ? null : shown.value,
  )
  /** The runs without the rule and with it, once both have gone as written. */
  const pair = computed(() => {
    const [left, right] = [harmed.value, shown.value]
    const isPair =
      right?.outcome?.kind === 'prevented' && left?.protocol === right.protocol && left.rule === right.rule
    return isPair ? { left: left.runId, right: right.runId } : null
  })
  return { shown, atPlayhead, pair }
})
