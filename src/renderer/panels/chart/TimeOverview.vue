<script setup lang="ts">
import { computed } from 'vue'
import { linearAxis, scaleOf } from '../../../core/report/chart-axis.ts'
import { drawLines } from '../../../core/report/plot.ts'
import AxisOverview from '../../kit/drawing/AxisOverview.vue'
import { MarkupView } from '../../kit/drawing/markup-view.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import type { FaultBand } from '../../stores/run/fault-bands.ts'
import { useTimeView } from '../../stores/run/time-view.ts'

/** A strip with the activity and the faults of the whole run. */
const { bands, atUs } = defineProps<{ bands: readonly FaultBand[]; atUs: number | null }>()
const workbench = useWorkbench()
const view = useTimeView()

const fractionOf = (us: number): number => Math.max(0, Math.min(1, us / workbench.endUs))
const box = (fromUs: number, toUs: number): Record<string, string> => ({
  left: `${fractionOf(fromUs) * 100}%`,
  width: `max(2px, ${(fractionOf(toUs) - fractionOf(fromUs)) * 100}%)`,
})
const activity = computed(() => {
  const series = workbench.measures?.series
  if (series === undefined) return null
  const area = { x: 0, y: 0, width: 1000, height: 100 }
  const points = series.throughput.map((y, i) => ({ x: (i + 0.5) * series.windowUs, y }))
  const scales = {
    x: (us: number) => area.width * fractionOf(us),
    y: scaleOf(linearAxis(series.throughput), 100, 0),
    area,
  }
  return drawLines(
    [{ points, style: { colour: 'text-faint', dash: [], mark: 'area', width: 0 } }],
    scales,
  )[0]!
})
</script>

<template>
  <AxisOverview :axis="view">
    <span
      v-for="band in bands"
      :key="band.id"
      class="band"
      :class="{ planned: band.isPlanned }"
      :style="box(band.fromUs, band.toUs ?? workbench.elapsedUs)"
    />
    <svg
      v-if="activity !== null"
      class="activity"
      viewBox="0 0 1000 100"
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <MarkupView :markup="activity" />
    </svg>
    <span v-if="atUs !== null" class="now" :style="{ left: `${fractionOf(atUs) * 100}%` }" />
  </AxisOverview>
</template>

<style scoped>
.band {
  position: absolute;
  top: 2px;
  bottom: 2px;
  border-left: 2px solid var(--fault);
  background: var(--fault-band);
}

.band.planned {
  border-left-style: dashed;
  background: var(--fault-planned);
}

.activity {
  position: absolute;
  top: 6px;
  left: 0;
  width: 100%;
  height: 12px;
  fill: var(--text-faint);
  opacity: 0.6;
}

/* Filled, the open line would close itself from its last point to its first. */
.activity :deep(.line) {
  fill: none;
}

.now {
  position: absolute;
  top: 2px;
  bottom: 2px;
  width: 2px;
  margin-left: -1px;
  background: var(--accent);
}
</style>
