<script setup lang="ts">
/** The result's chart for the run on the workbench, with Heal or Restart on the bars of active faults. */
import { clamp } from '@vueuse/core'
import { computed, ref, shallowRef, watch } from 'vue'
import type { ChartFault } from '../../../core/report/result/chart-faults.ts'
import { resultRows } from '../../../core/report/result/chart-rows.ts'
import { type ChartOptions } from '../../../core/report/result/chart.ts'
import type { Box } from '../../../core/report/result/markup.ts'
import { t } from '../../kit/text/text.ts'
import { useFaults } from '../../stores/actions/use-faults.ts'
import { usePlayhead } from '../../stores/actions/use-playhead.ts'
import { usePendingFaults } from '../../stores/run/moves/pending-faults.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useClusterEvents } from '../../stores/run/use-cluster-events.ts'
import { useInTurn } from '../../stores/run/use-in-turn.ts'
import { useDemonstration } from '../../stores/run/cluster/demonstration.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { boxStyle } from '../result/box-style.ts'
import ResultChart from '../result/ResultChart.vue'
import { useChartFaults } from './use-chart-faults.ts'
import { useRequests } from './use-requests.ts'
import { useWorkbenchChart } from './use-workbench-chart.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { throttled } from '../../kit/scoped-timing.ts'
import { useOnCall } from '../../stores/run/on-call.ts'

const {
  options = {},
  atUs = undefined,
  seekable = false,
} = defineProps<{
  options?: Omit<ChartOptions, 'width' | 'language' | 'nowUs'>
  /** The time of the playhead; by default the workbench's. */
  atUs?: number | null
  seekable?: boolean
}>()
const workbench = useWorkbench()
const stage = useStageView()
const demonstration = useDemonstration()
const onCall = useOnCall()
const selection = useSelection()
const seek = usePlayhead()
const pending = usePendingFaults()
const { heal } = useFaults()
const run = useWorkbenchChart()
const faults = useChartFaults()

const isDone = computed(() => workbench.phase === 'done')
const hasLanes = computed(() => (options.rows ?? resultRows).some((id) => id === 'nodes'))
const hasClients = computed(() => (options.rows ?? resultRows).some((id) => id === 'clients'))
const untilUs = computed(() => Math.max(1_000, isDone.value ? run.value.endUs : workbench.endUs))
const span = computed(() => options.span ?? { fromUs: 0, untilUs: untilUs.value })
const savedEvents = useClusterEvents(() => (hasLanes.value && isDone.value ? workbench.runId : null))
const requests = useRequests(
  () => workbench,
  () => (hasClients.value ? span.value : null),
)

/** The chart moves by a pixel or two per frame, so it skips frames, the more in slow motion or on a slow page. */
const redrawIntervalMs = ref(100)
let frameMs = 0
watch(
  () => workbench.nowUs,
  () => {
    const nowMs = performance.now()
    redrawIntervalMs.value = clamp(Math.max(2.5 * (nowMs - frameMs), 40 / workbench.speed), 100, 400)
    frameMs = nowMs
  },
)
const latest = useInTurn('chart', () => ({
  run: {
    ...run.value,
    faults: faults.value,
    isBesideRules: stage.view === 'cluster',
    ...(workbench.isPast &&
      stage.view === 'cluster' &&
      !run.value.attempt && { pastMoveCount: workbench.moveCount }),
    ...(hasLanes.value && { events: savedEvents.data.value ?? workbench.feedEvents }),
    ...(hasClients.value && { requests: requests.value }),
  },
  options: {
    ...options,
    // In so short a run only the first count has room, and would be read as the current one.
    ...(demonstration.shown && { rows: (options.rows ?? resultRows).filter((id) => id !== 'replicas') }),
    // An incident's faults are hidden, so their row would say that there are none.
    ...(onCall.isShown && {
      rows: (options.rows ?? resultRows).map((id) => (id === 'faults' ? 'moves' : id)),
    }),
    span: span.value,
    ...(!isDone.value && { nowUs: workbench.elapsedUs, coverage: workbench.coverage }),
  },
}))
// `refThrottled` would make the measures deeply reactive.
const paced = shallowRef(latest.value)
watch(
  latest,
  throttled(redrawIntervalMs, () => (paced.value = latest.value)),
)
const isMoving = computed(() => workbench.phase === 'running' || workbench.isPlayingBack)
const chart = computed(() => (isMoving.value ? paced : latest).value)
/** At the present of a run in progress, the playhead waits for the chart. */
const playheadUs = computed(() => {
  if (atUs !== undefined) return atUs
  if (!workbench.hasRun) return null
  return workbench.isPast ? workbench.nowUs : (chart.value.options.nowUs ?? workbench.nowUs)
})

/** A button follows its bar, but not from under the pointer. */
const pointed = shallowRef<{ readonly id: string; readonly box: Box } | null>(null)

function wordsOf({ kind, label: what, isAll }: ChartFault): { readonly text: string; readonly name: string } {
  if (isAll) return { text: t('chart.healAll'), name: t('chart.healAll') }
  return kind === 'crash'
    ? { text: t('faults.restart'), name: t('chart.restart', { what }) }
    : { text: t('schedule.heal'), name: t('schedule.healThis', { what }) }
}

function showCounterexample(violatedUs: number, check: string): void {
  selection.check = check
  stage.show('summary')
  void seek(violatedUs)
}
</script>

<template>
  <ResultChart v-bind="chart" :at-us="playheadUs" :seekable="seekable" @violation="showCounterexample">
    <template #default="{ layout }"><slot :layout="layout" /></template>
    <template #bar="{ fault, action }">
      <button
        v-if="action !== null"
        class="heal"
        type="button"
        :style="boxStyle(isMoving && pointed?.id === fault.id ? pointed.box : action)"
        :aria-label="wordsOf(fault).name"
        :aria-busy="pending.healIds.includes(fault.id)"
        data-no-picture
        @pointerenter="pointed = { id: fault.id, box: action }"
        @pointerleave="pointed = null"
        @vue:unmounted="pointed = null"
        @pointerdown.stop
        @click.stop="heal(...fault.ids)"
      >
        {{ wordsOf(fault).text }}
      </button>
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
</style>
