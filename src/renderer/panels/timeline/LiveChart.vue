<script setup lang="ts">
/** The result's chart for the run on the workbench, with Heal on the bars of active faults. */
import { clamp, useMediaQuery, watchThrottled } from '@vueuse/core'
import { computed, ref, shallowRef, watch } from 'vue'
import type { ChartFault } from '../../../core/report/result/chart-faults.ts'
import type { Box } from '../../../core/report/result/markup.ts'
import { t } from '../../kit/text.ts'
import { useFaults } from '../../stores/actions/use-faults.ts'
import { useDataAnswer } from '../../stores/run/data-answer.ts'
import { usePendingFaults } from '../../stores/run/pending-faults.ts'
import { useReplay } from '../../stores/run/replay.ts'
import { useTimeView } from '../../stores/run/time-view.ts'
import { useInTurn } from '../../stores/run/use-in-turn.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import ResultChart from '../result/ResultChart.vue'
import { useChartFaults } from './use-chart-faults.ts'
import { useScheduleGestures } from './use-schedule-gestures.ts'

const { gutter } = defineProps<{ gutter: number }>()
const workbench = useWorkbench()
const replay = useReplay()
const view = useTimeView()
const data = useDataAnswer()
const pending = usePendingFaults()
const { heal } = useFaults()
const { faults, planned } = useChartFaults()
const drag = useScheduleGestures(() => gutter)
const isTall = useMediaQuery('(height >= 860px)')

/** The chart moves by a pixel or two per frame, so it skips frames, also when a slow page gets fewer of them. */
const redrawIntervalMs = ref(100)
let frameMs = 0
watch(
  () => workbench.nowUs,
  () => {
    const nowMs = performance.now()
    redrawIntervalMs.value = clamp(2.5 * (nowMs - frameMs), 100, 400)
    frameMs = nowMs
  },
)
const latest = useInTurn('chart', () => {
  const { mode, phase, measures, verdicts, protocol, elapsedUs, experiment } = workbench
  const isDone = phase === 'done'
  const endUs = Math.min(experiment.durationSeconds * 1_000_000, isDone ? elapsedUs : Infinity)
  const answer = mode === 'empty' ? null : data.answer
  return {
    run: {
      experiment,
      measures,
      verdicts,
      protocol,
      endUs,
      faults: faults.value,
      result: answer && { data: answer },
    },
    options: {
      span: view.span,
      gutter,
      requestsHeight: isTall.value ? 150 : 0,
      ...(!isDone && { nowUs: elapsedUs }),
    },
    atUs: mode === 'empty' ? null : workbench.nowUs,
  }
})
// `refThrottled` would make the measures deeply reactive.
const throttled = shallowRef(latest.value)
watchThrottled(latest, (next) => (throttled.value = next), { throttle: redrawIntervalMs })
const chart = computed(() => (workbench.phase === 'running' || replay.isPlaying ? throttled : latest).value)

function styleOf({ x, y, width, height }: Box): Record<string, string> {
  return { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` }
}

async function healAll({ ids }: ChartFault): Promise<void> {
  await Promise.all(ids.map(heal))
}
</script>

<template>
  <ResultChart v-bind="chart" :seekable="false">
    <template #bar="{ fault, box, action }">
      <button
        v-if="action !== null"
        class="heal"
        type="button"
        :style="styleOf(action)"
        :aria-label="t('schedule.healThis', { what: fault.label })"
        :aria-busy="pending.healIds.includes(fault.id)"
        data-no-picture
        @pointerdown.stop
        @click="healAll(fault)"
      >
        {{ t('schedule.heal') }}
      </button>
      <span
        v-else-if="drag.canMove.value && planned.has(fault.id)"
        class="grip"
        :style="styleOf(box)"
        :title="fault.label"
        @pointerdown.stop="drag.onPointerDown($event, planned.get(fault.id)!)"
        @pointermove.stop="drag.onPointerMove"
        @pointerup.stop="drag.onPointerUp"
      />
    </template>
  </ResultChart>
</template>

<style scoped>
.heal {
  position: absolute;
  z-index: 1;
  padding: 0;
  border: 2px solid transparent;
  border-radius: 6px;
  background: var(--accent) padding-box;
  color: var(--on-accent);
  font-size: 12px;
  font-weight: 600;
}

.heal[aria-busy='true'] {
  border: 2px dashed var(--text);
}

.grip {
  position: absolute;
  background: none;
  cursor: grab;
  touch-action: none;
}
</style>
