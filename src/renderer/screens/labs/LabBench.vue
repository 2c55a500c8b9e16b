<script setup lang="ts">
import { SplitterGroup, SplitterPanel, SplitterResizeHandle } from 'reka-ui'
import { computed, inject } from 'vue'
import { t } from '../../kit/text.ts'
import { usePanes } from '../../stores/ui/use-panes.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import EventFeed from '../../panels/events/EventFeed.vue'
import MessagePanel from '../../panels/inspector/MessagePanel.vue'
import NodeInspector from '../../panels/inspector/NodeInspector.vue'
import EntryPanel from '../../panels/logs/EntryPanel.vue'
import SummaryPanel from '../../panels/summary/SummaryPanel.vue'
import PlaybackPanel from '../../panels/stage/PlaybackPanel.vue'
import TransportRow from '../../panels/stage/TransportRow.vue'
import WorkbenchStage from '../../panels/stage/WorkbenchStage.vue'
import LabCrashes from './LabCrashes.vue'
import { liveStepKey } from './use-live-step.ts'

/** The reduced workbench of a lab: the cluster, the timeline, the events, and an inspector on demand. */
const selection = useSelection()
const stage = useStageView()
const workbench = useWorkbench()
/** Labs ask about the checks, so these take the place that the timeline leaves below the summary. */
const showsChecks = computed(() => stage.view === 'summary' && workbench.mode !== 'empty')
const { step, view, problem } = inject(liveStepKey)!
/** A step about a crashed node has an idle cluster, so that node's disk and memory replace the chart and the events. */
const crashStep = computed(() => (stage.view === 'cluster' ? step.value : null))
/** In a window of 720 px, the stage has room for two rows of cards. */
const rows = usePanes('labRows', [56, 44])
</script>

<template>
  <WorkbenchStage v-if="stage.view === 'compare'" />
  <div v-else-if="stage.view === 'timeline'" class="stack">
    <div class="stage fill">
      <WorkbenchStage class="cluster" />
      <MessagePanel v-if="selection.message !== null" class="inspector" />
      <NodeInspector v-else-if="selection.inspectorIsOpen" class="inspector" />
      <EntryPanel v-else-if="selection.entry !== null" v-bind="selection.entry" class="inspector" />
    </div>
    <PlaybackPanel class="bar" />
  </div>
  <SplitterGroup v-else direction="vertical" @layout="rows.onLayout">
    <SplitterPanel class="stage" :default-size="rows.size(0)" :min-size="30">
      <WorkbenchStage class="cluster" />
      <MessagePanel v-if="selection.message !== null" class="inspector" />
      <NodeInspector v-else-if="selection.inspectorIsOpen" class="inspector" />
    </SplitterPanel>
    <SplitterResizeHandle class="handle flat" :aria-label="t('bench.resize')" />
    <SplitterPanel class="below" :default-size="rows.size(1)" :min-size="20">
      <div v-if="crashStep" class="left">
        <TransportRow class="controls"><span class="fill" /></TransportRow>
        <LabCrashes
          class="fill"
          :step="crashStep"
          :crashes="view?.crashes ?? []"
          :initial="workbench.mode === 'session' ? null : (view?.accepted ?? null)"
          :problem="problem"
        />
      </div>
      <div v-else class="left" :class="{ 'with-checks': showsChecks }">
        <PlaybackPanel class="tracks" />
        <SummaryPanel v-if="showsChecks" class="checks" tabindex="0" />
      </div>
      <EventFeed v-if="!crashStep" class="events" />
    </SplitterPanel>
  </SplitterGroup>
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

.controls,
.with-checks > .tracks {
  flex: none;
}

.checks {
  overflow: auto;
  border-top: 1px solid var(--line);
}

.events {
  flex: 3;
  min-width: 0;
  border-left: 1px solid var(--line);
}

@container (width < 620px) {
  .events:not(.picking),
  .left:has(+ .picking) {
    display: none;
  }
}
</style>
