<script setup lang="ts">
import { useElementSize } from '@vueuse/core'
import { computed, useTemplateRef } from 'vue'
import type { Interval } from '../../core/measure/interval.ts'
import PictureButton from '../kit/PictureButton.vue'
import { plotLines } from './plot-scale.ts'
import { seriesLook } from './series-look.ts'

/** A measure against the values of a setting: its mean, and the interval around it. */
const { title, setting, labels, series, isNumeric } = defineProps<{
  title: string
  isNumeric: boolean
  setting: string
  labels: readonly string[]
  /** Each has an interval a label; null: nothing was measured there. */
  series: readonly (readonly (Interval | null)[])[]
}>()
const frame = useTemplateRef<HTMLElement>('frame')
const { width } = useElementSize(frame)
const height = 192
const [left, right, top] = [56, 16, 12]
const letterWidth = 7
const step = computed(() => Math.max(0, width.value - left - right) / labels.length)
/** Names that have no room beside each other stand aslant. */
const isTight = computed(() => labels.some((label) => label.length * letterWidth > step.value))
const bottom = computed(() => (isTight.value ? 64 : 42))

const lines = computed(() =>
  plotLines(
    series.flat().flatMap((one) => (one === null ? [] : [one.low ?? one.mean, one.high ?? one.mean])),
  ),
)
const drawn = computed(() =>
  series.map((intervals, place) => {
    // Side by side, so that no interval hides another one.
    const aside = (place - (series.length - 1) / 2) * Math.min(10, step.value / (series.length + 1))
    const points = intervals.flatMap((interval, i) => {
      if (interval === null) return []
      const { mean, low, high } = interval
      return [{ x: xOf(i) + aside, y: yOf(mean), low: yOf(low ?? mean), high: yOf(high ?? mean) }]
    })
    return { ...seriesLook(place), points }
  }),
)

function xOf(place: number): number {
  return left + step.value * (place + 0.5)
}

function yOf(value: number): number {
  const [min, max] = [lines.value[0]!, lines.value.at(-1)!]
  return top + ((max - value) / (max - min)) * (height - top - bottom.value)
}
</script>

<template>
  <figure ref="frame" class="plot">
    <figcaption>
      {{ title }}
      <PictureButton :of="frame" :name="title" />
    </figcaption>
    <svg :width="width" :height="height" role="img" :aria-label="title">
      <g v-for="value in lines" :key="value">
        <line class="line" :x1="left" :x2="width - right" :y1="yOf(value)" :y2="yOf(value)" />
        <text class="word" :x="left - 8" :y="yOf(value) + 4" text-anchor="end">{{ value }}</text>
      </g>
      <g v-for="({ color, mark, points }, place) in drawn" :key="place" :style="{ color }">
        <polyline v-if="isNumeric" class="way" :points="points.map(({ x, y }) => `${x},${y}`).join(' ')" />
        <g v-for="({ x, y, low, high }, i) in points" :key="i">
          <path class="range" :d="`M${x} ${low}V${high}M${x - 4} ${low}h8M${x - 4} ${high}h8`" />
          <path class="mean" :d="mark" :transform="`translate(${x} ${y})`" />
        </g>
      </g>
      <text
        v-for="(label, place) in labels"
        :key="label"
        class="word"
        :transform="`translate(${xOf(place)} ${height - bottom + 18})${isTight ? ' rotate(-30)' : ''}`"
        :text-anchor="isTight ? 'end' : 'middle'"
      >
        {{ label }}
      </text>
      <text v-if="!isTight" class="word" :x="(left + width - right) / 2" :y="height - 6" text-anchor="middle">
        {{ setting }}
      </text>
    </svg>
  </figure>
</template>

<style scoped>
.plot {
  margin: 0;
}

figcaption {
  display: flex;
  align-items: center;
  justify-content: space-between;
  font-weight: 600;
}

.line {
  stroke: var(--line);
}

.word {
  fill: var(--text-soft);
  font-size: var(--size-small);
}

.way {
  fill: none;
  stroke: currentcolor;
  stroke-opacity: 0.4;
}

.range {
  fill: none;
  stroke: currentcolor;
  stroke-width: 1.5;
}

.mean {
  fill: currentcolor;
}
</style>
