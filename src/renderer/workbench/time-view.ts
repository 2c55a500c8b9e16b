import { defineStore } from 'pinia'
import { computed, watch } from 'vue'
import { createTimeAxis } from '../kit/time-axis.ts'
import { useBench } from './bench.ts'

export interface Span {
  readonly fromUs: number
  readonly untilUs: number
}

/** Two instants that are closer than this are one. */
const shortestUs = 200

/** The part of the run that the time axis shows. Every picture with a time takes its x from here. */
export const useTimeView = defineStore('time-view', () => {
  const bench = useBench()
  const axis = createTimeAxis(
    () => ({ from: 0, to: bench.endUs }),
    () => shortestUs,
    Math.round,
  )
  const span = computed<Span>(() => ({ fromUs: axis.window.value.from, untilUs: axis.window.value.to }))
  const lengthUs = computed(() => span.value.untilUs - span.value.fromUs)

  watch(() => bench.runId, axis.showAll)
  // What the playhead runs out of comes along with it.
  watch(
    () => bench.nowUs,
    (nowUs, beforeUs) => {
      const { fromUs, untilUs } = span.value
      const wasShown = beforeUs >= fromUs && beforeUs <= untilUs
      if (axis.isWhole.value || !wasShown || (nowUs >= fromUs && nowUs <= untilUs)) return
      const from = nowUs - lengthUs.value / 2
      axis.show({ from, to: from + lengthUs.value })
    },
  )

  return { ...axis, span, lengthUs }
})
