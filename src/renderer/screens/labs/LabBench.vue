<script setup lang="ts">
import { SplitterGroup, SplitterPanel, SplitterResizeHandle } from 'reka-ui'
import { computed, inject } from 'vue'
import type { ExperimentStep } from '../../../core/lab/lab.ts'
import type { StepFocus } from '../../../core/lab/step-focus.ts'
import { t } from '../../kit/text.ts'
import { usePanes } from '../../stores/ui/use-panes.ts'
import { useSideContent } from '../../stores/run/use-side-panel.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import EventFeed from '../../panels/events/EventFeed.vue'
import RunDetails from '../../panels/stage/RunDetails.vue'
import SummaryPanel from '../../panels/summary/SummaryPanel.vue'
import PlaybackPanel from '../../panels/stage/PlaybackPanel.vue'
import TransportRow from '../../panels/stage/TransportRow.vue'
import WorkbenchStage from '../../panels/stage/WorkbenchStage.vue'
import { useStepView } from '../../panels/timeline/use-workbench-chart.ts'
import LabCrashes from './LabCrashes.vue'
import LabFigures from './LabFigures.vue'
import { liveStepKey } from './use-live-step.ts'

/** The reduced workbench of a lab: the cluster, the step's figures and curves, the events, and an inspector on demand. */
const { figures = null, needsEvents } = defineProps<{
  figures?: { readonly lab: string; readonly step: ExperimentStep; readonly focus: StepFocus } | null
  /** Whether the student has to search the events, which then keep all their room. */
  needsEvents?: boolean
}>()
const side = useSideContent()
const details = computed(() => (side.value === 'code' ? null : side.value))
const stage = useStageView()
const workbench = useWorkbench()
const isCluster = computed(() => stage.view === 'cluster')
/** Labs ask about the checks, so these take the place that the timeline leaves below the summary. */
const showsChecks = computed(() => stage.view === 'summary' && workbench.hasRun)
const { step, view, error } = inject(liveStepKey)!
/** A step about a crashed node has an idle cluster, so that node's disk and memory replace the chart and the events. */
const crashStep = computed(() => (isCluster.value ? step.value : null))
const stepView = useStepView()
/** The figures take the place of the curves if the step has none, and otherwise go above the events. */
const areFiguresMain = computed(() => {
  const { curves = [], limits = [] } = stepView() ?? {}
  const hasPlot = limits.length > 0 || curves.some((row) => row !== 'faults')
  return figures !== null && isCluster.value && crashStep.value === null && !hasPlot
})
/** A run in progress has no figures yet, and its events need the room. */
const sideFigures = computed(() =>
  areFiguresMain.value || needsEvents || (workbench.hasRun && workbench.phase !== 'done') ? null : figures,
)
const rows = usePanes('labRows', [64, 36])
</script>

<template>
  <WorkbenchStage v-if="stage.view === 'compare'" />
  <div v-else-if="stage.view === 'timeline'" class="stack">
    <div class="stage fill">
      <WorkbenchStage class="cluster" />
      <RunDetails v-if="details !== null" class="inspector" :content="details" />
    </div>
    <PlaybackPanel class="bar" />
  </div>
  <div v-else class="stack">
    <TransportRow v-if="isCluster" class="controls" is-steering><span class="fill" /></TransportRow>
    <SplitterGroup class="fill" direction="vertical" @layout="rows.onLayout">
      <SplitterPanel class="stage" :default-size="rows.size(0)" :min-size="30">
        <WorkbenchStage class="cluster" />
        <RunDetails v-if="!isCluster && details !== null" class="inspector" :content="details" />
      </SplitterPanel>
      <SplitterResizeHandle class="handle flat" :aria-label="t('bench.resize')" />
      <SplitterPanel class="below" :default-size="rows.size(1)" :min-size="20">
        <LabCrashes
          v-if="crashStep"
          class="fill"
          :step="crashStep"
          :crashes="view?.crashes ?? []"
          :initial="workbench.hasRun && !workbench.isSaved ? null : (view?.accepted ?? null)"
          :error="error"
        />
        <div v-else class="left" :class="{ 'with-checks': showsChecks, 'with-figures': areFiguresMain }">
          <PlaybackPanel class="tracks" :is-bar-above="isCluster" />
          <LabFigures v-if="figures && areFiguresMain" class="main-figures" v-bind="figures" />
          <SummaryPanel v-if="showsChecks" class="checks" tabindex="0" />
        </div>
        <div v-if="!crashStep || sideFigures" class="right">
          <LabFigures v-if="sideFigures" class="side-figures" v-bind="sideFigures" />
          <EventFeed v-if="!crashStep" class="events" />
        </div>
      </SplitterPanel>
    </SplitterGroup>
  </div>
</template>

<style scoped>
.stage {
  position: relative;
  display: flex;
}

.cluster {
  flex: 1;
  min-width: 0;
}

.inspector {
  flex: none;
  width: 300px;
  border-left: 1px solid var(--line);
  background: var(--panel);
}

.bar {
  flex: none;
  border-top: 1px solid var(--line);
}

.below {
  display: flex;
  background: var(--panel);
  container-type: inline-size;
}

.left {
  display: flex;
  flex: 5;
  flex-direction: column;
  min-width: 0;
}

.tracks,
.checks {
  flex: 1;
}

.controls {
  position: relative;
  z-index: 7;
  border-bottom: 1px solid var(--line);
}

.with-checks > .tracks {
  flex: none;
}

.checks {
  overflow: auto;
  border-top: 1px solid var(--line);
}

.with-figures > .tracks {
  flex: none;
  height: auto !important;
  max-height: 50%;
}

.main-figures {
  flex: 1;
  border-top: 1px solid var(--line);
  font-size: 15px;
}

.right {
  display: flex;
  flex: 3;
  flex-direction: column;
  min-width: 0;
  border-left: 1px solid var(--line);
}

.side-figures:not(:last-child) {
  flex: none;
  max-height: 66%;
  border-bottom: 1px solid var(--line);
}

.events {
  flex: 1;
  min-height: 0;
}

@container (width < 620px) {
  .right:not(:has(.picking)),
  .left:has(+ .right .picking) {
    display: none;
  }
}
</style>
