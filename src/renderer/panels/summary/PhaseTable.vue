<script setup lang="ts">
import { computed } from 'vue'
import { phaseRows } from '../../../core/narrative/summary-text.ts'
import { currentLanguage, localize } from '../../kit/text/text.ts'
import { useRunSummary } from '../../stores/run/result/run-summary.ts'

/**
 * Throughput and latency before, during and after the faults. The table is hidden after a violation, to leave space for
 * the counterexample.
 */
const summaryStore = useRunSummary()

const phases = computed(() =>
  summaryStore.summary?.violations.length === 0 ? summaryStore.summary.phases : [],
)
</script>

<template>
  <table v-if="phases.length > 0" class="phases">
    <thead>
      <tr>
        <td />
        <th v-for="({ title }, i) in phases" :key="i" scope="col">{{ localize(title) }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="[label, ...cells] in phaseRows(phases, currentLanguage)" :key="label">
        <th scope="row">{{ label }}</th>
        <td v-for="(cell, i) in cells" :key="i">{{ cell }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.phases {
  flex: none;
  width: calc(100% - 32px);
  margin: 8px 16px 0;
  border-collapse: collapse;
  table-layout: fixed;
  font-variant-numeric: tabular-nums;
}

.phases th,
.phases td {
  height: 24px;
  padding: 0 8px 0 0;
  border-bottom: 1px solid var(--line);
  text-align: left;
}

.phases tbody tr:last-child > * {
  border-bottom: 0;
}

.phases thead th {
  font-size: var(--size-small);
}

.phases tbody th {
  color: var(--text-soft);
  font-weight: 400;
}
</style>
