<script setup lang="ts">
/**
 * Draws the dashed arrows that show whom a request is waiting for, with a cross at each obstacle. They are clipped so
 * that they pass behind `words`, the boxes of the nodes' texts.
 */
import { computed } from 'vue'
import { distance, type Box, type Point } from '../../../../core/diagram/geometry.ts'
import { pathOf } from '../../../../core/diagram/region-shapes.ts'
import { crossRadiusPx, type WaitArrow } from './wait-arrows.ts'

const { arrows, words, bounds } = defineProps<{
  arrows: readonly WaitArrow[]
  words: readonly Box[]
  bounds: Box
}>()

const headPx = { length: 10, halfWidth: 5 }
/** More arrows than this are drawn thin. */
const boldArrowsMax = 8

/** The SVG paths of an arrow's line and of its triangular head. An arrow that is too short has no head. */
function shapeOf(points: readonly Point[]): { readonly line: string; readonly head: string } {
  const tip = points.at(-1)
  const shaft = points.filter((point) => distance(point, tip!) >= headPx.length)
  const base = shaft.at(-1)
  if (tip === undefined || base === undefined) return { line: pathOf(points), head: '' }
  const length = distance(base, tip)
  const direction = { x: (tip.x - base.x) / length, y: (tip.y - base.y) / length }
  const corners = [-headPx.halfWidth, headPx.halfWidth].map((across) => ({
    x: tip.x - headPx.length * direction.x - across * direction.y,
    y: tip.y - headPx.length * direction.y + across * direction.x,
  }))
  return { line: pathOf(shaft), head: `${pathOf([tip, ...corners])}Z` }
}

const shapes = computed(() =>
  arrows.map(({ legs, points, isBeyond }) => ({
    ...shapeOf(points),
    isBeyond,
    name: `${legs[0]!.from} ${legs.map(({ to }) => to).join(',')}`,
  })),
)
const crosses = computed(() => arrows.flatMap(({ cross }) => cross ?? []))
/** With the even-odd rule, these rectangles are the whole stage with a hole for each text. */
const outsideWords = computed(() =>
  [bounds, ...words].map(({ left, top, width, height }) => `M${left} ${top}h${width}v${height}h${-width}Z`),
)
</script>

<template>
  <g :class="{ many: arrows.length > boldArrowsMax }" aria-hidden="true" data-testid="wait-arrows">
    <clipPath id="outside-words"><path :d="outsideWords.join('')" clip-rule="evenodd" /></clipPath>
    <g
      v-for="({ line, head, isBeyond, name }, i) in shapes"
      :key="i"
      :class="{ beyond: isBeyond }"
      :data-waits="isBeyond ? undefined : name"
      clip-path="url(#outside-words)"
    >
      <path class="shaft" :d="line" />
      <path class="head" :d="head" />
    </g>
    <g v-for="({ x, y }, i) in crosses" :key="i" class="cross" :transform="`translate(${x} ${y})`">
      <circle :r="crossRadiusPx" />
      <path d="M-3.5-3.5l7 7M3.5-3.5l-7 7" />
    </g>
  </g>
</template>

<style scoped>
.shaft {
  fill: none;
  stroke: var(--wait);
  stroke-width: 2.5;
  stroke-dasharray: 7 4;
}

.head {
  fill: var(--wait);
}

:is(.beyond, .many) .shaft {
  stroke-width: 1.5;
  stroke-dasharray: 5 5;
}

.beyond {
  opacity: 0.6;
}

.cross circle {
  fill: var(--fault);
  stroke: var(--ground);
  stroke-width: 1.5;
}

.cross path {
  stroke: var(--ground);
  stroke-width: 2;
  stroke-linecap: round;
}
</style>
