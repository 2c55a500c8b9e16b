<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ReadColumn, ReadingReport } from '../../core/history/reading-report.ts'
import { useNotices } from '../shell/notices.ts'
import { useAnalysis } from './analysis.ts'
import { columnTargets, ignoreTarget, targetOf } from './column-targets.ts'

/** The first records of a file as they were read, with a field selector for each column. */
const { reading } = defineProps<{ reading: ReadingReport }>()
const { t } = useI18n()
const analysis = useAnalysis()
const notices = useNotices()
/** Applied together, because a swap of two columns is invalid halfway. */
const edits = reactive(new Map<string, string>())
const lenient = ref(analysis.choices.lenient ?? false)

const targets = computed(() => (reading.layout === null ? [] : columnTargets(reading.layout)))
const dialect = computed(() => {
  const { format, encoding, dialect: csv } = reading
  const parts = [format, encoding].flatMap((part) => part?.toUpperCase() ?? [])
  if (csv === null) return parts.join(' · ')
  const delimiter = csv.delimiter === '\t' ? t('analysis.tab') : `“${csv.delimiter}”`
  return [...parts, t('analysis.dialect', { ...csv, delimiter })].join(' · ')
})

watch(
  () => reading,
  () => edits.clear(),
)

function edit({ name }: ReadColumn, event: Event): void {
  edits.set(name, (event.target as HTMLSelectElement).value)
}

function apply(): void {
  const map = { ...analysis.choices.map, ...Object.fromEntries(edits) }
  analysis.choices = { map, lenient: lenient.value }
  analysis.reopen().catch(notices.complain)
}
</script>

<template>
  <div class="preview" data-testid="reading-preview">
    <p class="small soft">{{ dialect }}</p>
    <div
      v-if="reading.columns.length > 0"
      class="rows"
      role="region"
      tabindex="0"
      :aria-label="t('analysis.firstRows')"
    >
      <table class="grid-table">
        <thead>
          <tr>
            <th scope="col">{{ t('analysis.line') }}</th>
            <th v-for="column in reading.columns" :key="column.name" scope="col">
              <span class="name mono">{{ column.name }}</span>
              <select
                v-if="targets.length > 0"
                :disabled="!analysis.canReopen"
                :aria-label="t('analysis.mapColumn', { name: column.name })"
                :value="edits.get(column.name) ?? targetOf(column)"
                @change="edit(column, $event)"
              >
                <option v-for="target in targets" :key="target" :value="target">
                  {{ target === ignoreTarget ? t('analysis.ignored') : target }}
                </option>
              </select>
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, index) in reading.rows" :key="index">
            <th scope="row" class="mono soft">{{ row.line }}</th>
            <td v-for="(cell, i) in row.cells" :key="i" class="mono">{{ cell }}</td>
          </tr>
        </tbody>
      </table>
    </div>
    <p v-if="!analysis.canReopen" class="small soft">{{ t('analysis.openHereToMap') }}</p>
    <div v-else class="actions">
      <button class="button" type="button" @click="apply">{{ t('analysis.readAgain') }}</button>
      <label class="lenient"><input v-model="lenient" type="checkbox" />{{ t('analysis.lenient') }}</label>
    </div>
  </div>
</template>

<style scoped>
.preview {
  display: grid;
  gap: 6px;
  padding: 6px 0;
}

.rows {
  max-height: 180px;
  overflow: auto;
  white-space: nowrap;
}

.grid-table th,
.grid-table td {
  padding: 2px 8px;
}

.name {
  display: block;
  color: var(--text);
  text-transform: none;
}

select {
  width: auto;
}

.actions,
.lenient {
  display: flex;
  align-items: center;
  gap: 8px;
}
</style>
