<script setup lang="ts">
/** The bubbles, each with a tail towards its sender. */
import { computed } from 'vue'
import { bubbleStyle, tailBase } from '../../../../core/diagram/bubbles.ts'
import { distance, interpolate } from '../../../../core/diagram/geometry.ts'
import type { ShownBubble } from './use-bubbles.ts'

/** `reach` is the distance from a sender's centre at which a tail ends. */
const { bubbles, reach } = defineProps<{ bubbles: readonly ShownBubble[]; reach: number }>()
defineEmits<{ open: [bubble: ShownBubble] }>()
const { fontPx, addressPx, linePx, paddingPx, gapPx, tailPx } = bubbleStyle

function tailOf(bubble: ShownBubble): string {
  const base = tailBase(bubble, bubble.sender)
  const length = distance(base, bubble.sender)
  const tip = interpolate(base, bubble.sender, 1 - (reach - 3) / length)
  const [x, y] = [
    ((bubble.sender.y - base.y) / length) * tailPx,
    ((base.x - bubble.sender.x) / length) * tailPx,
  ]
  return `M${base.x + x} ${base.y + y}L${tip.x} ${tip.y}L${base.x - x} ${base.y - y}Z`
}
const shapes = computed(() => bubbles.map((bubble) => ({ ...bubble, tail: tailOf(bubble) })))
</script>

<template>
  <!-- All tails lie below all boxes, so that none crosses a text. -->
  <g
    v-for="{ node, left, top, width, height, tail, colour } in shapes"
    :key="node"
    :style="{ '--tone': `var(--${colour})` }"
  >
    <rect class="outline" :x="left" :y="top" v-bind="{ width, height }" rx="6" />
    <path class="outline" :d="tail" />
    <path class="inside" :d="tail" />
  </g>
  <g
    v-for="({ node, left, top, width, height, name, address, addressLines, lines, colour }, at) in shapes"
    :key="node"
    class="bubble"
    :data-bubble="node"
    :font-size="fontPx"
    role="button"
    tabindex="0"
    :style="{ '--tone': `var(--${colour})` }"
    @keydown.enter.prevent="$emit('open', bubbles[at]!)"
  >
    <rect class="inside" :x="left" :y="top" v-bind="{ width, height }" rx="6" />
    <text :x="left + paddingPx" :y="top + linePx">
      <tspan class="name">{{ name }}</tspan>
      <tspan class="address" :dx="gapPx" :font-size="addressPx">{{ address }}</tspan>
    </text>
    <text
      v-for="(line, i) in lines"
      :key="i"
      :class="{ address: i < addressLines }"
      :x="left + paddingPx"
      :y="top + (i + 2) * linePx"
      >{{ line }}</text
    >
  </g>
</template>

<style scoped>
.bubble {
  cursor: pointer;
  pointer-events: auto;
}

.outline {
  fill: none;
  stroke: var(--tone);
  stroke-width: 2;
  stroke-linejoin: round;
}

.inside {
  fill: var(--raised);
}

text {
  fill: var(--text);
  font-variant-numeric: normal;
}

.name {
  fill: var(--tone);
  font-weight: 600;
}

.address {
  fill: var(--text-soft);
}
</style>
