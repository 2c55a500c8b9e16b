<script setup lang="ts">
import { computed } from 'vue'
import type { BoardRules, Position } from '../../../core/lab/board/board.ts'
import type { RingPicture } from '../../../core/model/display/ring-picture.ts'
import { ringClients } from '../../../core/report/lab/board-ring.ts'
import { t } from '../../kit/text/text.ts'
import { addressColour } from './address-colour.ts'
import BoardClient from './BoardClient.vue'
import BoardRing from './BoardRing.vue'

/** One side of a comparison: the ring, and below it what differs from the `other` side: the loads, or the clients' answers. */
const { rules, position, ring, other } = defineProps<{
  rules: BoardRules
  position: Position
  ring: RingPicture
  other: Position
}>()

const loads = computed(() =>
  ring.servers
    .toSorted((a, b) => a.node.localeCompare(b.node))
    .flatMap(({ node, up, isOwner, share }) => {
      const own = ring.keys.filter(({ owner }) => owner === node)
      const gained = own.filter(({ from }) => from !== null).length
      const given = ring.keys.filter(({ from }) => from === node).length
      if (!isOwner && given === 0) return []
      const change = t(
        `ring.load.${given === 0 ? (gained === 0 ? 'same' : 'in') : gained === 0 ? 'out' : 'both'}`,
        { given, gained },
      )
      const lines = [
        ...(share > 0 ? [t('ring.load.share', { percent: Math.round(100 * share) })] : []),
        ...(up ? (ring.changes.length > 0 ? [change] : []) : [t('topology.crashed')]),
      ]
      return { node, count: own.length, lines, isTouched: given + gained > 0 }
    }),
)
const latestIn = (side: Position): Position['clients'] =>
  ringClients(rules, side).map(({ client, operations }) => ({ client, operations: operations.slice(-1) }))
const clients = computed(() => {
  const others = latestIn(other).map((state) => JSON.stringify(state))
  return latestIn(position).filter((state) => !others.includes(JSON.stringify(state)))
})
const showsLoads = computed(
  () =>
    clients.value.length === 0 ||
    ring.keys.some(({ owner }, i) => owner !== null && (other.ring?.keys[i]?.owner ?? owner) !== owner),
)
</script>

<template>
  <BoardRing :ring="ring" />
  <div class="figures">
    <ul v-if="showsLoads" class="loads">
      <li
        v-for="{ node, count, lines, isTouched } in loads"
        :key="node"
        :class="{ touched: isTouched }"
        :style="{ '--own': addressColour(node) }"
      >
        <strong><span class="mono">{{ node }}</span> {{ t('topology.keys', { count }) }}</strong>
        <span v-for="line in lines" :key="line" class="soft small">{{ line }}</span>
      </li>
    </ul>
    <div v-if="clients.length > 0" class="clients">
      <BoardClient v-for="state in clients" :key="state.client" :state="state" />
    </div>
  </div>
</template>

<style scoped>
.figures {
  display: grid;
  align-content: start;
  gap: 4px;
}

.loads,
.clients {
  display: flex;
  flex-wrap: wrap;
  gap: 4px;
  font-size: 12px;
}

li {
  display: grid;
  flex: 1 1 72px;
  align-content: start;
  padding: 3px 6px;
  border: 1px solid var(--line);
  border-radius: 8px;
  line-height: 16px;
}

.touched {
  border-color: var(--line-strong);
  background: var(--panel);
}

.mono {
  color: var(--own);
}
</style>
