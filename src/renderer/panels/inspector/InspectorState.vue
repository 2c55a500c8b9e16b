<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import type { SnapshotNode } from '../../../contract/run.ts'
import type { NodeFrame } from '../../../contract/session.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'
import { drawnFace, faceMarkup } from '../../../core/report/result/face-markup.ts'
import { withUnmatched } from '../../../core/trace/unmatched.ts'
import { MarkupView } from '../../kit/drawing/markup-view.ts'
import { currentLanguage, localize, t } from '../../kit/text/text.ts'
import { useOnDisk } from '../../stores/run/cluster/on-disk.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { useTimelineView } from '../../stores/run/timeline-view.ts'
import { useUnmatched } from '../../stores/run/cluster/use-unmatched.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

/** The inspector's state tab. `unknown` says why a recorded node's state is unavailable. */
const { frame, unknown } = defineProps<{
  frame: (NodeFrame & Pick<SnapshotNode, 'state'>) | undefined
  unknown: string
}>()
const workbench = useWorkbench()
const isUnmatched = useUnmatched()
const StateTree = defineAsyncComponent(() => import('../../kit/StateTree.vue'))

const view = computed(() => frame?.view ?? null)
const store = computed(() => Object.entries(view.value?.store ?? {}))
const emptyReason = computed(() => {
  if (!workbench.hasRun || frame === undefined) return t('inspector.whenRunning')
  return frame.up ? '' : t('inspector.downAbout')
})

/**
 * Formats a value. A membership protocol's values are catalogue keys and are translated; other protocols' values are
 * user data.
 */
function formatValue(value: unknown): string {
  if (typeof value !== 'string') return JSON.stringify(value)
  return workbench.protocol?.family === 'detection' ? t(value) : value
}

/** The log, keys or transactions that the node has in memory, which may be ahead of its disk. */
const chips = computed(() => {
  const face = view.value === null ? undefined : withUnmatched(view.value, isUnmatched).face
  const rows = face?.rows.filter(({ kind }) => kind === 'chips') ?? []
  if (face === undefined || rows.length === 0) return null
  return faceMarkup({ ...drawnFace(frame!.node, face, true), rows }, 'large', currentLanguage.value)
})

const stage = useStageView()
const canOpenDisk = computed(
  () =>
    frame !== undefined &&
    workbench.protocol?.external === undefined &&
    (stage.view === 'cluster' || stage.view === 'timeline'),
)
function openDisk(): void {
  useOnDisk().openFile(frame!.node)
  if (stage.view === 'timeline') useTimelineView().pane = 'logs'
  useSelection().closeDrawers()
}

const leaderLabel = computed(() => {
  const ownKey = `${workbench.protocol?.id}.leaderLabel`
  return t(hasMessage(ownKey) ? ownKey : 'inspector.leader')
})
</script>

<template>
  <p v-if="emptyReason" class="empty">{{ emptyReason }}</p>
  <template v-if="view">
    <p v-if="view.trouble" class="trouble" role="status">{{ localize(view.trouble) }}</p>
    <dl class="facts">
      <div v-if="view.leader && !workbench.protocol?.leadsBriefly" class="fact">
        <dt>{{ leaderLabel }}</dt>
        <dd class="mono">{{ view.leader }}</dd>
      </div>
      <div v-for="fact in view.facts" :key="fact.label" class="fact">
        <dt>{{ t(fact.label) }}</dt>
        <dd class="mono">{{ fact.isKey ? t(fact.value) : fact.value }}</dd>
      </div>
    </dl>
    <p v-if="unknown" class="empty small" role="status">{{ unknown }}</p>
    <template v-if="frame?.state">
      <h2 class="section section-line">{{ t('inspector.inMemory') }}</h2>
      <StateTree class="chips" :state="frame.state.tree" :changes="frame.state.changes" />
    </template>
    <template v-if="chips">
      <h2 class="section section-line">{{ t('inspector.inMemory') }}</h2>
      <div class="chips"><MarkupView :markup="chips" /></div>
    </template>
    <template v-if="store.length > 0">
      <h2 class="section section-line">{{ t('inspector.store') }}</h2>
      <dl>
        <div v-for="[key, value] in store" :key="key" class="fact">
          <dt class="mono">{{ key }}</dt>
          <dd class="mono">{{ formatValue(value) }}</dd>
        </div>
      </dl>
    </template>
  </template>
  <p v-if="canOpenDisk" class="empty">
    <button class="button" type="button" @click="openDisk">{{ t('inspector.openDisk') }}</button>
  </p>
</template>

<style scoped>
.facts {
  padding-top: 6px;
}

.chips {
  padding: 0 4px 8px;
}

/* The inspector's own head names the node and its role. */
.chips :deep(:is(.face-id, .face-head)) {
  display: none;
}

.trouble {
  margin: 8px 12px;
  padding: 6px 10px;
  border-left: 3px solid var(--state-blocked);
  background: var(--raised);
}
</style>
