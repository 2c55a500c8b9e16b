<script setup lang="ts">
import { computed } from 'vue'
import type { NodeId } from '../../core/model/identity.ts'
import type { Purpose } from '../../core/model/purpose.ts'
import type { NodeFrame } from '../../contract/session.ts'
import type { HeldValues } from './held-values.ts'
import { messageLooks } from './message-look.ts'
import { between, miniLayout, valueHeight } from './mini-places.ts'
import { lookToken, nodeLook } from './node-look.ts'
import { useNodeWords } from './use-node-words.ts'

/** A cluster at one moment, small: who leads, who is down, who cannot hear whom, and what is on its way. */
const {
  nodes,
  sent = [],
  values = null,
  cut = () => false,
  hasWords = false,
  width = 220,
  height = 168,
} = defineProps<{
  nodes: readonly NodeFrame[]
  sent?: readonly SentMark[]
  values?: HeldValues | null
  cut?: (from: NodeId, to: NodeId) => boolean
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

const { role: roleOf, epoch: epochOf } = useNodeWords()

const layout = computed(() =>
  miniLayout(nodes.length, width, height, { hasValues: values !== null, hasWords }),
)
const drawn = computed(() =>
  nodes.map((frame, i) => {
    const look = nodeLook(frame)
    return { id: frame.node, look, colour: `var(--${lookToken(look)})`, place: layout.value.places[i]! }
  }),
)
const links = computed(() =>
  drawn.value.flatMap((a, i) =>
    drawn.value
      .slice(i + 1)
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
/** For those who do not see it. */
const label = computed(() => nodes.map((frame) => `${frame.node} ${roleOf(frame)}`.trim()).join(', '))
/** Outside of the ring: above its first node, beside all others. */
const words = computed(() => {
  if (!hasWords) return []
  return nodes.map((frame, i) => {
    const { x, y } = layout.value.places[i]!
    const away = layout.value.radius + 8
    const side = i === 0 ? 0 : x < width / 2 - 1 ? -1 : 1
    const colour = `var(--${lookToken(nodeLook(frame))})`
    const anchor = (['end', 'middle', 'start'] as const)[side + 1]
    const above = nodeLook(frame) === 'down' || nodeLook(frame) === 'paused' ? 20 : 0
    const place = side === 0 ? { x, y: y - away - 14 - above } : { x: x + side * away, y: y - 1 }
    return { id: frame.node, role: roleOf(frame), epoch: epochOf(frame), anchor, colour, ...place }
  })
})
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
      v-for="{ id, look, colour, place } in drawn"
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
        :y="look === 'down' || look === 'paused' ? -layout.radius - 6 : 4"
      >
        {{ id }}
      </text>
      <g
        v-for="{ text, x, kind } in boxesOf(id)"
        :key="x"
        :transform="`translate(${x} ${layout.radius + 3})`"
      >
        <rect class="held" :class="kind" x="-14" width="28" :height="valueHeight - 2" rx="2" />
        <text class="value" y="12">{{ text }}</text>
      </g>
    </g>
    <text v-for="{ id, role, epoch, anchor, colour, x, y } in words" :key="id" :text-anchor="anchor">
      <tspan class="role" :x="x" :y="y" :fill="colour">{{ role }}</tspan>
      <tspan class="epoch" :x="x" :y="y + 13">{{ epoch }}</tspan>
    </text>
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

.role {
  font-size: 12px;
  font-weight: 600;
}

.epoch {
  fill: var(--text-soft);
  font-size: 11px;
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
