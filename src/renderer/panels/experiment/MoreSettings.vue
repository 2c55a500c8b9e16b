<script setup lang="ts">
import { computed } from 'vue'
import { completeConfig } from '../../../core/protocol/contract.ts'
import { localize, t } from '../../kit/text.ts'
import ConfigFields from './ConfigFields.vue'
import DetectorField from './DetectorField.vue'
import DiskFields from './DiskFields.vue'
import DraftChoiceField from './DraftChoiceField.vue'
import DraftNumberField from './DraftNumberField.vue'
import SettingsFold from './SettingsFold.vue'
import SupervisorFields from './SupervisorFields.vue'
import WorkloadSizeField from './WorkloadSizeField.vue'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'

/** The settings that few experiments change, and the protocol's own. */
const draft = useDraft()
const editor = useEditor()

const experiment = computed(() => editor.experiment)
/** Names the groups inside that the experiment uses. */
const summary = computed(() => {
  const { disk = {}, supervisor } = experiment.value
  const groups = [Object.keys(disk).length > 0 && t('disk.title'), !!supervisor && t('supervisor.title')]
  return groups.filter((title) => title !== false).join(' · ')
})
const configProblem = computed(() => {
  const { protocol } = editor
  const { config, nodes } = experiment.value
  const problem = protocol?.configProblem(completeConfig(protocol.configFields, config), nodes) ?? null
  return problem === null ? '' : localize(problem)
})
const choicesOf = (area: string, values: readonly string[]) =>
  values.map((value) => ({ value, label: t(`${area}.${value}`) }))
/** The `generator-1` rules are offered only if the experiment, a saved random fault schedule, already uses them. */
const livenessChoices = computed(() => [
  ...choicesOf('editor', ['off', 'on']),
  ...(experiment.value.liveness === 'generator-1'
    ? [{ value: 'generator-1', label: t('editor.livenessGenerator1') }]
    : []),
])
</script>

<template>
  <SettingsFold :title="t('editor.more')" :summary="summary" class="more">
    <DraftNumberField
      path="seed"
      :label="t('editor.seed')"
      :hint="t('editor.seedHint')"
      :value="experiment.seed"
      :min="0"
      :max="Number.MAX_SAFE_INTEGER"
      whole
      @change="(seed) => seed !== null && draft.set({ seed })"
    />
    <DraftNumberField
      path="deadlineMs"
      :label="t('metric.name.deadline')"
      :hint="t('metric.about.deadline')"
      :value="experiment.deadlineMs ?? null"
      :min="1"
      :max="3_600_000"
      unit="ms"
      :placeholder="t('metrics.automatic')"
      optional
      @change="draft.setDeadline"
    />
    <WorkloadSizeField />
    <DraftChoiceField
      path="workload.targeting"
      :label="t('editor.targeting')"
      :value="experiment.workload.targeting"
      :choices="choicesOf('targeting', ['any', 'home'])"
      @change="(targeting) => draft.setWorkload({ targeting: targeting as 'any' | 'home' })"
    />
    <DraftChoiceField
      path="recording"
      :label="t('editor.recording')"
      :value="experiment.recording"
      :choices="choicesOf('recording', ['full', 'light'])"
      @change="(recording) => draft.set({ recording: recording as 'full' | 'light' })"
    />
    <DraftChoiceField
      v-if="experiment.checks !== null"
      path="checks"
      :label="t('editor.checks')"
      value="listed"
      :choices="[
        { value: 'listed', label: experiment.checks.join(', ') },
        { value: 'all', label: t('editor.allChecks') },
      ]"
      @change="draft.set({ checks: null })"
    />
    <DraftChoiceField
      path="liveness"
      :label="t('editor.liveness')"
      :hint="t('editor.livenessHint')"
      :value="experiment.liveness === true ? 'on' : (experiment.liveness ?? 'off')"
      :choices="livenessChoices"
      @change="(choice) => draft.setLiveness(choice === 'on' ? true : null)"
    />
    <DetectorField />
    <DraftChoiceField
      path="unsafe"
      :label="t('editor.unsafe')"
      :hint="t('editor.unsafeAbout')"
      :value="experiment.unsafe ? 'on' : 'off'"
      :choices="choicesOf('editor', ['off', 'on'])"
      @change="(unsafe) => draft.set({ unsafe: unsafe === 'on' })"
    />
    <p v-if="experiment.unsafe" class="section small soft">{{ t('editor.unsafeAbout') }}</p>
    <DiskFields v-if="editor.protocol?.external === undefined" />
    <SupervisorFields />
    <template v-if="experiment.system === undefined">
      <h2 class="section">
        {{ t('editor.config', { protocol: editor.protocol ? t(editor.protocol.title) : '' }) }}
      </h2>
      <ConfigFields />
    </template>
    <p v-if="configProblem" class="section" :class="{ wrong: !experiment.unsafe }" role="alert">
      {{ configProblem }}
    </p>
  </SettingsFold>
</template>

<style scoped>
.more {
  padding-bottom: 12px;
}
</style>
