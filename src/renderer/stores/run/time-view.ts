/** The store for the visible window of the chart below the cluster. */
import { defineStore } from 'pinia'
import { computed, watch, type ComputedRef } from 'vue'
import { stable } from '../../kit/stable.ts'
import { createTimeAxis } from '../../kit/drawing/time-axis.ts'
import { slidingWindowUs } from './shown-run.ts'
import { useWorkbench } from './workbench.ts'
import { useOnCall } from './on-call.ts'

export interface Span {
  readonly fromUs: number
  readonly untilUs: number
}

type TimeViewState = ReturnType<typeof createTimeAxis> & {
  readonly span: ComputedRef<Span>
  readonly lengthUs: ComputedRef<number>
  /** Pans to the playhead if it is out of view. */
  readonly revealPlayhead: () => void
}

/** The shortest window. */
const shortestUs = 200
/** The position of the current time in a sliding window. The window moves in small steps, not on every frame. */
const nowFraction = 0.9
const slideFraction = 0.005

export const useTimeView = defineStore('time-view', createTimeView)

function createTimeView(): TimeViewState {
  const workbench = useWorkbench()
  const onCall = useOnCall()
  const axis = createTimeAxis(
    () => ({ from: 0, to: workbench.endUs }),
    () => shortestUs,
    Math.round,
  )
  const span = stable<Span>(() => ({ fromUs: axis.window.value.from, untilUs: axis.window.value.to }))
  const lengthUs = computed(() => span.value.untilUs - span.value.fromUs)

  /** Shows a window of that length around the playhead. */
  function showPlayhead(length: number): void {
    const from = workbench.nowUs - length * (workbench.isAtNow ? nowFraction - slideFraction : 0.5)
    axis.show({ from, to: from + length })
  }
  function revealPlayhead(): void {
    if (!axis.isShown(workbench.nowUs, workbench.nowUs)) showPlayhead(lengthUs.value)
  }
  /** Shows the sliding window of a run in progress, or else the whole run. An incident's beginning stays in view. */
  function reset(): void {
    if (workbench.isAtNow && !onCall.isShown) showPlayhead(slidingWindowUs)
    else axis.showAll()
  }

  reset()
  watch(
    () => ({
      id: workbench.runId,
      parentId: workbench.parent?.id,
      endUs: workbench.endUs,
      isActive: workbench.isInProgress,
    }),
    (run, before) => {
      // A branch and its parent share their past, so the window stays.
      const isRelated = run.parentId === before.id || before.parentId === run.id
      if (run.id !== before.id && !isRelated) return reset()
      const outgrew = before.endUs <= slidingWindowUs && run.endUs > slidingWindowUs
      if (outgrew && run.isActive && axis.isWhole.value && !onCall.isShown) showPlayhead(slidingWindowUs)
      const ended = before.isActive && !run.isActive && !workbench.isPast
      if (ended && lengthUs.value === slidingWindowUs) axis.showAll()
    },
  )
  // The window follows the playhead, unless the user has moved it away.
  watch(
    () => workbench.nowUs,
    (nowUs, beforeUs) => {
      if (axis.isWhole.value || !axis.isShown(beforeUs, beforeUs)) return
      const passedMark = axis.fractionOf(beforeUs) <= nowFraction && axis.fractionOf(nowUs) > nowFraction
      if (workbench.isAtNow && passedMark) showPlayhead(lengthUs.value)
      else revealPlayhead()
    },
  )

  return { ...axis, span, lengthUs, revealPlayhead }
}
