<script setup lang="ts">
/** The cluster at the playhead: the heading, the topology and the chart, and beside them the files above the transcript, the rules or the open details. */
import { computed, shallowRef, useTemplateRef } from 'vue'
import type { Point } from '../../../core/diagram/geometry.ts'
import { useElementSize } from '../../kit/element-size.ts'
import { useSideScale, useStageScale } from '../../kit/drawing/stage-scale.ts'
import { t } from '../../kit/text/text.ts'
import { useDemonstration } from '../../stores/run/cluster/demonstration.ts'
import DemonstrationHeading from '../demonstration/DemonstrationHeading.vue'
import UntestedRule from '../demonstration/UntestedRule.vue'
import { useRules } from '../../stores/run/cluster/rules.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useSideContent } from '../../stores/run/cluster/use-side-panel.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { momentName } from '../experiment/explanations.ts'
import OnDisk from '../on-disk/OnDisk.vue'
import ClusterView from '../topology/ClusterView.vue'
import TextbookMove from '../topology/TextbookMove.vue'
import TranscriptList from '../transcript/TranscriptList.vue'
import NoRun from './NoRun.vue'
import PanelTabs from './PanelTabs.vue'
import PastActions from './PastActions.vue'
import PlaybackPanel from './PlaybackPanel.vue'
import RuleList from './RuleList.vue'
import RunDetails from './RunDetails.vue'
import StageHeading from './StageHeading.vue'

const demonstration = useDemonstration()
const workbench = useWorkbench()
const navigation = useNavigation()
const selection = useSelection()
const scale = useStageScale()
const sideScale = useSideScale()
const side = useSideContent()
const rules = useRules()
const heading = useTemplateRef<InstanceType<typeof StageHeading>>('heading')
const view = useTemplateRef<InstanceType<typeof ClusterView>>('view')
const messageAt = shallowRef<Point | null>(null)
/** Details would cover a lab's events while the student chooses one. */
const details = computed(() =>
  side.value === 'code' ||
  messageAt.value !== null ||
  (side.value === 'message' && selection.messageIsInRow) ||
  selection.eventPicker !== null
    ? null
    : side.value,
)

/** Both the transcript and the rules are shown if the files leave them this height. */
const bothPx = 490
const { height: columnPx } = useElementSize(useTemplateRef<HTMLElement>('beside'))
const { height: disksPx } = useElementSize(useTemplateRef<HTMLElement>('disks'))
const hasTabs = computed(
  () => rules.all.length > 0 && columnPx.value - disksPx.value < bothPx * sideScale.value,
)
const tabs = computed(() => {
  const switched = rules.all.filter(({ kind, isSwitched }) => isSwitched && kind !== 'extension')
  const key = switched[0]?.kind === 'rule' ? 'transcript.switchedOff' : 'transcript.switchedOn'
  const rulesTab = {
    id: true,
    title: t(rules.all.some(({ kind }) => kind === 'rule') ? 'steer.rules' : 'steer.bugs'),
    alert: switched.length === 0 ? '' : t(key, { count: switched.length }),
  }
  return [{ id: false, title: t('transcript.title') }, rulesTab]
})

/** The note ends with the node's crash, because its messages will then never leave. */
const pauseNote = computed(() => {
  const at = workbench.pausedAt
  const isUp = workbench.nodes.some(({ node, up }) => up && node === at?.node)
  return at && isUp ? t('steer.pausedAt', { node: at.node, moment: momentName(at.moment) }) : ''
})
</script>

<template>
  <div
    class="cluster-tab"
    :class="{ guided: $slots.beside }"
    :style="{ '--scale': scale }"
    @pointerdown.self="view?.beginOutside($event)"
  >
    <div class="main flex-column">
      <div class="main fill flex-column" data-picture="stage.cluster">
        <NoRun v-if="navigation.runAccess === 'full' && !workbench.hasRun" class="heading" />
        <DemonstrationHeading
          v-else-if="demonstration.atPlayhead"
          class="heading"
          :view="demonstration.atPlayhead"
        />
        <StageHeading v-else ref="heading" class="heading" @pointerdown="view?.beginOutside($event)" />
        <ClusterView
          ref="view"
          v-model:open-at="messageAt"
          :focus="heading?.focus"
          :doubt="heading?.doubt"
          class="fill"
          :scale="scale"
          :note="pauseNote"
        >
          <template v-if="navigation.runAccess === 'full' && workbench.isPast" #hint
            ><PastActions explains
          /></template>
          <template v-else-if="demonstration.shown" #hint
            ><span class="fill truncate" :title="t('demonstration.hint')">{{
              t('demonstration.hint')
            }}</span></template
          >
          <template v-else-if="rules.untested" #hint
            ><TextbookMove><UntestedRule class="fill" /></TextbookMove
          ></template>
        </ClusterView>
      </div>
      <PlaybackPanel class="time" is-bar-above />
    </div>
    <div ref="beside" class="beside" :style="{ '--scale': sideScale }">
      <div ref="disks" class="part disks" data-picture="onDisk.title">
        <OnDisk is-brief />
      </div>
      <div v-if="details !== null" class="part lower opened">
        <RunDetails class="details" :content="details" />
      </div>
      <template v-else-if="!$slots.beside">
        <TranscriptList
          v-if="!hasTabs || !rules.isShown"
          class="part lower listed"
          data-picture="transcript.title"
        >
          <template v-if="hasTabs" #default><PanelTabs v-model="rules.isShown" :tabs="tabs" /></template>
        </TranscriptList>
        <RuleList
          v-if="hasTabs ? rules.isShown : rules.all.length > 0"
          class="part lower listed"
          :quoted="heading?.rule?.id"
        >
          <template v-if="hasTabs" #default><PanelTabs v-model="rules.isShown" :tabs="tabs" /></template>
        </RuleList>
      </template>
      <div v-if="$slots.beside" v-show="details === null" class="part lower added">
        <slot name="beside" />
      </div>
    </div>
  </div>
</template>

<style scoped>
.cluster-tab {
  --px: calc(1px * var(--scale));

  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) max(290px, var(--beside, 36.5%));
  column-gap: calc(12 * var(--px));
  padding: 0 16px;
}

.guided {
  --beside: 41%;
}

.main {
  min-height: 0;
}

/* Its height is fixed, so that the cluster stays in place. */
.heading {
  flex: none;
  height: calc(70 * var(--px));
  padding-top: calc(5 * var(--px));
  overflow: auto;
}

.heading.demonstration {
  height: calc(94 * var(--px));
}

.time {
  flex: none;
  max-height: min(55%, 100% - 266px);
  margin-bottom: 3px;
  border-radius: 8px;
  outline: 1px solid var(--line);
}

.beside {
  --px: calc(1px * var(--scale));

  display: flex;
  flex-direction: column;
  gap: 8px;
  min-height: 0;
  margin: 8px 0 2px;
  font-size: calc(13 * var(--px));
}

.part {
  position: relative;
  display: flex;
  flex-direction: column;
  min-height: 0;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: 8px;
  background: var(--panel);
}

.disks {
  flex: 0 1 auto;
}

.lower {
  flex: 1 0 30%;
}

.listed {
  flex-basis: calc(250 * var(--px));
}

.listed + .listed {
  flex-basis: calc(100 * var(--px));
}

.opened,
.added {
  flex-basis: 50%;
}

/* A chosen cell or an open file takes the place of the transcript and the rules. */
.disks:has(> .expanded) {
  flex-grow: 1;
}

.disks:has(> .expanded) ~ .listed {
  display: none;
}

.disks:has(> .expanded) + .added {
  flex: 0 0 25%;
}

.details {
  flex: 1;
  min-height: 0;
  font-size: var(--size-text);
}

/* Beside the code, or in a small window, the files lie below the topology. */
@container (width < 720px) {
  .cluster-tab {
    grid-template: max(100%, 300px) 600px / minmax(0, 1fr);
    overflow: auto;
  }

  .opened {
    position: absolute;
    inset: 8px 8px 8px auto;
    z-index: 5;
    width: min(320px, 90%);
  }
}
</style>
