<script setup lang="ts">
import { computed } from 'vue'
import { hasStableLeader } from '../../../core/narrative/incidents.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'
import { periodText } from '../../kit/time-text.ts'
import { t } from '../../kit/text.ts'
import { leaderBars, rivalBars } from './leader-bars.ts'
import { useTimeView } from '../../stores/run/time-view.ts'
import type { TimelineRun } from '../../stores/run/timeline-run.ts'

/** The track of leaders and leaderless periods. A replaced leader that has not stepped down is drawn below. */
const { run } = defineProps<{ run: TimelineRun }>()
const view = useTimeView()

/** The protocol's own name for its leader, if it has one. */
const roleKey = computed(() => `tracks.role-${run.protocol?.roleNames?.leader}`)
const caption = computed(() => t(hasMessage(roleKey.value) ? roleKey.value : 'tracks.leader'))
const nobody = computed(() => t(hasMessage(roleKey.value) ? 'tracks.role-none' : 'tracks.nobody'))
const bars = computed(() =>
  leaderBars(run.measures?.leaders ?? [], run.measures?.stalls ?? [], run.feedEvents, run.elapsedUs),
)
/** A recorded run may have loaded only some of its events. */
const rivals = computed(() => {
  const knownUs = run.mode === 'replay' ? (run.feedEvents.at(-1)?.timeUs ?? 0) : run.elapsedUs
  return rivalBars(run.measures?.leaders ?? [], run.feedEvents, knownUs).filter(({ fromUs, toUs }) =>
    view.isShown(fromUs, toUs),
  )
})
/** The periods between two leaders, and after the last one. */
const gaps = computed(() =>
  bars.value.flatMap((bar, i) => {
    const next = bars.value[i + 1]?.fromUs ?? run.elapsedUs
    return next > bar.toUs ? [{ fromUs: bar.toUs, toUs: next }] : []
  }),
)
const titleOf = (
  leader: string,
  { fromUs, toUs }: { readonly fromUs: number; readonly toUs: number },
): string => `${leader} · ${periodText(fromUs, toUs)}`
</script>

<template>
  <div
    v-if="!run.protocol || hasStableLeader(run.protocol)"
    class="track-row"
    :class="{ stacked: rivals.length > 0 }"
  >
    <span class="caption">{{ caption }}</span>
    <div class="lane">
      <template v-for="bar in bars" :key="`${bar.node} ${bar.fromUs}`">
        <span
          v-if="view.isShown(bar.fromUs, bar.toUs)"
          class="bar mono"
          :style="view.boxOf(bar.fromUs, bar.toUs)"
          :title="titleOf(bar.node, bar)"
          ><span class="name">{{ bar.node }}</span></span
        >
      </template>
      <span
        v-for="bar in rivals"
        :key="`rival ${bar.node} ${bar.fromUs}`"
        class="bar rival"
        :style="view.boxOf(bar.fromUs, bar.toUs)"
        :title="titleOf(t('topology.rival', { nodes: bar.node, count: 1 }), bar)"
        ><span class="word">{{ t('topology.rival', { nodes: bar.node, count: 1 }) }}</span></span
      >
      <template v-for="gap in gaps" :key="gap.fromUs">
        <span
          v-if="view.isShown(gap.fromUs, gap.toUs)"
          class="bar nobody"
          :style="view.boxOf(gap.fromUs, gap.toUs)"
          :title="titleOf(nobody, gap)"
          ><span class="word">{{ nobody }}</span></span
        >
      </template>
    </div>
  </div>
</template>

<style scoped>
.track-row {
  margin-block: -4px -2px;
}

.bar {
  position: absolute;
  top: 6px;
  container-type: inline-size;
  height: 16px;
  overflow: hidden;
  padding: 0 6px;
  border-radius: 2px;
  background: var(--state-leader);
  color: var(--on-leader);
  font-size: var(--size-small);
  font-weight: 700;
  line-height: 16px;
}

.stacked {
  height: 46px;
}

.rival {
  top: 24px;
  background: var(--violation);
  white-space: nowrap;
}

.nobody {
  border: 1px dashed var(--state-blocked);
  background: transparent;
  color: var(--text);
  line-height: 14px;
  text-align: center;
}

/* A name that is only a few pixels wide is unreadable. */
@container (max-width: 16px) {
  .name {
    visibility: hidden;
  }
}

@container (max-width: 44px) {
  .word {
    visibility: hidden;
  }
}
</style>
