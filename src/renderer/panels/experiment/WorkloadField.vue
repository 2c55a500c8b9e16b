<script setup lang="ts">
/** The workloads that the system supports. Those of a Maelstrom program have Maelstrom's names. */
import { computed } from 'vue'
import { maelstromSettings, maelstromWorkloads } from '../../../core/model/external/maelstrom-settings.ts'
import type { WorkloadId } from '../../../core/model/operation.ts'
import { t } from '../../kit/text/text.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import DraftChoiceField from './DraftChoiceField.vue'

const draft = useDraft()
const editor = useEditor()
const maelstrom = computed(() => maelstromSettings(editor.experiment))
const choices = computed(() =>
  maelstrom.value === null
    ? (editor.protocol?.workloads ?? []).map((value) => ({ value, label: t(`workload.${value}`) }))
    : maelstromWorkloads.map((value) => ({ value, label: value })),
)

function choose(value: string): void {
  if (maelstrom.value === null) draft.setWorkload({ kind: value as WorkloadId })
  else draft.setConfig('workload', value)
}
</script>

<template>
  <DraftChoiceField
    path="workload.kind"
    :label="t('editor.workload')"
    :value="maelstrom?.workload ?? editor.experiment.workload.kind"
    :choices="choices"
    @change="choose"
  />
</template>
