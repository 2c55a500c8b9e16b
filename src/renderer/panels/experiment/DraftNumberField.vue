<script setup lang="ts">
import { watchEffect } from 'vue'
import NumberField from '../../kit/NumberField.vue'
import { parseNumberField, type NumberBounds } from '../../kit/text/number-text.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { useFieldState } from './use-field-state.ts'
import { useIsFree } from './free-fields.ts'

interface Props extends NumberBounds {
  /** The value's path in the experiment. */
  readonly path: string
  readonly label: string
  readonly value: number | null
  readonly hint?: string
}

/** A number field of the draft. Rejected text is saved in the draft, and prevents a run until it is corrected. */
const props = defineProps<Props>()
const emit = defineEmits<{ change: [value: number | null] }>()
const draft = useDraft()
const editor = useEditor()
const { error, lockReason } = useFieldState(() => props.path)

function accept(value: number | null): void {
  const before = draft.current
  if (value !== props.value) emit('change', value)
  const clearRejected = (): void => draft.setRejected(props.path, null)
  if (draft.current === before) clearRejected()
  else draft.amend(clearRejected)
}

// Rejected text becomes valid when another edit widens the bounds.
watchEffect(
  () => {
    const text = editor.rejected[props.path]
    const value = text === undefined ? undefined : parseNumberField(text, props)
    if (value !== undefined) draft.amend(() => accept(value))
  },
  { flush: 'post' },
)
const isFree = useIsFree()
</script>

<template>
  <NumberField
    v-if="isFree(path)"
    :data-field="path"
    :label="label"
    :value="value"
    :min="min"
    :max="max"
    :unit="unit"
    :whole="whole ?? false"
    :optional="optional ?? false"
    :rejected="editor.rejected[path] ?? null"
    :error="error"
    :hint="[hint, lockReason].filter(Boolean).join('\n')"
    :disabled="lockReason !== ''"
    is-eager
    @change="accept"
    @reject="draft.setRejected(path, $event)"
  />
</template>
