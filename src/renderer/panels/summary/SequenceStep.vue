<script setup lang="ts">
/** One row of a sequence diagram: a message, or an event at one lane, with its effects on the right. */
import { computed } from 'vue'
import { stepEffects, stepRoute } from '../../../core/narrative/sequence/sequence-text.ts'
import type { SequenceLayout, SequenceRow } from '../../../core/report/sequence-layout.ts'
import { currentLanguage } from '../../kit/text/text.ts'

const { row, layout } = defineProps<{ row: SequenceRow; layout: SequenceLayout }>()

const number = computed(() => `${row.step.isMarked ? '*' : ''}${row.step.number}`)
const isLost = computed(() => row.step.kind === 'message' && row.step.fate === 'dropped')
/** An arrowhead, or a cross for a lost message. */
const tip = computed(() => {
  if (row.arrow === null) return ''
  const { x1, x2, y2 } = row.arrow
  return isLost.value ? `M${x2 - 4} ${y2 - 4}l8 8m0 -8l-8 8` : `M${x2} ${y2}l${7 * Math.sign(x1 - x2)} -3v6z`
})
const description = computed(() =>
  [
    number.value,
    row.time,
    stepRoute(row.step, currentLanguage.value),
    row.label,
    ...stepEffects(row.step, currentLanguage.value),
    ...row.gaps.map(({ text }) => text),
  ]
    .filter(Boolean)
    .join(', '),
)
</script>

<template>
  <button class="step" :class="[row.step.kind, { marked: row.step.isMarked }]" type="button">
    <span class="hidden-text">{{ description }}</span>
    <svg :viewBox="`0 ${row.top} ${layout.width} ${row.height}`" aria-hidden="true">
      <path v-for="{ id, x } in layout.lanes" :key="id" class="lane" :d="`M${x} ${row.top}v${row.height}`" />
      <text class="number" x="26" :y="row.y + 4">{{ number }}</text>
      <path v-if="row.step.idleUs > 0" class="lane dashed" :d="`M0 ${row.top + 1}H${layout.width}`" />
      <text v-if="row.time !== null" class="time" x="34" :y="row.y + 4">{{ row.time }}</text>
      <text v-for="{ text, x, y } in row.gaps" :key="y" class="time" :x :y>{{ text }}</text>
      <template v-if="row.arrow !== null">
        <line class="arrow" :class="{ dashed: isLost }" v-bind="row.arrow" />
        <path class="arrow" :d="tip" />
      </template>
      <circle v-if="row.dotX !== null" :cx="row.dotX" :cy="row.y" r="3" />
      <text
        v-for="(line, i) in row.labelLines"
        :key="i"
        class="caption"
        :x="row.labelX"
        :y="row.labelY + i * layout.lineHeight"
      >
        {{ line }}
      </text>
      <text
        v-for="(line, i) in row.effects"
        :key="i"
        class="effect"
        :x="row.effectsX"
        :y="row.y + i * layout.lineHeight"
      >
        {{ line }}
      </text>
    </svg>
  </button>
</template>

<style scoped>
.step {
  --step-ground: var(--ground);

  position: relative;
  display: block;
  width: 100%;
  padding: 0;
  border-radius: 0;
  background: var(--step-ground);
  color: var(--text);
  font: inherit;
}

.step:not(.marked):hover {
  --step-ground: var(--hover);
}

.fault,
.node {
  color: var(--fault);
}

.marked {
  --step-ground: var(--violation-ground);

  color: var(--violation);
}

svg {
  display: block;
  width: 100%;
  overflow: visible;
  fill: currentcolor;

  /* The layout assumes this size, whatever the font setting. */
  font-size: 11px;
}

.lane {
  stroke: var(--line-strong);
}

.arrow {
  stroke: currentcolor;
}

.dashed {
  stroke-dasharray: 3 3;
}

.number {
  text-anchor: end;
}

.step:not(.marked) :is(.number, .time) {
  fill: var(--text-soft);
}

/* The outline hides the lanes behind a label. */
.caption {
  paint-order: stroke;
  stroke: var(--step-ground);
  stroke-width: 4px;
}

.effect {
  fill: var(--text);
}
</style>
