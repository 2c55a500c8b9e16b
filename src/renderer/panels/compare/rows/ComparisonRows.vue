<script setup lang="ts">
/** A row per value, with a column each for data, service and cost, and the two curves of one run. */
import { useWindowSize } from '@vueuse/core'
import { computed, useTemplateRef } from 'vue'
import type { Comparison } from '../../../../core/comparison/comparison.ts'
import type { SampleRun } from '../../../../core/comparison/sample-run.ts'
import { columnViews, rowViews, type RowName } from '../../../../core/report/comparison/row-views.ts'
import { sampleCharts } from '../../../../core/report/comparison/sample-charts.ts'
import { compactGutter as gutter, layoutChart } from '../../../../core/report/result/chart.ts'
import type { ChartRowId } from '../../../../core/report/result/chart-rows.ts'
import { useElementSize } from '../../../kit/element-size.ts'
import { MarkupView } from '../../../kit/drawing/markup-view.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import ResultChart from '../../result/ResultChart.vue'
import DotPlot from './DotPlot.vue'

const { comparison, names, samples, atUs } = defineProps<{
  comparison: Comparison
  names: readonly RowName[]
  /** By row; null while they are being simulated. */
  samples: readonly (SampleRun | null)[] | null
  /** With a playhead, a click on a chart moves it. Otherwise it opens the run. */
  atUs?: number
}>()
const emit = defineEmits<{ open: [row: number, seed: number]; seek: [atUs: number] }>()
const { width } = useElementSize(useTemplateRef<HTMLElement>('root'), { width: 1300, height: 0 })
const { height: windowHeight } = useWindowSize()

/** In a narrower tab, the charts follow the rows. */
const sideBySideWidthMin = 1180
/** The height of the title bar and of everything in the tab but the rows. */
const otherHeight = 350
const headingHeight = 36

const heads = computed(() => columnViews(comparison, currentLanguage.value))
const rows = computed(() => rowViews(comparison, names, currentLanguage.value))
const sizes = computed(() => {
  const hasCharts = samples === null || samples.some(Boolean)
  const isBeside = hasCharts && width.value >= sideBySideWidthMin
  const gap = Math.round(Math.max(16, width.value / 56))
  const inner = Math.max(560, width.value) - 2 * 13 - (isBeside ? 4 : 3) * gap
  const name = Math.round(inner * (isBeside ? 0.13 : 0.22))
  const cell = Math.floor((inner - name) / (isBeside ? 5.6 : 3))
  const rowHeight = (windowHeight.value - otherHeight) / Math.max(3, rows.value.length) - 20
  const height = Math.round(Math.max(isBeside ? 120 : 86, Math.min(isBeside ? 200 : 120, rowHeight)))
  const chart = isBeside ? inner - name - 3 * cell : 3 * cell + 2 * gap
  return { isBeside, gap, name, cell, chart, height }
})
const style = computed(() => {
  const { isBeside, gap, name, cell } = sizes.value
  return {
    '--compared-columns': `${name}px repeat(3, ${cell}px)${isBeside ? ' minmax(0, 1fr)' : ''}`,
    '--compared-gap': `${gap}px`,
  }
})
const charts = computed(() =>
  sampleCharts(samples ?? [], {
    plotWidth: sizes.value.chart - gutter,
    isBrief: true,
    language: currentLanguage.value,
  }),
)
/** Faults that all rows share are drawn once, above the charts, and so is the time axis below them. */
const sharesFaults = computed(() => sizes.value.isBeside && charts.value?.haveSameFaults === true)
const chartOptions = computed(() => {
  const curves: ChartRowId[] = ['availability', 'reads', 'damage']
  return {
    ...charts.value?.options,
    rows: sharesFaults.value ? curves : ['faults' as const, ...curves],
    gutter,
    isCompact: true,
    hasAxis: !sizes.value.isBeside,
    height: sizes.value.isBeside ? sizes.value.height - 4 : 180,
  }
})
const edges = computed(() => {
  const run = charts.value?.runs.find(Boolean)
  if (!run || !sizes.value.isBeside) return null
  const options = {
    ...charts.value!.options,
    width: sizes.value.chart,
    gutter,
    language: currentLanguage.value,
  }
  // Without the mark of a blamed fault, a name fits into its bar.
  const plain = { ...run, faults: run.faults.map((fault) => ({ ...fault, state: 'unblamed' as const })) }
  const faults = layoutChart(plain, { ...options, faultRows: 1, rows: ['faults'], hasAxis: false })
  const hasFaults = sharesFaults.value && run.faults.length > 0
  return {
    faults: hasFaults ? faults.draw() : null,
    guides: hasFaults
      ? [...new Set(run.faults.slice(0, 12).map(({ fromUs }) => Math.round(faults.frame.x(fromUs))))]
      : [],
    axis: layoutChart(run, { ...options, rows: [] }).draw(atUs),
  }
})
const seed = computed(() => {
  const seeds = new Set(samples?.flatMap((sample) => sample?.experiment.seed ?? []))
  return seeds.size === 1 ? t('compare.seed', { seed: [...seeds][0]! }) : ''
})

function onSeek(row: number, timeUs: number): void {
  if (atUs === undefined) emit('open', row, samples![row]!.experiment.seed)
  else emit('seek', timeUs)
}
</script>

<template>
  <div ref="root" class="rows" :style="style">
    <div class="compared-head">
      <p />
      <p v-for="{ column, question, measure } in heads" :key="column">
        <b>{{ question }}</b> <span>{{ measure }}</span>
      </p>
      <div v-if="sizes.isBeside" class="samples-head">
        <p><b>{{ t('comparison.samples') }}</b> <span>{{ seed }}</span></p>
        <MarkupView v-if="edges?.faults" :markup="edges.faults" aria-hidden="true" />
      </div>
    </div>
    <div
      v-for="{ index, name, gloss, problem, cells } in rows"
      :key="index"
      class="compared-row"
      data-testid="compared-row"
    >
      <div>
        <h3 class="row-name">{{ name }}</h3>
        <p class="row-gloss">{{ gloss }}</p>
        <slot v-if="problem === null" name="action" :row="index" />
      </div>
      <p v-if="problem !== null" class="row-problem">{{ problem }}</p>
      <template v-else>
        <div
          v-for="{ column, heading, plot } in cells"
          :key="column"
          class="compared-cell"
          :data-column="column"
        >
          <MarkupView :markup="heading" />
          <DotPlot
            :plot="plot"
            :damage="comparison.damage"
            :width="sizes.cell"
            :height="sizes.height - (sizes.isBeside ? headingHeight : headingHeight - 8)"
            :is-last="column === 'cost' && !sizes.isBeside"
            @open="emit('open', index, $event)"
          />
        </div>
        <div v-if="sizes.isBeside && charts?.runs[index]" class="sample">
          <ResultChart
            :run="charts.runs[index]"
            :options="chartOptions"
            :at-us="atUs ?? null"
            @seek="onSeek(index, $event)"
          >
            <span v-for="x in edges?.guides" :key="x" class="guide" :style="{ left: `${x}px` }" />
          </ResultChart>
        </div>
      </template>
    </div>
    <div v-if="sizes.isBeside" class="compared-head foot" aria-hidden="true">
      <MarkupView v-if="edges" :markup="edges.axis" />
    </div>
    <p class="caption soft"><slot /></p>
    <template v-if="!sizes.isBeside && charts !== null">
      <div class="compared-head below">
        <p class="wide-head"><b>{{ t('comparison.samples') }}</b> <span>{{ seed }}</span></p>
      </div>
      <template v-for="{ index, name, gloss } in rows" :key="index">
        <div v-if="charts.runs[index]" class="compared-row">
          <div>
            <p class="row-name">{{ name }}</p>
            <p class="row-gloss">{{ gloss }}</p>
          </div>
          <ResultChart
            class="wide-chart"
            :run="charts.runs[index]"
            :options="chartOptions"
            :at-us="atUs ?? null"
            @seek="onSeek(index, $event)"
          />
        </div>
      </template>
    </template>
  </div>
</template>

<style scoped>
.rows {
  --compared-padding: 12px;
  --cell-size: clamp(15px, 1.3cqw, 22px);

  min-width: 0;
}

.samples-head {
  min-height: 45px;
}

.samples-head b,
.wide-head b {
  display: inline;
  margin-right: 4px;
}

.samples-head > p {
  margin-bottom: 2px;
}

.sample {
  align-self: center;
  isolation: isolate;
}

.samples-head :deep(.tone-unknown) {
  --tone: var(--fault);
}

.samples-head :deep(.band) {
  stroke: var(--fault);
}

.caption {
  max-width: 62%;
  min-height: 18px;
  padding-inline: 13px;
  font-size: 12px;
}

.below {
  margin-top: 12px;
}

.wide-head {
  grid-column: 1 / -1;
}

.wide-chart {
  grid-column: 2 / -1;
}

.guide {
  position: absolute;
  z-index: -1;
  top: 0;
  bottom: 0;
  border-left: 1px dashed var(--fault);
  opacity: 0.5;
  pointer-events: none;
}

.foot {
  height: 28px;
  margin: -6px 0 -20px;
}

.foot > * {
  grid-column: 5;
}
</style>
