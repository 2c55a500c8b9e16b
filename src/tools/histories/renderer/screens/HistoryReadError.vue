<script setup lang="ts">
import { computed } from 'vue'
import { historyFormats, type HistoryFormat, type HistoryProblem } from '../../contract/history.ts'
import { emptyReport } from '../../core/history/reading-report.ts'
import { localize, t } from '../../../../renderer/kit/text/text.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import ReadingPreview from './ReadingPreview.vue'

/** Shows why a file was rejected, the offending line, and the options that may make it readable. */
const { problem } = defineProps<{ problem: HistoryProblem }>()
const analysis = useAnalysis()
const notices = useNotices()
const position = computed(() => {
  if (problem.line === null) return ''
  return problem.column === null ? String(problem.line) : `${problem.line}:${problem.column}`
})

/** A pattern that does not compile is refused before anything is read, and must stay editable. */
const reading = computed(
  () => problem.reading ?? (analysis.choices.patterns === undefined ? null : emptyReport),
)

function retry(event: Event): void {
  analysis.format = (event.target as HTMLSelectElement).value as HistoryFormat
  analysis.reopen().catch(notices.showError)
}
</script>

<template>
  <section class="refusal" data-testid="refusal">
    <h2 class="head">{{ t('analysis.refused', { name: analysis.name }) }}</h2>
    <p role="alert">{{ localize(problem.sentence) }}</p>
    <p v-if="problem.excerpt !== null" class="line mono">
      <span class="soft place">{{ position }}</span><code>{{ problem.excerpt }}</code>
    </p>
    <label v-if="analysis.canReopen" class="retry">
      {{ t('analysis.readAs') }}
      <select :value="analysis.format" @change="retry">
        <option v-for="format in historyFormats" :key="format" :value="format">
          {{ format === 'auto' ? t('analysis.autoFormat') : format }}
        </option>
      </select>
    </label>
    <ReadingPreview v-if="reading" :reading="reading" />
  </section>
</template>

<style scoped>
.refusal {
  margin-bottom: 16px;
  padding: 8px 12px;
  border-left: 3px solid var(--violation);
  background: var(--panel);
}

.head {
  color: var(--violation);
  font-size: var(--size-text);
}

.line {
  display: flex;
  gap: 12px;
  margin: 6px 0;
  padding: 4px 8px;
  overflow: auto;
  background: var(--raised);
  white-space: pre;
}

.place {
  flex: none;
}

.retry {
  display: inline-flex;
  align-items: center;
  gap: 8px;
  margin-top: 4px;
  white-space: nowrap;
}
</style>
