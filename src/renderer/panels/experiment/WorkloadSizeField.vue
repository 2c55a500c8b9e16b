<script setup lang="ts">
import { computed } from 'vue'
import { defaultAccountCount } from '../../../core/model/clients/bank.ts'
import { t } from '../../kit/text.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import DraftNumberField from './DraftNumberField.vue'

/** The size of the key space: accounts for the bank workload, keys for all others. */
const draft = useDraft()
const editor = useEditor()
const workload = computed(() => editor.experiment.workload)
</script>

<template>
  <DraftNumberField
    v-if="workload.kind === 'bank'"
    path="workload.accounts"
    :label="t('editor.accounts')"
    :value="workload.accounts ?? defaultAccountCount"
    :min="2"
    :max="10000"
    whole
    @change="(accounts) => accounts !== null && draft.setWorkload({ accounts })"
  />
  <DraftNumberField
    v-else
    path="workload.keys"
    :label="t('editor.keys')"
    :value="workload.keys"
    :min="1"
    :max="1000"
    whole
    @change="(keys) => keys !== null && draft.setWorkload({ keys })"
  />
</template>
