<script setup lang="ts">
/** A measure against the values of a setting: its mean, and the interval around it. */
import { computed, useTemplateRef } from 'vue'
import type { Interval } from '../../../../core/measure/interval.ts'
import { rangeAxis, type PlotAxis } from '../../../../core/report/chart-axis.ts'
import { layoutPlot, type LineStyle } from '../../../../core/report/plot.ts'
import { MarkupView } from '../../../kit/drawing/markup-view.ts'
import { useElementSize } from '../../../kit/element-size.ts'
import ExportImageButton from '../../controls/ExportImageButton.vue'

const { title, setting, values, series } = defineProps<{
  title: string
  setting: string
  values: readonly number[]
  /** Each series has one interval per value; null where nothing was measured. */
  series: readonly { readonly style: LineStyle; readonly intervals: readonly (Interval | null)[] }[]
}>()
const frame = useTemplateRef<HTMLElement>('frame')
const { width } = useElementSize(frame, { width: 320, height: 0 })

const markup = computed(() => {
  const x: PlotAxis = { scale: 'linear', ticks: values.toSorted((a, b) => a - b), title: setting }
  const lines = series.flatMap(({ style, intervals }) => {
    const points = intervals
      .map((interval, i) => ({
        x: values[i]!,
        y: interval?.mean ?? null,
        ...(interval !== null && {
          low: interval.low ?? interval.mean,
          high: interval.high ?? interval.mean,
        }),
      }))
      .sort((a, b) => a.x - b.x)
    const means = points.map((point) => ({ x: point.x, y: point.y }))
    return [
      { points, style },
      { points: means, style: { colour: style.colour, dash: [], mark: 'dots', width: 7 } as const },
    ]
  })
  const ends = series.flatMap(({ intervals }) =>
    intervals.flatMap((one) => (one === null ? [] : [one.low ?? one.mean, one.high ?? one.mean])),
  )
  return layoutPlot({
    width: Math.floor(width.value),
    height: 192,
    description: title,
    x,
    y: rangeAxis([0, ...ends]),
    lines,
  }).markup
})
</script>

<template>
  <figure ref="frame" class="plot">
    <figcaption>
      {{ title }}
      <ExportImageButton :of="frame" :name="title" />
    </figcaption>
    <MarkupView :markup="markup" />
  </figure>
</template>

<style scoped>
.plot {
  min-width: 0;
  margin: 0;
}

figcaption {
  display: flex;
  align-items: center;
  justify-content: space-between;
  font-weight: 600;
}
</style>
