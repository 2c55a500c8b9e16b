<script setup lang="ts">
import { computed } from 'vue'
import type { Measures } from '../../../core/measure/measures.ts'
import { siteTable } from '../../../core/report/site-figures.ts'
import { currentLanguage, t } from '../../kit/text/text.ts'

/** The availability and latency that the clients of each site got. */
const { measures } = defineProps<{ measures: Measures }>()
const table = computed(() => siteTable(measures, currentLanguage.value))
</script>

<template>
  <table v-if="table !== null" class="sites" :aria-label="t('site.title')">
    <thead>
      <tr>
        <th v-for="title in table[0]" :key="title" scope="col">{{ title }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="[name, ...cells] in table.slice(1)" :key="name">
        <th scope="row">{{ name }}</th>
        <td v-for="(cell, index) in cells" :key="index">{{ cell }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.sites {
  width: auto;
  margin-bottom: 12px;
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
}

.sites :is(th, td) {
  padding: 2px 24px 2px 0;
  font-size: inherit;
  text-align: left;
  overflow-wrap: anywhere;
}

.sites thead th {
  color: var(--text-soft);
  font-weight: normal;
}
</style>
