<script setup lang="ts">
/** Timeline's window on the chart of the whole run. Drag it or its edges, or use the arrow keys, + and -. */
import { computed, useTemplateRef } from 'vue'
import type { ChartLayout } from '../../../core/report/result/chart.ts'
import { t } from '../../kit/text/text.ts'
import { periodText } from '../../kit/text/time-text.ts'
import { usePlayhead } from '../../stores/actions/use-playhead.ts'
import { useReplay } from '../../stores/run/replay.ts'
import { useTimelineView } from '../../stores/run/timeline-view.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

const { layout, funnelPx } = defineProps<{
  layout: ChartLayout
  /** The distance from the chart to the panel below it, and how far that panel reaches beyond the chart's sides. */
  funnelPx: { readonly height: number; readonly overhang: number }
}>()
const workbench = useWorkbench()
const replay = useReplay()
const view = useTimelineView()
const seek = usePlayhead()
const frame = useTemplateRef<HTMLElement>('frame')

/** The window of a long run is narrower than a pixel, and must still be seen and grabbed. */
const widthPxMin = 10
/** A narrower frame is only moved. */
const resizablePxMin = 18
const edgePx = 5

const box = computed(() => {
  const [from, until] = [layout.frame.x(view.span.fromUs), layout.frame.x(view.span.untilUs)]
  const width = Math.max(widthPxMin, until - from)
  // The bars of faults keep their names and their Heal buttons.
  const top = layout.rows.find(({ id }) => id !== 'faults')?.top ?? 0
  return { left: (from + until - width) / 2, width, top, height: layout.plot.bottom + 2 - top }
})
const funnel = computed(() => {
  const { left, width } = box.value
  const { height, overhang } = funnelPx
  const [top, neck] = [layout.plot.bottom + 2, layout.height]
  const foot = `L${layout.width + overhang} ${neck + height}H${-overhang}`
  return `M${left} ${top}h${width}V${neck}${foot}L${left} ${neck}z`
})

/** Moves the window and the playhead together, but not beyond the time that the run has reached. */
function moveBy(byUs: number, from = { ...view.span, atUs: workbench.nowUs }): void {
  const endUs = Math.max(from.untilUs, workbench.elapsedUs)
  const shiftUs = Math.round(Math.max(-from.fromUs, Math.min(endUs - from.untilUs, byUs)))
  replay.isPlaying = false
  view.show({ from: from.fromUs + shiftUs, to: from.untilUs + shiftUs })
  void seek(from.atUs + shiftUs)
}

let drag: {
  part: 'from' | 'until' | 'both'
  x: number
  fromUs: number
  untilUs: number
  atUs: number
} | null = null

function startDrag({ button, clientX, pointerId }: PointerEvent): void {
  if (button !== 0) return
  const { left, right, width } = frame.value!.getBoundingClientRect()
  const edge = clientX < left + edgePx ? 'from' : clientX > right - edgePx ? 'until' : 'both'
  drag = { part: width < resizablePxMin ? 'both' : edge, x: clientX, ...view.span, atUs: workbench.nowUs }
  frame.value!.setPointerCapture(pointerId)
}

function onDrag({ clientX }: PointerEvent): void {
  if (drag === null) return
  const { plot, span } = layout
  const byUs = ((clientX - drag.x) * (span.untilUs - span.fromUs)) / (plot.right - plot.left)
  if (drag.part === 'both') return moveBy(byUs, drag)
  const from = drag.part === 'from' ? Math.max(0, drag.fromUs + byUs) : drag.fromUs
  const to = drag.part === 'until' ? Math.min(view.whole.to, drag.untilUs + byUs) : drag.untilUs
  if (to > from) view.show({ from, to })
}

function onKey(event: KeyboardEvent): void {
  const zoom = (factor: number) => () => view.zoom(factor, workbench.nowUs)
  const actions: { readonly [key: string]: () => void } = {
    ArrowLeft: () => moveBy(-view.lengthUs / 4),
    ArrowRight: () => moveBy(view.lengthUs / 4),
    PageUp: () => moveBy(workbench.endUs / 20),
    PageDown: () => moveBy(-workbench.endUs / 20),
    Home: () => moveBy(-Infinity),
    End: () => moveBy(Infinity),
    ArrowUp: zoom(0.5),
    '+': zoom(0.5),
    ArrowDown: zoom(2),
    '-': zoom(2),
  }
  const action = actions[event.key]
  if (action === undefined || event.ctrlKey || event.metaKey || event.altKey) return
  event.preventDefault()
  event.stopPropagation()
  action()
}
</script>

<template>
  <svg class="funnel" :width="layout.width" :height="layout.height + funnelPx.height" aria-hidden="true">
    <path :d="funnel" />
  </svg>
  <div
    ref="frame"
    class="frame"
    :class="{ resizable: box.width >= resizablePxMin }"
    :style="{
      left: `${box.left}px`,
      top: `${box.top}px`,
      width: `${box.width}px`,
      height: `${box.height}px`,
    }"
    role="slider"
    tabindex="0"
    :aria-label="t('timeline.window')"
    :title="t('timeline.windowHint')"
    :aria-valuemin="0"
    :aria-valuemax="workbench.endUs"
    :aria-valuenow="view.span.fromUs"
    :aria-valuetext="periodText(view.span.fromUs, view.span.untilUs)"
    @pointerdown.stop="startDrag"
    @pointermove.stop="onDrag"
    @lostpointercapture="drag = null"
    @click.stop
    @keydown="onKey"
  />
</template>

<style scoped>
.funnel {
  position: absolute;
  top: 0;
  left: 0;
  overflow: visible;
  fill: var(--accent);
  fill-opacity: 0.1;
  pointer-events: none;
}

.frame {
  position: absolute;
  border: 1.5px solid var(--accent);
  border-radius: 3px;
  background: color-mix(in srgb, var(--accent) 12%, transparent);
  cursor: grab;
  touch-action: none;
}

.resizable::before,
.resizable::after {
  position: absolute;
  inset-block: 0;
  width: 8px;
  content: '';
  cursor: ew-resize;
}

.resizable::before {
  left: -5px;
}

.resizable::after {
  right: -5px;
}
</style>
