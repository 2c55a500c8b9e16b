<script setup lang="ts">
import { computed } from 'vue'
import type { FaultField } from '../../core/fault/kinds/kind-of-fault.ts'
import { useSpeech } from '../shell/use-speech.ts'
import { useBench } from './bench.ts'
import ChoiceField from '../kit/ChoiceField.vue'
import NumberField from '../kit/NumberField.vue'

/** One setting of a fault, as its kind describes it. */
const { field, value } = defineProps<{ field: FaultField; value: number | string }>()
const emit = defineEmits<{ change: [value: number | string] }>()
const { word } = useSpeech()
const bench = useBench()

const label = computed(() => word(`fault.field.${field.name}`))
/** A share is shown in percent. */
const parts = computed(() => (field.kind === 'number' && field.unit === 'share' ? 100 : 1))
const choices = computed(() =>
  field.kind === 'choice'
    ? field.choices.map((one) => ({ value: one, label: word(`${field.words}.${one}`) }))
    : ['', ...Object.keys(bench.protocol?.tables ?? {})].map((one) => ({
        value: one,
        label: one || word('fault.anyTable'),
      })),
)
</script>

<template>
  <NumberField
    v-if="field.kind === 'number'"
    :label="label"
    :value="Math.round(Number(value) * parts)"
    :min="field.min * parts"
    :max="field.max * parts"
    :unit="field.unit === 'share' ? '%' : field.unit"
    @change="(chosen) => chosen !== null && emit('change', chosen / parts)"
  />
  <ChoiceField
    v-else
    :label="label"
    :value="String(value)"
    :choices="choices"
    @change="(chosen) => emit('change', chosen)"
  />
</template>
