/** Switches to the summary at the end of a run. */
import { watch } from 'vue'
import { useAbortReason } from '../../stores/run/result/use-abort-reason.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useReplay } from '../../stores/run/replay.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { usePlace } from '../../stores/ui/place.ts'

/** Applies when a run finishes or its playback reaches the end, if Cluster is open, and always when it is aborted. */
export function useSummaryOnFinish(): void {
  const workbench = useWorkbench()
  const replay = useReplay()
  const selection = useSelection()
  const place = usePlace()
  const stage = useStageView()
  function openSummary(): void {
    if (stage.view === 'cluster') place.adjust({ tab: 'summary' })
  }
  watch(
    () => (workbench.isSaved ? null : workbench.phase),
    (phase, before) => {
      const wasActive = before === 'running' || before === 'paused' || before === 'finishing'
      if (wasActive && (phase === 'checking' || phase === 'done')) openSummary()
    },
  )
  const abortReason = useAbortReason()
  // Immediate, because a process can fail before the workbench has loaded.
  watch(
    () => abortReason.value !== null,
    (isAborted) => {
      if (!isAborted) return
      selection.closeDrawers()
      place.adjust({ tab: 'summary' })
    },
    { immediate: true },
  )
  watch(
    () => replay.isPlaying,
    (isPlaying) => {
      if (!isPlaying && replay.isOpen && replay.timeUs >= replay.endUs) openSummary()
    },
  )
}
