/** Opens a finished run of a lab at the view and the moment that the open step declares. */
import { computed, onBeforeUnmount, watch } from 'vue'
import { momentUs, type RunOpening } from '../../../core/lab/display/step-display.ts'
import { useReplay } from '../../stores/run/replay.ts'
import { useTimelineView } from '../../stores/run/timeline-view.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { usePlace } from '../../stores/ui/place.ts'
import type { StepGoals } from './steps/use-step-goals.ts'

/** `opening` is null while the step shows no run, or declares nothing. Afterwards, the student may look anywhere. */
export function useRunOpening(
  stepId: () => string | undefined,
  opening: () => RunOpening | null,
  { evidence, finishedRun }: StepGoals,
): void {
  const place = usePlace()
  const replay = useReplay()
  const timeline = useTimelineView()
  const workbench = useWorkbench()
  const shown = computed(() => {
    const isReady = opening() !== null && workbench.isSaved && finishedRun.value === workbench.runId
    return isReady ? `${stepId()} ${workbench.runId}` : null
  })

  function open({ view, moment, spanMs, timestamps }: RunOpening): void {
    const { durationSeconds } = workbench.experiment
    // A run that has missed its goal lacks the moment.
    const atUs =
      momentUs(moment, evidence.value, durationSeconds) ?? momentUs('end', evidence.value, durationSeconds)!
    replay.isPlaying = false
    replay.seek(atUs)
    const span = spanMs && { fromUs: 1000 * spanMs[0], untilUs: 1000 * spanMs[1] }
    timeline.given = view === 'timeline' ? { span: span ?? null, clock: timestamps ?? 'none' } : null
    place.adjust({ tab: view })
  }

  watch(
    shown,
    (key) => {
      if (key === null) timeline.given = null
      else open(opening()!)
    },
    { immediate: true, flush: 'post' },
  )
  onBeforeUnmount(() => (timeline.given = null))
}
