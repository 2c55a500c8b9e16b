<script setup lang="ts">
import { computed } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import { t } from '../../kit/text.ts'

/** The inspector's log tab. `unknown` is the reason why a recorded node's log is unavailable. */
const { frame, unknown } = defineProps<{ frame: NodeFrame | undefined; unknown: string }>()
const rows = computed(() => [...(frame?.view?.log ?? [])].reverse())
/** Some protocols have neither terms nor entry states. */
const hasEpochs = computed(() => rows.value.some(({ epoch }) => epoch !== ''))
</script>

<template>
  <p v-if="unknown" class="empty" role="status">{{ unknown }}</p>
  <p v-else-if="rows.length === 0" class="empty">{{ t('inspector.noLog') }}</p>
  <table v-else class="grid-table">
    <thead>
      <tr>
        <th>{{ t('inspector.index') }}</th>
        <th v-if="hasEpochs">{{ t('inspector.epoch') }}</th>
        <th>{{ t('inspector.entry') }}</th>
        <th>{{ t('inspector.status') }}</th>
      </tr>
    </thead>
    <tbody class="mono">
      <tr v-for="row in rows" :key="row.index" :class="row.status">
        <td>{{ row.index }}</td>
        <td v-if="hasEpochs">{{ t(row.epoch) }}{{ row.phase === undefined ? '' : ` · ${row.phase}` }}</td>
        <td class="entry" :title="row.text">{{ row.text }}</td>
        <td class="status">{{ t(`entry.${row.status}`) }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
/* One line per entry; the full text is in the tooltip. */
.status,
.entry {
  white-space: nowrap;
}

.entry {
  width: 100%;
  max-width: 0;
  overflow: hidden;
  text-overflow: ellipsis;
}

.tentative {
  color: var(--text-soft);
  font-style: italic;
}

.applied td:last-child {
  color: var(--ok);
}
</style>
