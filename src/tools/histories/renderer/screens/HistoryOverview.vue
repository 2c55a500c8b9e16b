<script setup lang="ts">
import { ref, watch } from 'vue'
import { useResize } from '../../../../renderer/kit/element-size.ts'
import AxisOverview from '../../../../renderer/kit/drawing/AxisOverview.vue'
import { drawOn, type DrawingContext } from '../../../../renderer/kit/drawing/drawing.ts'
import { t } from '../../../../renderer/kit/text/text.ts'
import { colourOf } from '../../../../renderer/kit/drawing/theme-colours.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { useHistoryView } from '../panels/history-view.ts'
import { useSettings } from '../../../../renderer/stores/ui/settings.ts'

/** An overview strip of the whole history: the density of operations and the position of the counterexample. */
const analysis = useAnalysis()
const view = useHistoryView()
const settings = useSettings()
const canvas = ref<HTMLCanvasElement | null>(null)
const strip = ref<HTMLElement | null>(null)
const width = ref(0)
const heightPx = 24

function draw(context: DrawingContext): void {
  const colour = colourOf
  const pxPerUnit = width.value / (view.whole.to - view.whole.from)
  const column = (time: number): number => Math.floor((time - view.whole.from) * pxPerUnit)
  const counts = new Uint32Array(width.value + 1)
  for (const { call } of analysis.operations) counts[column(call)]! += 1
  const maxCount = counts.reduce((a, b) => Math.max(a, b), 1)
  context.fillStyle = colour('text-faint')
  counts.forEach((count, x) => {
    const barHeight = count === 0 ? 0 : Math.max(1, Math.sqrt(count / maxCount) * (heightPx - 10))
    context.fillRect(x, heightPx - 2 - barHeight, 1, barHeight)
  })
  context.fillStyle = colour('fault-band')
  for (const band of analysis.opened?.bands ?? []) {
    const from = column(band.from)
    context.fillRect(from, 0, Math.max(1, column(band.to ?? view.lanes.to) - from), heightPx)
  }
  context.fillStyle = colour(view.verdict?.answer === 'illegal' ? 'violation' : 'text')
  for (const index of view.marks.counterexample)
    context.fillRect(column(analysis.operations[index]!.call) - 1, 1, 2, heightPx - 2)
}

watch(
  () => [analysis.operations, view.marks, view.lanes.from, view.lanes.to, width.value, settings.theme],
  () => drawOn(canvas.value, width.value, heightPx, draw),
  { flush: 'post' },
)
useResize(strip, (entry) => (width.value = Math.floor(entry.contentRect.width)))
</script>

<template>
  <div class="overview" role="img" :aria-label="t('analysis.overview')">
    <AxisOverview :axis="view">
      <div ref="strip" class="content"><canvas ref="canvas" /></div>
    </AxisOverview>
  </div>
</template>

<style scoped>
.overview {
  display: flex;
  flex: none;
  padding: 6px 16px;
  border-bottom: 1px solid var(--line);
  background: var(--panel);
}

.content {
  position: absolute;
  inset: 0;
}
</style>
