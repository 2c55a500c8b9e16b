<script setup lang="ts">
import NumberField from '../../kit/NumberField.vue'
import { t } from '../../kit/text/text.ts'

/** The deadline that availability is measured with, in milliseconds. Null, an empty field, is the default. */
defineProps<{ value: number | null; disabled: boolean }>()
const emit = defineEmits<{ change: [deadlineMs: number | null] }>()
</script>

<template>
  <NumberField
    :label="t('metric.name.deadline')"
    :title="t('metric.about.deadline')"
    :value="value"
    :min="1"
    :max="3_600_000"
    :unit="t('metric.unit.ms')"
    :placeholder="t('metrics.automatic')"
    optional
    :disabled="disabled"
    @change="emit('change', $event)"
  />
</template>
