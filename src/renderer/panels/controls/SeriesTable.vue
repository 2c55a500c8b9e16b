<script setup lang="ts">
import { computed } from 'vue'
import type { Measures } from '../../../core/measure/measures.ts'
import { seriesColumns, windowStarts } from '../../../core/report/series-columns.ts'
import { t } from '../../kit/text/text.ts'

/** The metric tracks as a table, with one row per time window. */
const { measures } = defineProps<{ measures: Measures | null }>()

const digits = { perSecond: 1, ms: 2, percent: 1, count: 0 }
const columns = computed(() =>
  (measures === null ? [] : seriesColumns(measures.series))
    .filter(({ values }) => values !== null)
    .sort((a, b) => a.name.localeCompare(b.name)),
)
const rows = computed(() =>
  (measures === null ? [] : windowStarts(measures.series)).map((seconds, i) => ({
    time: seconds.toFixed(1),
    cells: columns.value.map(({ values, unit }) => {
      const value = values?.[i] ?? null
      return value === null ? '–' : (unit === 'percent' ? value * 100 : value).toFixed(digits[unit])
    }),
  })),
)
</script>

<template>
  <p v-if="rows.length === 0" class="empty">{{ t('tracks.nothing') }}</p>
  <table v-else class="grid-table">
    <caption class="hidden-text">
      {{ t('tracks.tableTitle') }}
    </caption>
    <thead>
      <tr>
        <th scope="col">{{ t('tracks.from') }}</th>
        <th v-for="{ key, name, unit } in columns" :key="key" scope="col">
          {{ t(name) }} {{ unit === 'count' ? '' : t(`metric.unit.${unit}`) }}
        </th>
      </tr>
    </thead>
    <tbody class="mono">
      <tr v-for="row in rows" :key="row.time">
        <td>{{ row.time }}</td>
        <td v-for="(cell, i) in row.cells" :key="i">{{ cell }}</td>
      </tr>
    </tbody>
  </table>
</template>
