<script setup lang="ts">
import { useWindowSize } from '@vueuse/core'
import { DropdownMenuSeparator } from 'reka-ui'
import { computed, ref } from 'vue'
import { hasRow, type ChartRowId } from '../../../core/report/result/chart-rows.ts'
import { useRunTitle } from '../../stores/library/use-run-title.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { useTimeView } from '../../stores/run/time-view.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import ExportImageItems from '../controls/ExportImageItems.vue'
import SeriesTable from '../controls/SeriesTable.vue'
import LiveChart from './LiveChart.vue'
import TimeArea from './TimeArea.vue'
import TrackMenu from './TrackMenu.vue'
import { optionalRows, useOptionalTracks } from './use-optional-tracks.ts'
import { useWorkbenchChart } from './use-workbench-chart.ts'

/** The strip below the cluster: the run's chart with the rows that the user has added, or in which a lab sets a limit. */
const workbench = useWorkbench()
const isShown = useOptionalTracks()
const stage = useStageView()
const view = useTimeView()
const titleOf = useRunTitle()
const run = useWorkbenchChart()
const area = ref<HTMLElement | null>(null)
const { height: windowHeight } = useWindowSize()

const offered = computed(() => optionalRows.filter((id) => hasRow(id, run.value)))
const added = computed(() =>
  offered.value.filter((id) => isShown(id) || run.value.limits?.some(({ row }) => row === id)),
)
/** The summary has a chart of its own, which lacks only the violation rate. */
const rows = computed((): ChartRowId[] => {
  const rate = run.value.curve === undefined ? [] : (['violationRate'] as const)
  if (stage.view === 'summary' && workbench.mode !== 'empty') return [...rate]
  const [lanes, others] = [
    added.value.filter((id) => id === 'nodes'),
    added.value.filter((id) => id !== 'nodes'),
  ]
  return ['faults', ...lanes, 'requests', 'consistency', ...others, ...rate]
})
/** The chart takes this share of the window, as far as its rows can shrink. */
const heightShare = 0.31
/** In a low window, it first leaves this much to the cluster and the bars around it. */
const othersPx = 384
const options = computed(() => ({
  rows: rows.value,
  span: view.span,
  ...(rows.value.length > 1 && {
    height: Math.min(Math.round(heightShare * windowHeight.value), windowHeight.value - othersPx),
  }),
}))
const playheadUs = computed(() => (workbench.mode === 'empty' ? null : workbench.nowUs))
</script>

<template>
  <div class="time">
    <div v-if="rows.length > 0" ref="area" class="area">
      <TimeArea :at-us="playheadUs">
        <template #gutter>
          <TrackMenu
            v-if="workbench.mode !== 'empty' && stage.view !== 'summary'"
            :choices="[...offered, 'table']"
          >
            <DropdownMenuSeparator class="menu-line" />
            <ExportImageItems :of="area" :name="titleOf(workbench.experiment.name)" />
          </TrackMenu>
        </template>
        <LiveChart :options="options" pins-axis />
      </TimeArea>
    </div>
    <div v-if="isShown('table') && stage.view !== 'summary'" class="table" tabindex="0">
      <SeriesTable :measures="workbench.measures" />
    </div>
  </div>
</template>

<style scoped>
.time {
  display: flex;
  flex: 1 0 auto;
  flex-direction: column;
}

.area {
  flex: none;
}

.table {
  flex: 1;
  min-height: 120px;
  overflow: auto;
  border-top: 1px solid var(--line);
}
</style>
