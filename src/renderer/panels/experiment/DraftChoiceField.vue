<script setup lang="ts">
import ChoiceField from '../../kit/ChoiceField.vue'
import { useFieldState } from './use-field-state.ts'
import { useIsFree } from './free-fields.ts'

/** A select field of the draft, which shows the validation problem at its `path` in the experiment. */
const { path } = defineProps<{
  path: string
  label: string
  value: string
  choices: readonly { readonly value: string; readonly label: string; readonly group?: string }[]
  hint?: string
}>()
const emit = defineEmits<{ change: [value: string] }>()
const { error, lockReason } = useFieldState(() => path)
const isFree = useIsFree()
</script>

<template>
  <ChoiceField
    v-if="isFree(path)"
    :label="label"
    :value="value"
    :choices="choices"
    :error="error"
    :hint="[hint, lockReason].filter(Boolean).join('\n')"
    :disabled="lockReason !== ''"
    @change="emit('change', $event)"
  >
    <slot>{{ label }}</slot>
  </ChoiceField>
</template>
