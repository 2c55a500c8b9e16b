<script setup lang="ts">
/** The consistent-hashing ring in the middle of the cluster. */
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Point } from './node-layout.ts'
import { arcPath, ringArcs, type Stand } from './ring-arcs.ts'
import { ringRoom } from './ring-room.ts'

const { stands, places, radius, selected } = defineProps<{
  stands: readonly Stand[]
  places: ReadonlyMap<string, Point>
  /** The radius of a node's circle. */
  radius: number
  selected: string | null
}>()
const { t } = useI18n()

/** A smaller ring would be unreadable. */
const reachMin = 22

const room = computed(() => ringRoom([...places.values()], radius))
const reach = computed(() => room.value.reach)
const arcs = computed(() => ringArcs(stands))
const isShown = computed(() => arcs.value.length > 0 && places.size > 1 && reach.value >= reachMin)
const hasChosen = computed(() => stands.some(({ node }) => node === selected))
const label = computed(() => {
  const parts = stands.map(
    ({ node, share }) => `${node} ${t('topology.share', { percent: Math.round(100 * share) })}`,
  )
  return `${t('topology.ring')}: ${parts.join(', ')}`
})
</script>

<template>
  <svg v-if="isShown" class="hash-ring" role="img" :aria-label="label">
    <g :transform="`translate(${room.x} ${room.y})`">
      <path
        v-for="arc in arcs"
        :key="arc.to"
        class="arc"
        :class="{ faint: hasChosen && arc.stand.node !== selected, down: !arc.stand.up }"
        :data-owner="arc.stand.node"
        :d="arcPath(arc, reach)"
        :stroke="`var(--owner-${arc.stand.colour})`"
      />
      <text v-if="reach > 40" class="word" text-anchor="middle" dominant-baseline="central">
        {{ t('topology.ring') }}
      </text>
    </g>
  </svg>
</template>

<style scoped>
.hash-ring {
  position: absolute;
  inset: 0;
  z-index: 1;
  width: 100%;
  height: 100%;
  pointer-events: none;
}

.arc {
  fill: none;
  stroke-width: 9;
}

.arc.faint {
  opacity: 0.25;
}

.arc.down {
  stroke-width: 3;
}

.word {
  fill: var(--text-soft);
  stroke: var(--ground);
  stroke-width: 5px;
  stroke-linejoin: round;
  paint-order: stroke;
  font-size: var(--size-small);
}
</style>
