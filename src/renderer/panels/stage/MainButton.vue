<script setup lang="ts">
/** Starts the workbench's experiment, live if it can, and finishes the run in progress. */
import { computed } from 'vue'
import { t } from '../../kit/text.ts'
import { useRunControl } from '../../stores/actions/use-run-control.ts'
import { useSession } from '../../stores/run/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useSettings } from '../../stores/ui/settings.ts'

const workbench = useWorkbench()
const session = useSession()
const settings = useSettings()
const control = useRunControl()

const start = computed(() => {
  const hint = settings.isWebEdition ? t('bench.simulatedHint') : control.simulationOnlyReason.value
  return hint === null
    ? { label: t('bench.runLive'), hint: t('bench.liveHint') }
    : { label: t('bench.playSimulation'), hint }
})
const action = computed(() => {
  if (!workbench.isInProgress) return { ...start.value, isEnabled: !session.isChanging, run: control.runLive }
  const isEnabled = control.canFinish.value
  const busyKey = workbench.phase === 'starting' ? 'bench.whyStarting' : 'bench.whyStopping'
  return {
    label: t('bench.finish'),
    hint: t(isEnabled ? 'bench.finishHint' : busyKey),
    isEnabled,
    run: control.finish,
  }
})

/** The second click of a double click would finish the run that the first has started. */
function onClick({ detail }: MouseEvent): void {
  if (action.value.isEnabled && detail < 2) void action.value.run()
}
</script>

<template>
  <!-- It keeps the focus while it is unavailable. -->
  <button
    class="button primary main"
    type="button"
    data-testid="main-button"
    :aria-disabled="!action.isEnabled"
    :title="action.hint"
    @click="onClick"
  >
    <span>{{ action.label }}</span>
    <span class="room" aria-hidden="true" :data-label="start.label" />
  </button>
</template>

<style scoped>
/* As wide as its longest label, so that nothing beside it moves. */
.main {
  display: inline-grid;
  flex: none;
  place-items: center;
  padding-inline: 16px;
}

.main > span {
  grid-area: 1 / 1;
}

.main[aria-disabled='true'] {
  cursor: default;
  filter: grayscale(1);
}

.room::before {
  content: attr(data-label);
  visibility: hidden;
}

@media (width < 1100px) {
  .main {
    padding-inline: 8px;
  }
}
</style>
