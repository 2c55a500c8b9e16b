<script setup lang="ts">
/** The timeout of one of the compared systems. */
import { computed } from 'vue'
import type { ComparisonRow } from '../../../../core/comparison/comparison.ts'
import { settingTitle } from '../../../../core/comparison/setting-label.ts'
import { systemSettingPath } from '../../../../core/experiment/setting-value.ts'
import { findProtocolInfo } from '../../../../core/protocol/protocol-info-of.ts'
import NumberField from '../../../kit/NumberField.vue'
import { currentLanguage } from '../../../kit/text/text.ts'
import { useDraft } from '../../../stores/experiment/draft.ts'
import { useEditor } from '../../../stores/run/editor.ts'
import { useValues } from '../settings/use-values.ts'

const { row } = defineProps<{ row: ComparisonRow }>()
const draft = useDraft()
const editor = useEditor()
const { valuesOf, setValues } = useValues()

/** A row that its timeout has made invalid has no set-up, and still needs the field. */
const timeout = computed(() => {
  const protocol = String(row.settings.find(({ path }) => path === 'protocol')?.value)
  const info = findProtocolInfo({ protocol })
  const field = info?.configFields.find(({ name }) => name === info.faultModel.timeouts?.[0])
  if (field?.kind !== 'number') return null
  const path = systemSettingPath(protocol, `config.${field.name}`)
  const ms = valuesOf(path)[0] ?? row.setup?.timeout?.ms
  const label = settingTitle({ ...draft.experiment, protocol }, `config.${field.name}`, currentLanguage.value)
  return ms === undefined ? null : { path, label, ms: Number(ms), min: field.min, max: field.max }
})
</script>

<template>
  <NumberField
    v-if="timeout"
    class="timeout"
    :label="timeout.label"
    :value="timeout.ms"
    :min="timeout.min"
    :max="timeout.max"
    :disabled="editor.lock !== null"
    unit="ms"
    whole
    @change="setValues(timeout.path, [$event])"
  />
</template>

<style scoped>
.field.timeout {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 6px;
  min-height: 0;
  margin-top: 2px;
  padding: 0;
  font-size: 12px;
}

.timeout :deep(label) {
  color: var(--text-soft);
  font-size: 12px;
}

.timeout :deep(input) {
  width: 52px;
  height: 24px;
  min-height: 24px;
  padding: 0 4px;
  font-size: 12px;
}
</style>
