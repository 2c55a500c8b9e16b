<script setup lang="ts">
/** The cluster at the playhead: the heading and the topology, and beside them the nodes' files or the open details. */
import { computed } from 'vue'
import { lazyComponent } from '../../kit/lazy-component.ts'
import { useStageScale } from '../../kit/stage-scale.ts'
import { t } from '../../kit/text.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useSideContent } from '../../stores/run/use-side-panel.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNavigation } from '../../stores/ui/navigation.ts'
import { momentName } from '../experiment/explanations.ts'
import ClusterView from '../topology/ClusterView.vue'
import NoRun from './NoRun.vue'
import RunDetails from './RunDetails.vue'
import StageHeading from './StageHeading.vue'

const OnDisk = lazyComponent(() => import('../on-disk/OnDisk.vue'))
const workbench = useWorkbench()
const navigation = useNavigation()
const selection = useSelection()
const scale = useStageScale()
const side = useSideContent()

/** The note ends with the node's crash, because its messages will then never leave. */
const pauseNote = computed(() => {
  const at = workbench.isPast ? null : workbench.report?.pausedAt
  const isUp = workbench.nodes.some(({ node, up }) => up && node === at?.node)
  return at && isUp ? t('steer.pausedAt', { node: at.node, moment: momentName(at.moment) }) : ''
})
</script>

<template>
  <div class="cluster-tab" :style="{ '--scale': scale }">
    <div class="main">
      <NoRun v-if="navigation.runAccess === 'full' && !workbench.hasRun" class="heading" />
      <StageHeading v-else class="heading" />
      <ClusterView class="fill" :scale="scale" :note="pauseNote">
        <button
          v-if="navigation.runAccess === 'full' && workbench.phase === 'paused'"
          class="button quiet steps"
          type="button"
          :aria-pressed="selection.isPanelShown('steps')"
          @click="selection.togglePanel('steps')"
        >
          {{ t('bench.nextSteps') }}
        </button>
      </ClusterView>
    </div>
    <div class="beside">
      <RunDetails v-if="side !== null && side !== 'code'" class="details" :content="side" />
      <OnDisk v-else />
    </div>
  </div>
</template>

<style scoped>
.cluster-tab {
  --px: calc(1px * var(--scale));

  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) max(290px, 36.5%);
  column-gap: calc(12 * var(--px));
  padding: 0 16px;
}

.main {
  display: flex;
  flex-direction: column;
  min-height: 0;
}

/* Its height is fixed, so that the cluster stays in place. */
.heading {
  flex: none;
  height: calc(72 * var(--px));
  padding-top: calc(7 * var(--px));
  overflow: auto;
}

.steps {
  min-height: 24px;
  padding: 0 6px;
  color: var(--accent);
}

.beside {
  position: relative;
  display: flex;
  flex-direction: column;
  min-height: 0;
  margin: 10px 0;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: 8px;
  background: var(--panel);
  font-size: calc(13 * var(--px));
}

.details {
  flex: 1;
  min-height: 0;
  font-size: var(--size-text);
}

/* Beside the code, or in a small window, the files lie below the topology. */
@container (width < 720px) {
  .cluster-tab {
    grid-template: max(100%, 300px) 360px / minmax(0, 1fr);
    overflow: auto;
  }

  .beside:has(> .details) {
    position: absolute;
    inset: 0 8px 0 auto;
    z-index: 5;
    width: min(320px, 90%);
  }
}
</style>
