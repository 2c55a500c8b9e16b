<script setup lang="ts">
import { useMediaQuery } from '@vueuse/core'
import { SplitterGroup, SplitterPanel, SplitterResizeHandle } from 'reka-ui'
import { computed, onMounted } from 'vue'
import { localize, t } from '../../../../renderer/kit/text/text.ts'
import HistoryBar from './HistoryBar.vue'
import HistoryLegend from '../../../../renderer/panels/history/HistoryLegend.vue'
import HistoryOverview from './HistoryOverview.vue'
import HistoryTimeline from '../../../../renderer/panels/history/HistoryTimeline.vue'
import HistoryCheckOptions from './HistoryCheckOptions.vue'
import HistoryVerdicts from './HistoryVerdicts.vue'
import HistoryWelcome from './HistoryWelcome.vue'
import HistoryProgressBar from './HistoryProgressBar.vue'
import ReadingPreview from './ReadingPreview.vue'
import { chooseFiles } from '../../../../renderer/kit/files/file-dialog.ts'
import { usePanes } from '../../../../renderer/stores/ui/use-panes.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import { provideHistory } from '../../../../renderer/panels/history/shown-history.ts'
import { useHistoryView } from '../panels/history-view.ts'

const analysis = useAnalysis()
provideHistory(analysis, useHistoryView())
const notices = useNotices()
const isNarrow = useMediaQuery('(width < 720px)')
/** A run file has nothing to preview. */
const reading = computed(() => (analysis.opened?.reading?.encoding ? analysis.opened.reading : null))
const needsReview = computed(() => {
  const { ambiguities = [], guessed } = reading.value ?? {}
  const isMapped = analysis.choices.map !== undefined
  return isMapped || ambiguities.length > 0 || guessed !== undefined
})
const panes = usePanes('analysis', [72, 28])

onMounted(() =>
  notices.attempt(async () => {
    const name = await analysis.restore()
    if (name !== null) notices.notify(t('analysis.openAgain', { name }))
  }),
)

async function pickFiles(): Promise<void> {
  const files = await chooseFiles('')
  if (files.length > 0) await notices.attempt(() => analysis.openFiles(...files))
}
</script>

<template>
  <div class="analysis" data-testid="analysis">
    <SplitterGroup
      v-if="analysis.opened"
      :key="String(isNarrow)"
      :direction="isNarrow ? 'vertical' : 'horizontal'"
      @layout="!isNarrow && panes.onLayout($event)"
    >
      <SplitterPanel class="pane picture" :default-size="isNarrow ? 55 : panes.size(0)" :min-size="40">
        <HistoryBar @open="pickFiles" />
        <HistoryOverview />
        <HistoryTimeline />
        <HistoryLegend />
        <details v-if="reading" class="reading" :open="needsReview">
          <summary>{{ t('analysis.howRead') }}</summary>
          <ReadingPreview :reading="reading" />
        </details>
      </SplitterPanel>
      <SplitterResizeHandle class="handle" :aria-label="t('bench.resize')" />
      <SplitterPanel class="pane side" :default-size="isNarrow ? 45 : panes.size(1)" :min-size="20">
        <div class="scroll">
          <HistoryCheckOptions />
          <HistoryProgressBar v-if="analysis.isBusy" />
          <HistoryVerdicts v-if="analysis.verdicts !== null && analysis.phase !== 'checking'" />
          <p v-else-if="analysis.phase === 'done' && analysis.model === null" class="empty">
            {{ t(analysis.opened.fitting.length === 0 ? 'analysis.noneFits' : 'analysis.chooseModel') }}
          </p>
          <ul v-if="reading?.notes.length" class="notes small" data-testid="reading-notes">
            <li v-for="(note, i) in reading.notes" :key="i">{{ localize(note) }}</li>
          </ul>
        </div>
      </SplitterPanel>
    </SplitterGroup>
    <div v-else-if="analysis.isBusy" class="waiting"><HistoryProgressBar /></div>
    <HistoryWelcome v-else @open="pickFiles" />
  </div>
</template>

<style scoped>
.analysis {
  position: relative;
  height: 100%;
}

.pane {
  display: flex;
  flex-direction: column;
  overflow: hidden;
}

.picture {
  container-type: inline-size;
}

.side {
  background: var(--panel);
}

.reading {
  flex: none;
  max-height: 50%;
  padding: 4px 12px;
  overflow: auto;
  border-top: 1px solid var(--line);
}

.notes {
  padding: 6px 12px;
  border-top: 1px solid var(--line);
  border-left: 3px solid var(--unknown);
  overflow-wrap: anywhere;
}

.scroll {
  height: 100%;
  overflow: auto;
}

.waiting {
  max-width: 480px;
  margin: 20vh auto 0;
}
</style>
