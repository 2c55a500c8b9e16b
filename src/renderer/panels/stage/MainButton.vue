<script setup lang="ts">
/** Starts the workbench's experiment, continues a saved sandbox, or finishes the run in progress. */
import { computed } from 'vue'
import { wasSandbox } from '../../../core/workload/workload.ts'
import MenuButton from '../../kit/MenuButton.vue'
import { lazyComponent } from '../../kit/lazy-component.ts'
import { useRowStarts } from '../../stores/actions/use-row-starts.ts'
import { t } from '../../kit/text/text.ts'
import { useRunControl } from '../../stores/actions/use-run-control.ts'
import { useStartActions } from '../../stores/actions/use-start-actions.ts'
import { useQuery } from '../../stores/host/use-query.ts'
import { useSession } from '../../stores/run/session/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useSettings } from '../../stores/ui/settings.ts'

const workbench = useWorkbench()
const session = useSession()
const control = useRunControl()
const { anew, onward } = useStartActions()
const settings = useSettings()

// The host replays the run and stores checkpoints, so Continue then has little left to do. A browser stores none.
useQuery(
  'runs.prepare',
  () => {
    const { runId, experiment } = workbench
    const isWorthIt = wasSandbox(experiment) && !settings.isWebEdition
    return onward.value !== null && isWorthIt ? [runId!, 'continuation'] : null
  },
  { isLong: true },
)

const rowStarts = useRowStarts()
const RowStartItems = lazyComponent(() => import('./RowStartItems.vue'))

const action = computed(() => {
  if (!workbench.isInProgress)
    return { ...(onward.value ?? anew.value), isEnabled: !session.isChanging && !session.isContinuing }
  const isEnabled = control.canFinish.value
  const busyKey = workbench.phase === 'starting' ? 'bench.whyStarting' : 'bench.whyStopping'
  return {
    label: t('bench.finish'),
    description: t(isEnabled ? 'bench.finishHint' : busyKey),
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
  <MenuButton
    v-if="!workbench.isInProgress && rowStarts.rows.value.length > 0"
    class="primary narrow"
    :text="rowStarts.label.value"
    has-arrow
    data-testid="main-button"
  >
    <RowStartItems />
  </MenuButton>
  <!-- It keeps the focus while it is unavailable. -->
  <button
    v-else
    class="button primary main"
    type="button"
    data-testid="main-button"
    :aria-disabled="!action.isEnabled"
    :title="action.description"
    @click="onClick"
  >
    <span>{{ action.label }}</span>
    <span
      v-for="label in [anew.label, t('bench.continue')]"
      :key="label"
      class="room"
      aria-hidden="true"
      :data-label="label"
    />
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
