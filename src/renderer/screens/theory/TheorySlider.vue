<script setup lang="ts">
/** A parameter of the open page: a slider, and a field for values between its steps. */
import { computed } from 'vue'
import type { Parameter } from '../../../core/theory/page.ts'
import { maxOf } from '../../../core/theory/settings.ts'
import { unitOf } from '../../../core/theory/value-text.ts'
import NumberField from '../../kit/NumberField.vue'
import { t } from '../../kit/text/text.ts'
import { useTheory } from './theory.ts'

const { parameter } = defineProps<{ parameter: Parameter }>()
const theory = useTheory()
const label = computed(() => `${t(parameter.label)} (${parameter.name})`)
const range = computed(() => ({
  value: theory.settings[parameter.name]!,
  min: parameter.min,
  max: maxOf(parameter, theory.settings),
}))

function set(value: number | null): void {
  if (value !== null) theory.set(parameter.name, value)
}
</script>

<template>
  <div class="slider">
    <NumberField
      v-bind="range"
      :label="label"
      :unit="unitOf(parameter)"
      :whole="parameter.kind === 'count'"
      @change="set"
    />
    <input
      type="range"
      :min="range.min"
      :max="range.max"
      :step="parameter.step"
      :value="range.value"
      :aria-label="label"
      @input="set(($event.target as HTMLInputElement).valueAsNumber)"
    />
  </div>
</template>

<style scoped>
.slider {
  display: flex;
  flex: 1 1 200px;
  flex-direction: column;
  justify-content: space-between;
  gap: 4px;
  max-width: 340px;
}

.field {
  grid-template-columns: 1fr 76px;
  padding: 0;
}

.field :deep(label) {
  white-space: normal;
}
</style>
