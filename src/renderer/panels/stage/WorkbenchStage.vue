<script setup lang="ts">
import { useElementSize } from '@vueuse/core'
import { computed, defineAsyncComponent, ref, type Component } from 'vue'
import ExportImageButton from '../controls/ExportImageButton.vue'
import { t } from '../../kit/text.ts'
import { useRunTitle } from '../../stores/library/use-run-title.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { stageViews, useStageView, type StageView } from '../../stores/run/stage-views.ts'
import ClusterView from '../topology/ClusterView.vue'
import LogsView from '../logs/LogsView.vue'
import MetricsHead from '../metrics/MetricsHead.vue'
import SummaryView from '../summary/SummaryView.vue'
import SummaryHeader from '../summary/SummaryHeader.vue'
import SpaceTimeView from '../space-time/SpaceTimeView.vue'
import CaptionLines from '../topology/CaptionLines.vue'

/** The main area of the workbench: the caption and the selected view. */
const workbench = useWorkbench()
const stage = useStageView()
const titleOf = useRunTitle()
const viewComponents: { readonly [view in StageView]: Component } = {
  cluster: ClusterView,
  logs: LogsView,
  metrics: defineAsyncComponent(() => import('../metrics/MetricsView.vue')),
  summary: SummaryView,
  'space-time': SpaceTimeView,
}

/** A large screen shows the space-time diagram below the cluster. */
const frame = ref<HTMLElement | null>(null)
const content = ref<HTMLElement | null>(null)
const { width, height } = useElementSize(frame)
const isLarge = computed(() => width.value >= 1200 && height.value >= 580)
const showsBothViews = computed(() => isLarge.value && stage.view === 'cluster')
const hasMetrics = computed(
  () => stage.view === 'metrics' && workbench.measures !== null && workbench.phase !== 'failed',
)
/** Metrics is opened by Details on the timeline, which the summary may hide. A run has no summary before it ends. */
const offeredViews = computed(() =>
  stageViews.filter(
    (view) =>
      view === stage.view ||
      (view === 'summary' ? workbench.phase === 'done' : view !== 'metrics' || stage.view === 'summary'),
  ),
)
const nameOf = (view: StageView): string => t(`stage.${view === 'cluster' && isLarge.value ? 'both' : view}`)
</script>

<template>
  <div ref="frame" class="stage stack">
    <header class="head" :class="{ slim: hasMetrics }">
      <SummaryHeader
        v-if="stage.view === 'summary' && workbench.mode !== 'empty' && workbench.phase !== 'failed'"
        class="stage-caption answers"
      />
      <MetricsHead v-else-if="hasMetrics" class="controls" />
      <CaptionLines v-else class="stage-caption" />
      <div class="faces segments" role="radiogroup" :aria-label="t('stage.faces')">
        <button
          v-for="view in offeredViews"
          :key="view"
          class="segment"
          type="button"
          role="radio"
          :aria-checked="stage.view === view"
          @click="stage.show(view)"
        >
          {{ nameOf(view) }}
        </button>
      </div>
      <ExportImageButton
        class="take"
        :of="content"
        :name="`${titleOf(workbench.experiment.name)} ${stage.view}`"
      />
    </header>
    <div ref="content" class="shown">
      <component :is="viewComponents[stage.view]" class="fill" :class="{ upper: showsBothViews }" />
      <SpaceTimeView v-if="showsBothViews" class="fill" has-own-axis />
    </div>
  </div>
</template>

<style scoped>
.stage {
  background: var(--ground);
  container-type: inline-size;
}

.head {
  display: grid;
  flex: none;
  grid-template: minmax(42px, auto) minmax(26px, auto) / minmax(0, 1fr) auto auto;
}

.head.slim {
  grid-template-rows: auto;
}

/* The first line shares its row with the view switcher; the second has the full width. */
.stage-caption {
  display: grid;
  grid-area: 1 / 1 / -1 / -1;
  grid-template: subgrid / subgrid;
}

.stage-caption > :deep(*) {
  display: -webkit-box;
  overflow: hidden;
  margin: 0 16px;
  line-height: 18px;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}

.stage-caption > :deep(strong) {
  align-self: center;
  margin-top: 6px;
  font-size: var(--size-title);
  font-weight: 600;
}

/* A run's answers do not change, so they may take the room that they need. */
.answers > :deep(dl) {
  display: grid;
  grid-template-columns: auto 1fr;
  column-gap: 12px;
  margin-block: 6px 2px;
}

.stage-caption > :deep(span) {
  grid-column: 1 / -1;
  align-self: start;
  -webkit-line-clamp: 1;
}

.stage-caption > :deep(span.lines) {
  display: block;
  margin-bottom: 4px;
}

.stage-caption > :deep(span.whole) {
  overflow-wrap: anywhere;
  -webkit-line-clamp: 4;
}

.faces,
.head > :deep(.take) {
  grid-area: 1 / 2;
  align-self: start;
  margin-top: 10px;
}

.head > :deep(.take) {
  grid-column: 3;
  margin-inline: 4px 12px;
}

.shown {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
}

.upper {
  border-bottom: 1px solid var(--line);
}

@container (width < 800px) {
  .stage-caption > :deep(strong) {
    font-size: var(--size-text);
  }
}

/* There is no room for a sentence beside the view switcher. */
@container (width < 620px) {
  .head {
    grid-template-rows: 38px minmax(42px, auto) minmax(36px, auto);
  }

  .controls {
    grid-area: 2 / 1 / auto / -1;
  }

  .stage-caption {
    grid-row-start: 2;
  }

  .stage-caption > :deep(:is(strong, span)) {
    grid-column: 1 / -1;
    -webkit-line-clamp: 2;
  }
}

/* One legend serves both views. */
.upper :deep(.legend) {
  display: none;
}
</style>
