<script setup lang="ts">
/** The three answers and the chart of the open run or of the preview. */
import { computed, ref, useTemplateRef, watch } from 'vue'
import { isOpenEnded } from '../../../../core/experiment/sandbox.ts'
import { answersMarkup, answerViews } from '../../../../core/report/result/answers.ts'
import { resultPage } from '../../../../core/report/result/result-page.ts'
import { MarkupView } from '../../../kit/drawing/markup-view.ts'
import { useElementSize } from '../../../kit/element-size.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import { usePreview } from '../../../stores/experiment/preview.ts'
import { useEditor } from '../../../stores/run/editor.ts'
import '../../on-disk/messages.ts'
import PresetDescription from '../../experiment/PresetDescription.vue'
import PreviewStatusLine from './PreviewStatusLine.vue'
import { previewedFaults } from '../schedule/schedule-bars.ts'
import ScheduleChart from '../schedule/ScheduleChart.vue'
import { isUpToDate, usePreviewStatus } from './use-preview-status.ts'
import { tools } from '../../../stores/tools.ts'

const editor = useEditor()
const preview = usePreview()
const { status, request } = usePreviewStatus()
const head = useTemplateRef<HTMLElement>('head')
const chart = useTemplateRef('chart')
const borderBox = { box: 'border-box' } as const
const paneSize = useElementSize(useTemplateRef<HTMLElement>('pane'))
const headSize = useElementSize(head, undefined, borderBox)
const footSize = useElementSize(useTemplateRef<HTMLElement>('foot'), undefined, borderBox)

const hasResult = computed(
  () => preview.shown !== null || !['processes', 'lab', 'running'].includes(status.value),
)
const isStale = computed(() => !isUpToDate(status.value))
const page = computed(() => {
  const { shown } = preview
  return shown && resultPage(shown, shown, currentLanguage.value)
})
/** The run that the answers are about. Without answers, the line below the chart gives the reason. */
const source = computed(() => {
  const { shown } = preview
  if (shown === null) return ''
  if (shown.key === undefined) return t(status.value === 'open' ? 'preview.openRun' : 'preview.formerRun')
  const isOpening = !isStale.value && isOpenEnded(editor.experiment)
  return isOpening
    ? t('preview.opening', { seconds: shown.experiment.durationSeconds })
    : t('preview.current')
})
const previewed = computed(() => page.value && previewedFaults(preview.shown!.experiment, page.value.periods))
const answers = computed(() => {
  const { shown } = preview
  return shown && answersMarkup(answerViews(shown.result, currentLanguage.value), headSize.width.value)
})
/** The room of the answers never shrinks, so that a shorter answer does not move the bars. */
const tallestAnswers = ref(0)
const answersBox = useTemplateRef<HTMLElement>('answersBox')
watch(
  () => preview.shown,
  () => (tallestAnswers.value = Math.max(tallestAnswers.value, answersBox.value?.offsetHeight ?? 0)),
)
watch([headSize.width, () => preview.shown?.experiment.protocol], () => (tallestAnswers.value = 0), {
  flush: 'post',
})
const chartHeight = computed(() =>
  Math.floor(paneSize.height.value - headSize.height.value - footSize.height.value),
)
</script>

<template>
  <div
    ref="pane"
    class="preview flex-column"
    data-testid="preview"
    :data-status="status"
    :data-preview="preview.shown?.id"
  >
    <div data-picture>
      <div ref="head" class="head">
        <component :is="tools.systems.launchFields" v-if="tools.systems && editor.protocol?.external" />
        <p v-if="hasResult" class="source" data-testid="preview-source">{{ source }}</p>
        <div
          v-if="hasResult"
          class="answers"
          :class="{ stale: isStale, blaming: status === 'blaming' }"
          :style="{ '--tallest': `${tallestAnswers}px` }"
          aria-live="polite"
          :aria-busy="status === 'simulating' || status === 'blaming'"
        >
          <div ref="answersBox"><MarkupView v-if="answers" :markup="answers" /></div>
        </div>
      </div>
      <ScheduleChart
        ref="chart"
        :page="page"
        :previewed="previewed"
        :is-stale="isStale"
        :has-blame="status === 'current' || status === 'open'"
        :has-result="hasResult"
        :height="chartHeight"
      />
    </div>
    <div ref="foot" class="foot">
      <PreviewStatusLine :status="status" @request="request" @open="chart?.open($event)" />
      <PresetDescription />
    </div>
  </div>
</template>

<style scoped>
.preview {
  justify-content: space-between;
  overflow: hidden auto;
  padding: 0 clamp(16px, 2.5%, 32px);
  scroll-padding-bottom: 56px;
}

.head {
  container-type: inline-size;
  padding-block: 8px 14px;
}

/* It keeps its room while there are no answers yet. */
.source {
  width: fit-content;
  min-height: 18px;
  margin: 0 0 4px;
  border-radius: 4px;
  background: var(--accent-ground);
  font-weight: 600;
  line-height: 18px;
}

.source:not(:empty) {
  padding-inline: 8px;
}

/* Beside the code. */
@container (width < 480px) {
  .answers :deep(.three-answers) {
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
  }
}

.answers {
  position: relative;
  box-sizing: content-box;
  min-height: max(var(--tallest), min(120px, 16vh));
  padding-bottom: 8px;
  border-bottom: 1px solid var(--line);
}

/* Grey and not translucent, so that the words stay legible. */
.stale,
.blaming :deep([data-testid='answer-why']) {
  color: var(--text-faint);
  filter: grayscale(1);
  transition:
    color 120ms 120ms,
    filter 120ms 120ms;
}

@media (height < 680px) {
  .head {
    padding-block: 2px 8px;
  }

  .answers :deep(:is(h2, .answer-detail)) {
    font-size: 12px;
    line-height: 16px;
  }

  .answers :deep(.answer-lead) {
    margin: 2px 0;
    font-size: 15px;
  }
}

.foot {
  position: sticky;
  bottom: 0;
  z-index: 2;
  padding: 6px 0 10px;
  background: var(--ground);
}
</style>
