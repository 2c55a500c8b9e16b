<script setup lang="ts">
/** The clients: their workload, number, rate and policy. */
import { computed } from 'vue'
import { maelstromSettings } from '../../../core/model/external/maelstrom-settings.ts'
import { t } from '../../kit/text/text.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import ClientPolicyFields from '../experiment/ClientPolicyFields.vue'
import DraftChoiceField from '../experiment/DraftChoiceField.vue'
import DraftNumberField from '../experiment/DraftNumberField.vue'
import { usePolicySummary } from '../experiment/policy-summary.ts'
import WorkloadField from '../experiment/WorkloadField.vue'
import WorkloadSizeField from '../experiment/WorkloadSizeField.vue'
import SettingsGroup from './SettingsGroup.vue'

const draft = useDraft()
const editor = useEditor()

/** The rate of a shrunk experiment, whose clients send only scheduled operations. */
const rateMin = 0.0001
const workload = computed(() => editor.experiment.workload)
const policySummary = usePolicySummary(() => editor.experiment)
const summary = computed(() => {
  const { kind, clients, ratePerSecond } = workload.value
  return [
    t('editor.clientCount', { count: clients }),
    ratePerSecond === null ? t('editor.asFastAsPossible') : t('report.perSecond', { value: ratePerSecond }),
    maelstromSettings(editor.experiment)?.workload ?? t(`workload.${kind}`),
    ...(policySummary.value === t('policy.usual') ? [] : [t('editor.ownPolicy')]),
  ].join(t('editor.separator'))
})
const targetings = computed(() => ['any', 'home'].map((value) => ({ value, label: t(`targeting.${value}`) })))
</script>

<template>
  <SettingsGroup :title="t('faults.clients')" :summary="summary" data-testid="client-settings">
    <WorkloadField />
    <DraftNumberField
      path="workload.clients"
      :label="t('editor.clients')"
      :value="workload.clients"
      :min="1"
      :max="256"
      whole
      @change="(clients) => clients !== null && draft.setWorkload({ clients })"
    />
    <DraftNumberField
      path="workload.ratePerSecond"
      :label="t('editor.rate')"
      :hint="t('editor.rateHint')"
      :value="workload.ratePerSecond"
      :min="Math.min(rateMin, workload.ratePerSecond ?? rateMin)"
      :max="100000"
      :unit="t('editor.perSecond')"
      :placeholder="t('editor.asFastAsPossible')"
      optional
      @change="(ratePerSecond) => draft.setWorkload({ ratePerSecond })"
    />
    <WorkloadSizeField />
    <DraftChoiceField
      path="workload.targeting"
      :label="t('editor.targeting')"
      :value="workload.targeting"
      :choices="targetings"
      @change="(targeting) => draft.setWorkload({ targeting: targeting as 'any' | 'home' })"
    />
    <ClientPolicyFields />
  </SettingsGroup>
</template>
