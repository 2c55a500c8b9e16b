<script setup lang="ts">
import { computed } from 'vue'
import type { Formation } from '../../../core/model/formation.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { Purpose } from '../../../core/model/purpose.ts'
import type { NodeFrame } from '../../../contract/session.ts'
import type { HeldValues } from './held-values.ts'
import { messageLooks } from '../topology/message-look.ts'
import { between, miniLayout, valueHeight } from './mini-places.ts'
import type { BadgeContext } from '../topology/node-badges.ts'
import { isFar } from '../topology/node-layout.ts'
import { lookToken, nodeLook } from '../topology/node-look.ts'
import { useNodeStatus } from '../topology/use-node-status.ts'
import MiniBadges from './MiniBadges.vue'
import MiniLabels from './MiniLabels.vue'

/** A cluster at one moment, small: who leads, who is down, who cannot hear whom, and what is on its way. */
const {
  nodes,
  sent = [],
  values = null,
  cut = () => false,
  formation = {},
  context = { atUs: 0, faults: [], events: [] },
  hasWords = false,
  width = 220,
  height = 168,
} = defineProps<{
  nodes: readonly NodeFrame[]
  sent?: readonly SentMark[]
  values?: HeldValues | null
  cut?: (from: NodeId, to: NodeId) => boolean
  formation?: Formation
  /** The faults and events that badges are derived from. */
  context?: BadgeContext
  /** Role and epoch stand beside each node. */
  hasWords?: boolean
  /** In pixels at which its words have their size; it grows with its place. */
  width?: number
  height?: number
}>()

export interface SentMark {
  readonly from: NodeId
  readonly to: NodeId
  readonly purpose: Purpose
  readonly isAnswer: boolean
}

const statusOf = useNodeStatus()

const layout = computed(() =>
  miniLayout(
    nodes.map(({ node }) => node),
    width,
    height,
    { hasValues: values !== null, hasWords, formation },
  ),
)
const drawn = computed(() =>
  nodes.map((frame, i) => {
    const look = nodeLook(frame)
    const place = layout.value.places[i]!
    return { id: frame.node, look, colour: `var(--${lookToken(look)})`, place, ...statusOf(frame, context) }
  }),
)
const links = computed(() =>
  drawn.value.flatMap((a, i) =>
    drawn.value
      .slice(i + 1)
      .filter((b) => !isFar(formation, a.id, b.id) || cut(a.id, b.id) || cut(b.id, a.id))
      .map((b) => ({ a: a.place, b: b.place, isCut: cut(a.id, b.id) || cut(b.id, a.id) })),
  ),
)
const arrows = computed(() =>
  sent.flatMap(({ from, to, purpose, isAnswer }) => {
    const [a, b] = [from, to].map((id) => drawn.value.find((one) => one.id === id)?.place)
    if (a === undefined || b === undefined) return []
    const long = Math.hypot(b.x - a.x, b.y - a.y)
    const radius = layout.value.radius * layout.value.scale
    const { outline, colour } = messageLooks[purpose]
    const [start, stop] = [between(a, b, (radius + 3) / long), between(a, b, 1 - (radius + 11) / long)]
    return [{ start, stop, outline, colour: `var(--${colour})`, isAnswer }]
  }),
)
function boxesOf(node: NodeId): readonly { text: string; x: number; kind?: 'memory' }[] {
  const held = values?.get(node)
  if (held?.disk === undefined) return held === undefined ? [] : [{ text: held.memory, x: 0 }]
  return [
    { text: held.memory, x: -15, kind: 'memory' },
    { text: held.disk, x: 15 },
  ]
}
/** Above the node, except in the centre of a star, where the first leaf is. */
const outerNameY = (id: NodeId): number =>
  id === formation.middle && values === null && !hasWords
    ? layout.value.radius + 12
    : -layout.value.radius - 6
const label = computed(() =>
  drawn.value
    .map(({ id, role, badges }) => [id, role, ...badges.map((one) => `(${one.label})`)].join(' ').trim())
    .join(', '),
)
</script>

<template>
  <svg class="mini" :viewBox="`0 0 ${width} ${height}`" role="img" :aria-label="label">
    <line
      v-for="({ a, b, isCut }, i) in links"
      :key="`l${i}`"
      class="link"
      :class="{ cut: isCut }"
      :x1="a.x"
      :y1="a.y"
      :x2="b.x"
      :y2="b.y"
    />
    <g v-for="({ start, stop, outline, colour, isAnswer }, i) in arrows" :key="`m${i}`" :stroke="colour">
      <line :x1="start.x" :y1="start.y" :x2="stop.x" :y2="stop.y" stroke-width="1.5" />
      <path
        :d="outline"
        :fill="isAnswer ? 'var(--panel)' : colour"
        stroke-width="1.5"
        :transform="`translate(${stop.x} ${stop.y}) scale(0.9)`"
      />
    </g>
    <g
      v-for="{ id, look, colour, place, badges } in drawn"
      :key="id"
      :transform="`translate(${place.x} ${place.y}) scale(${layout.scale})`"
    >
      <circle class="node" :class="look" :r="layout.radius" :stroke="colour" />
      <path v-if="look === 'down'" class="sign" d="M-6-6L6 6M6-6L-6 6" :stroke="colour" />
      <path v-else-if="look === 'paused'" class="sign" d="M-4-6V6M4-6V6" :stroke="colour" />
      <path v-if="look === 'blocked'" class="sign" d="M6-14H16" :stroke="colour" />
      <text
        class="name"
        :class="[look, { small: layout.radius < 16 }]"
        :y="look === 'down' || look === 'paused' ? outerNameY(id) : 4"
      >
        {{ id }}
      </text>
      <MiniBadges :badges="badges" :radius="layout.radius" />
      <g
        v-for="{ text, x, kind } in boxesOf(id)"
        :key="x"
        :transform="`translate(${x} ${layout.radius + 3})`"
      >
        <rect class="held" :class="kind" x="-14" width="28" :height="valueHeight - 2" rx="2" />
        <text class="value" y="12">{{ text }}</text>
      </g>
    </g>
    <MiniLabels
      v-if="hasWords"
      v-bind="{ nodes, layout, width, height }"
      :roles="drawn.map(({ role }) => role)"
    />
  </svg>
</template>

<style scoped>
.mini {
  display: block;
  width: 100%;
  border: 1px solid var(--line);
  border-radius: 6px;
  background: var(--panel);
}

.link {
  stroke: var(--link);
  opacity: 0.6;
}

.link.cut {
  stroke: var(--fault);
  stroke-dasharray: 2 5;
}

.node {
  fill: var(--node-ground);
  stroke-width: 1.5;
}

.node.leader {
  fill: var(--state-leader);
}

.node.candidate {
  stroke-width: 3;
  stroke-dasharray: 5 3;
}

.node.learner {
  stroke-dasharray: 1 4;
  stroke-linecap: round;
}

.node.down,
.node.paused {
  fill: var(--ground);
}

.sign {
  fill: none;
  stroke-width: 2.5;
  stroke-linecap: round;
}

.name {
  fill: var(--text);
  font-family: var(--mono-family);
  font-size: 12px;
  font-weight: 700;
  text-anchor: middle;
}

.held {
  fill: var(--panel);
  stroke: var(--text-soft);
}

.held.memory {
  stroke-dasharray: 3 2;
}

.value {
  fill: var(--text);
  font-family: var(--mono-family);
  font-size: 11px;
  font-weight: 600;
  text-anchor: middle;
}

.name.small {
  font-size: 10px;
}

.name.leader {
  fill: var(--on-leader);
}

.name.down,
.name.paused {
  fill: var(--text-soft);
  font-weight: 400;
}
</style>
