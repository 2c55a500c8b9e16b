<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue'
import { driverCapabilities } from '../../../core/experiment/experiment.ts'
import { growthProblem } from '../../../core/experiment/added-nodes.ts'
import AddNodeButton from './AddNodeButton.vue'
import CompareButton from './CompareButton.vue'
import { useElementSize } from '../../kit/element-size.ts'
import Hint from '../../kit/Hint.vue'
import Icon from '../../kit/Icon.vue'
import AppLink from '../controls/AppLink.vue'
import DebugMenu from '../debug/DebugMenu.vue'
import AddFaultButton from '../faults/AddFaultButton.vue'
import { clockText } from '../../kit/time-text.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { t } from '../../kit/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useReplay } from '../../stores/run/replay.ts'
import PauseWhen from './PauseWhen.vue'
import RerunButton from './RerunButton.vue'
import SendRequest from './SendRequest.vue'
import SpeedControl from './SpeedControl.vue'
import TrafficControl from './TrafficControl.vue'
import { useEventNavigation } from '../../stores/actions/use-event-navigation.ts'
import { usePlayhead } from '../../stores/actions/use-playhead.ts'
import { useRunControl } from '../../stores/actions/use-run-control.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useNotices } from '../../stores/ui/notices.ts'

/** The playback bar. A lab has no main button, so its run is also started and finished here. */
const { isSteering } = defineProps<{
  /** The row is above the cluster. On the workbench it then has the controls that steer it. */
  isSteering?: boolean
}>()
const workbench = useWorkbench()
const replay = useReplay()
const selection = useSelection()
const notices = useNotices()
const eventNavigation = useEventNavigation()
const control = useRunControl()
const seek = usePlayhead()
const navigation = useNavigation()

const isReplay = computed(() => workbench.record !== null)
const isLab = computed(() => navigation.runAccess === 'guided')
const isOnWorkbench = computed(() => navigation.runAccess === 'full')
const hasVirtualTime = computed(() => driverCapabilities[workbench.experiment.driver].hasVirtualTime)
/** Real processes cannot be slowed. */
const hasPace = computed(
  () => workbench.isInProgress && !driverCapabilities[workbench.experiment.driver].needsLaunch,
)
const canSteer = computed(() => isSteering && isOnWorkbench.value && hasPace.value && !workbench.isPast)
/** A simulation finds key moments in its trace. */
const hasMoments = computed(() => !hasVirtualTime.value || !workbench.isLightRecording)
/** In a lab or in the past of a run, the field appears when a client is selected. */
const canSend = computed(
  () =>
    (isSteering && isOnWorkbench.value && workbench.isAtNow) ||
    (selection.client !== null && workbench.hasRun),
)
const canGrow = computed(
  () => workbench.protocol !== null && growthProblem(workbench.experiment, workbench.protocol) === null,
)
const hasSpeed = computed(() =>
  isReplay.value ? workbench.isPlayingBack || workbench.nowUs < workbench.endUs : hasPace.value,
)
const isLookingBack = computed(() => workbench.isPast && workbench.nowUs < workbench.endUs)

const { width } = useElementSize(useTemplateRef<HTMLElement>('row'))
/** The speeds lie side by side where the other controls leave room for that. */
const listsSpeeds = computed(
  () => isSteering && !isReplay.value && (width.value === 0 || width.value >= (canSteer.value ? 1440 : 720)),
)

/** The action of the play and pause button. */
const mainAction = computed(() => {
  if (isReplay.value) return workbench.isPlayingBack ? 'pause' : 'play'
  if (control.isPaused.value) return 'resume'
  return workbench.isInProgress ? 'pause' : 'run'
})
/** The button keeps its width, so that the controls beside it stay in place. */
const isIconOnly = computed(
  () => mainAction.value === 'pause' || (isSteering && mainAction.value === 'resume'),
)
const canPress = computed(() => isReplay.value || control.canRun.value || control.canPause.value)
/** The button that has started a cluster is gone, so Pause takes the keyboard's focus. */
const mainButton = useTemplateRef<HTMLElement>('main')
watch(
  () => canSteer.value && canPress.value && mainButton.value,
  (button) => {
    if (
      button &&
      !document.activeElement?.matches(
        'button, input, select, textarea, a, [contenteditable], [role^="menu"]',
      )
    )
      button.focus()
  },
  { flush: 'post' },
)
const busyReason = computed(() =>
  t(workbench.phase === 'starting' ? 'bench.whyStarting' : 'bench.whyStopping'),
)
const canStep = computed(() => workbench.isPast || control.canStep.value)
const stepReason = computed(() => (control.canPause.value ? t('bench.whyRunning') : busyReason.value))
const isSaved = computed(() => workbench.phase === 'done' && workbench.runId !== null)
const panel = computed(() => {
  if (isReplay.value) return { id: 'notes', label: t('bench.notes') } as const
  // Cluster's own heading offers the next steps.
  return control.isPaused.value && !isSteering
    ? ({ id: 'steps', label: t('bench.nextSteps') } as const)
    : null
})
</script>

<template>
  <div
    ref="row"
    class="transport"
    :class="{ steering: isSteering }"
    role="toolbar"
    :aria-label="t('bench.controls')"
  >
    <button
      v-if="mainAction !== 'run' || isLab"
      ref="main"
      class="button"
      :class="{ primary: mainAction !== 'pause' && !isOnWorkbench, narrow: isIconOnly }"
      type="button"
      :disabled="!canPress"
      :aria-label="t(`bench.${mainAction}`)"
      :title="canPress ? t(mainAction === 'pause' ? 'bench.pauseHint' : `bench.${mainAction}`) : busyReason"
      @click="control.runOrPause()"
    >
      <Icon :name="mainAction === 'pause' ? 'pause' : 'run'" />
      <span v-if="!isIconOnly">{{ t(`bench.${mainAction}`) }}</span>
    </button>
    <Hint v-if="isReplay || hasPace" :text="t(workbench.isPast ? 'bench.nextHint' : 'bench.stepHint')">
      <button
        class="button"
        type="button"
        :disabled="!canStep"
        :title="canStep ? undefined : stepReason"
        @click="workbench.isPast ? eventNavigation.go(1) : control.step()"
      >
        <Icon name="step" /><span class="word">{{ t('bench.step') }}</span>
      </button>
    </Hint>
    <Hint v-if="isLab && workbench.isInProgress" :text="t('bench.finishHint')">
      <button
        class="button"
        type="button"
        :disabled="!control.canFinish.value"
        :title="control.canFinish.value ? undefined : busyReason"
        @click="control.finish()"
      >
        <Icon name="finish" />{{ t('bench.finish') }}
      </button>
    </Hint>
    <span class="clock mono" data-testid="clock">{{ clockText(workbench.nowUs) }}</span>
    <button
      v-if="isLookingBack"
      class="button end"
      type="button"
      :title="t('keys.end')"
      @click="seek(workbench.endUs)"
    >
      {{ t(isReplay ? 'bench.toEnd' : 'bench.toNow') }}
    </button>
    <SpeedControl v-if="hasSpeed" :key="workbench.runId ?? ''" :is-compact="!listsSpeeds" />
    <PauseWhen v-if="canSteer && hasMoments" />
    <TrafficControl v-if="canSteer" />
    <SendRequest v-if="canSend" :tells-response="!isSteering" />
    <slot />
    <template v-if="isOnWorkbench">
      <AppLink>{{ t('bench.getLive') }}</AppLink>
      <RerunButton v-if="isSaved && !isLookingBack" />
      <button v-if="replay.isPreview" class="button" type="button" @click="notices.attempt(replay.keep)">
        {{ t('bench.keep') }}
      </button>
      <button
        v-if="panel !== null"
        class="button"
        type="button"
        :aria-pressed="selection.isPanelShown(panel.id)"
        @click="selection.togglePanel(panel.id)"
      >
        {{ panel.label }}
      </button>
      <CompareButton v-if="isReplay" />
    </template>
    <DebugMenu v-if="isSaved || workbench.isPast" />
    <AddNodeButton v-if="canSteer && canGrow" />
    <AddFaultButton v-if="isSteering && isOnWorkbench && workbench.hasRun && workbench.phase !== 'failed'" />
  </div>
</template>

<style scoped>
.transport {
  position: relative;
  container-type: inline-size;
  display: flex;
  flex: none;
  align-items: center;
  flex-wrap: wrap;
  gap: 4px 8px;
  min-height: 40px;
  padding: 4px 16px;
  white-space: nowrap;
}

/* Above the cluster the row is one line of a fixed height, so that no control resizes the stage. */
@media (width >= 1024px) {
  .steering {
    flex-wrap: nowrap;
    height: 44px;
  }
}

/* A narrow row shows only the icons; screen readers still get the labels. */
@container (width < 800px) {
  .transport :deep(.word) {
    position: absolute;
    width: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
}

/* Beside a lab there is room for the controls only; the axis below also moves the playhead. */
@container (width < 680px) {
  .transport :deep(.strip) {
    display: none;
  }

  .transport > :deep(.button) {
    padding-inline: 6px;
  }
}

@container (width < 480px) {
  .transport :deep(.app),
  .end {
    display: none;
  }
}

.clock {
  font-size: var(--size-title);
}
</style>
