<script setup lang="ts">
import { computed, ref } from 'vue'
import { ticksOf, tickTexts, type TimeAxis } from './time-axis.ts'
import { useElementSize } from '../element-size.ts'

/** The ticks of a time axis, and a flag at the current time. */
const {
  axis,
  at,
  flag,
  clock = 'us',
} = defineProps<{
  axis: TimeAxis
  at: number | null
  /** The flag's label. */
  flag: string
  /** The axis unit: microseconds, or list indexes. */
  clock?: 'us' | 'index'
}>()
const lane = ref<HTMLElement | null>(null)
const { width } = useElementSize(lane)

/** The width of one tick with its label and padding. */
const tickPx = 84
const flagPx = 56

const ticks = computed(() => {
  if (width.value === 0) return []
  const spacing = ((axis.window.to - axis.window.from) / width.value) * tickPx
  const tickTimes = ticksOf(axis.window, spacing, clock === 'index')
  const texts = clock === 'us' ? tickTexts(tickTimes, spacing) : tickTimes.map(String)
  return tickTimes.map((time, i) => ({
    time,
    left: axis.fractionOf(time),
    text: texts[i],
  }))
})
const flagLeft = computed(() => (at === null ? null : axis.fractionOf(at)))
const isUnderFlag = (left: number): boolean =>
  flagLeft.value !== null && Math.abs(left - flagLeft.value) * width.value < flagPx
</script>

<template>
  <div class="axis">
    <div ref="lane" class="ticks">
      <span
        v-for="tick in ticks"
        v-show="!isUnderFlag(tick.left)"
        :key="tick.time"
        class="tick"
        :class="{ last: tick.left > 0.97 }"
        :style="{ left: `${tick.left * 100}%` }"
        >{{ tick.text }}</span
      >
      <span
        v-if="flagLeft !== null && flagLeft >= 0 && flagLeft <= 1"
        class="flag mono"
        :style="{ left: `clamp(28px, ${flagLeft * 100}%, 100% - 12px)` }"
        >{{ flag }}</span
      >
    </div>
  </div>
</template>

<style scoped>
.axis {
  height: 22px;
  padding: 0 16px 0 104px;
}

.ticks {
  position: relative;
  height: 100%;
}

.tick {
  position: absolute;
  top: 2px;
  color: var(--text-soft);
  font-size: var(--size-small);
  line-height: 14px;
  white-space: nowrap;
  transform: translateX(-50%);
}

.tick::after {
  position: absolute;
  top: 15px;
  left: 50%;
  width: 1px;
  height: 5px;
  background: var(--line-strong);
  content: '';
}

.tick.last {
  transform: translateX(-100%);
}

.tick.last::after {
  left: 100%;
}

.flag {
  position: absolute;
  top: 0;
  z-index: 2;
  width: 56px;
  margin-left: -28px;
  border-radius: 3px;
  background: var(--accent);
  color: var(--on-accent);
  font-size: var(--size-small);
  font-weight: 700;
  line-height: 18px;
  text-align: center;
  pointer-events: none;
}
</style>
