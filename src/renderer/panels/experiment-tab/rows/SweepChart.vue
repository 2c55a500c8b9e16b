<script setup lang="ts">
/** Four figures against the values of a numeric setting, with a line for each combination of the other settings. */
import { groups } from 'd3-array'
import { computed } from 'vue'
import type { CampaignState, Setting } from '../../../../contract/campaign.ts'
import { waitsForRepair } from '../../../../core/comparison/outcome.ts'
import { rowLabel, settingTitle } from '../../../../core/comparison/setting-label.ts'
import { shownInterval } from '../../../../core/measure/campaign-tables.ts'
import { campaignMetrics, type CampaignMeasure } from '../../../../core/measure/metric-keys.ts'
import { metricTitle } from '../../../../core/measure/metric-title.ts'
import { drawSwatch, type LineStyle } from '../../../../core/report/plot.ts'
import { MarkupView } from '../../../kit/drawing/markup-view.ts'
import { seriesStyle } from '../../../kit/drawing/series-style.ts'
import { currentLanguage, localize, t } from '../../../kit/text/text.ts'
import SweepPlot from './SweepPlot.vue'

const { state } = defineProps<{ state: CampaignState }>()

const sweptMeasures: readonly CampaignMeasure[] = [
  'lostMs',
  'leaderChanges',
  'latencyP50Ms',
  'throughputPerSecond',
]

const varied = computed(() => state.plan.grid.filter(({ values }) => values.length > 1))
const axis = computed(() =>
  varied.value.find(({ values }) => values.every((value) => typeof value === 'number')),
)
const setting = computed(() => settingTitle(state.plan.experiment, axis.value!.path, currentLanguage.value))
const charted = computed(() =>
  state.result.cells.map((cell, i) =>
    waitsForRepair(state.comparison.rows[i]?.outcome ?? null)
      ? { ...cell, measures: { ...cell.measures, lostMs: null } }
      : cell,
  ),
)
const series = computed(() => {
  const isOther = ({ path }: Setting): boolean =>
    varied.value.some((one) => one !== axis.value && one.path === path)
  const nameOf = (settings: readonly Setting[]): string =>
    rowLabel(state.plan.experiment, settings.filter(isOther), currentLanguage.value).change
  return groups(charted.value, ({ settings }) => nameOf(settings)).map(([name, cells], index) => ({
    name,
    cells,
    style: {
      colour: seriesStyle(index).token,
      dash: [[], [6, 3], [2, 3], [8, 3, 2, 3]][index % 4]!,
      mark: 'line',
    } satisfies LineStyle,
  }))
})
const measures = computed(() =>
  sweptMeasures.filter((name) => charted.value.some((cell) => cell.measures[name] !== null)),
)
</script>

<template>
  <section
    v-if="axis && measures.length > 0"
    class="sweep"
    data-testid="sweep"
    :aria-label="t('comparison.table.sweep', { setting })"
  >
    <p v-if="series.length > 1" class="legend">
      <span v-for="{ name, style } in series" :key="name">
        <svg class="plotted" width="24" height="12" aria-hidden="true">
          <MarkupView :markup="drawSwatch(style, 0, 6, 24)" />
        </svg>
        {{ name }}
      </span>
    </p>
    <SweepPlot
      v-for="name in measures"
      :key="name"
      :title="localize(metricTitle(campaignMetrics[name]))"
      :setting="setting"
      :values="axis.values.map(Number)"
      :series="
        series.map(({ style, cells }) => ({
          style,
          intervals: cells.map((cell) => shownInterval(cell.measures[name], name)),
        }))
      "
    />
  </section>
</template>

<style scoped>
.sweep {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(260px, 1fr));
  gap: 8px 16px;
  padding: 8px 13px;
}

.legend {
  display: flex;
  flex-wrap: wrap;
  grid-column: 1 / -1;
  gap: 4px 16px;
}

.legend > span {
  display: flex;
  align-items: center;
  gap: 6px;
}
</style>
