<script setup lang="ts">
import { ref } from 'vue'
import { t } from '../text/text.ts'
import type { TimeAxis } from './time-axis.ts'

/** An overview strip with a frame around the visible window. Drag it to pan, or its edges to zoom. */
const { axis } = defineProps<{ axis: TimeAxis }>()
const strip = ref<HTMLElement | null>(null)

const lengthOf = ({ from, to }: TimeAxis['window']): number => to - from
function frameStyle(): Record<string, string> {
  const { window, whole } = axis
  const fractionOf = (time: number): number => (time - whole.from) / lengthOf(whole)
  const widthPercent = (fractionOf(window.to) - fractionOf(window.from)) * 100
  return { left: `min(${fractionOf(window.from) * 100}%, 100% - 6px)`, width: `max(6px, ${widthPercent}%)` }
}

type DragHandle = 'from' | 'to' | 'both'
let dragState: {
  readonly handle: DragHandle
  readonly startTime: number
  readonly from: number
  readonly to: number
} | null = null

function timeAt(event: PointerEvent): number {
  const { left, width } = strip.value!.getBoundingClientRect()
  return axis.whole.from + ((event.clientX - left) / width) * lengthOf(axis.whole)
}

function startDrag(event: PointerEvent): void {
  const { from, to } = axis.window
  const pointerTime = timeAt(event)
  const edge = (6 / strip.value!.clientWidth) * lengthOf(axis.whole)
  const isNear = (time: number): boolean => Math.abs(pointerTime - time) < edge
  const handle = isNear(from) ? 'from' : isNear(to) ? 'to' : 'both'
  const isInside = pointerTime > from - edge && pointerTime < to + edge
  // A click outside the frame centres the frame there.
  const half = (to - from) / 2
  if (!isInside) axis.show({ from: pointerTime - half, to: pointerTime + half })
  dragState = { handle, startTime: pointerTime, ...axis.window }
  strip.value!.setPointerCapture(event.pointerId)
}

function drag(event: PointerEvent): void {
  if (dragState === null) return
  const delta = timeAt(event) - dragState.startTime
  const from = dragState.handle === 'to' ? dragState.from : dragState.from + delta
  const to = dragState.handle === 'from' ? dragState.to : dragState.to + delta
  if (to > from) axis.show({ from, to })
}
</script>

<template>
  <div
    ref="strip"
    class="strip"
    :title="t('tracks.overview')"
    @pointerdown="startDrag"
    @pointermove="drag"
    @pointerup="dragState = null"
    @dblclick="axis.showAll()"
  >
    <slot />
    <span class="frame" :class="{ whole: axis.isWhole }" :style="frameStyle()" />
  </div>
</template>

<style scoped>
.strip {
  position: relative;
  flex: 1;
  min-width: 80px;
  height: 24px;
  background: var(--ground);
  cursor: grab;
  touch-action: none;
}

.frame {
  position: absolute;
  top: 0;
  bottom: 0;
  border: 2px solid var(--accent);
  border-radius: 3px;
  pointer-events: none;
}

.frame.whole {
  border-color: var(--line);
}
</style>
