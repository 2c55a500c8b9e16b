<script setup lang="ts">
import type { GuessScale } from './guess-scale.ts'

/** A number line with the learner's estimate and the measured value. */
const { scale, marks } = defineProps<{
  scale: GuessScale
  marks: readonly { readonly value: number; readonly label: string; readonly kind: 'guess' | 'measured' }[]
}>()
const leftStyle = (value: number): { left: string } => ({ left: `${scale.fractionOf(value) * 100}%` })
/** Shifts a label so that it stays within the ends of the line. */
const labelStyle = (value: number): { left: string; transform: string } => ({
  ...leftStyle(value),
  transform: `translateX(${scale.fractionOf(value) * -100}%)`,
})
</script>

<template>
  <div class="scale">
    <span class="line" aria-hidden="true" />
    <span
      v-for="tick in scale.ticks"
      :key="tick"
      class="tick small soft"
      aria-hidden="true"
      :style="leftStyle(tick)"
    >
      {{ tick }}
    </span>
    <template v-for="{ value, label, kind } in marks" :key="kind">
      <span class="label small" :class="kind" :style="labelStyle(value)">{{ label }}</span>
      <span class="mark" :class="kind" aria-hidden="true" :style="leftStyle(value)" />
    </template>
    <slot />
  </div>
</template>

<style scoped>
.scale {
  position: relative;
  max-width: 360px;
  height: 68px;
  margin: 8px 16px 12px;
}

.line {
  position: absolute;
  top: 41px;
  right: 0;
  left: 0;
  border-top: 2px solid var(--line-strong);
}

.tick,
.label,
.mark {
  position: absolute;
  white-space: nowrap;
  transform: translateX(-50%);
}

.tick {
  top: 50px;
}

/* Each kind has a row of its own: the two numbers may be close. */
.label {
  top: 16px;
  font-weight: 600;
}

.label.measured {
  top: 0;
  color: var(--accent);
}

.mark {
  top: 35px;
  width: 14px;
  height: 14px;
  border: 2px solid var(--text);
  border-radius: 50%;
  background: var(--panel);
}

.mark.measured {
  width: 11px;
  height: 11px;
  margin-top: 1px;
  border-color: var(--accent);
  border-radius: 0;
  background: var(--accent);
  transform: translateX(-50%) rotate(45deg);
}
</style>
