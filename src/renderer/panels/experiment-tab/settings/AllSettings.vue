<script setup lang="ts">
/** The settings that few experiments change, and the protocol's own. Those that only a file sets are shown while they are set. */
import { computed, ref } from 'vue'
import { settingTitle } from '../../../../core/comparison/setting-label.ts'
import type { OfferedSetting } from '../../../../core/comparison/varied-settings.ts'
import { faultBudgetKinds, type FaultBudgetKind } from '../../../../core/model/results/budget.ts'
import Term from '../../../kit/prose/Term.vue'
import AutosaveInput from '../../../kit/AutosaveInput.vue'
import ChoiceField from '../../../kit/ChoiceField.vue'
import { isProtocolSetting } from '../../../../core/comparison/designs.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import { useDraft } from '../../../stores/experiment/draft.ts'
import { useEditor } from '../../../stores/run/editor.ts'
import { useMutants } from '../../../stores/run/use-mutants.ts'
import BudgetLabel from '../../experiment/BudgetLabel.vue'
import ConfigFields from '../../experiment/ConfigFields.vue'
import DetectorField from '../../experiment/DetectorField.vue'
import DiskFields from '../../experiment/DiskFields.vue'
import DraftChoiceField from '../../experiment/DraftChoiceField.vue'
import DraftNumberField from '../../experiment/DraftNumberField.vue'
import SupervisorFields from '../../experiment/SupervisorFields.vue'
import { useLockReason } from '../../experiment/use-field-state.ts'
import DurationField from './DurationField.vue'
import RoleList from './RoleList.vue'
import SettingsMenu from './SettingsMenu.vue'
import { offeredValues, useValues } from './use-values.ts'
import { tools } from '../../../stores/tools.ts'

/** `comparable`: the settings that can be compared, and have no menu on the bar yet. */
const { comparable } = defineProps<{ comparable: readonly OfferedSetting[] }>()
const draft = useDraft()
const editor = useEditor()
const lockReason = useLockReason()
const {
  choices: bugChoices,
  description: bugSentence,
  selected: selectedBug,
  select: selectBug,
} = useMutants()

const experiment = computed(() => editor.experiment)
/** Faultline cannot reach the code or the disks of real processes. */
const isExternal = computed(() => editor.protocol?.external !== undefined)
/** Only an injected bug is named on the bar, since it changes what every result means. */
const summary = computed(() => (selectedBug.value === '' ? '' : t('comparison.value.bug')))
const { comparesSystems, setValues } = useValues()
const refusal = ref('')
const comparedChoices = computed(() => [
  { value: '', label: t('comparison.chooseSetting') },
  ...comparable
    .filter(({ path }) => !comparesSystems.value || !isProtocolSetting(path))
    .map(({ path, group }) => ({
      value: path,
      label: settingTitle(experiment.value, path, currentLanguage.value),
      group: t(`comparison.group.${group}`),
    })),
])
/** A strategy that is a number is listed too, since it can have values that are not offered. */
const configNames = computed(() => {
  const { configFields = [], strategies = [] } = editor.protocol ?? {}
  return configFields
    .filter(({ kind, name }) => kind === 'number' || !strategies.some((one) => one?.name === name))
    .map(({ name }) => name)
})
const choicesOf = (area: string, values: readonly string[]) =>
  values.map((value) => ({ value, label: t(`${area}.${value}`) }))

/** The fault budget needs every random fault, of which a long run has thousands, so it is computed only when it is seen. */
const isOpen = ref(false)
function onToggle({ target }: Event): void {
  isOpen.value = (target as HTMLDetailsElement).open
}

function compare(path: string): void {
  refusal.value = path === '' ? '' : setValues(path, offeredValues(comparable, path))
}
</script>

<template>
  <SettingsMenu
    :title="t('editor.all')"
    :summary="summary"
    :width="420"
    data-testid="all-settings"
    @toggle="onToggle"
  >
    <ChoiceField
      v-if="comparable.length > 0"
      class="compared"
      :label="t('comparison.compareValues')"
      value=""
      :choices="comparedChoices"
      :disabled="editor.lock !== null"
      :error="refusal"
      @change="compare"
    />
    <div class="field" :title="lockReason || undefined">
      <label for="experiment-name">{{ t('editor.name') }}</label>
      <AutosaveInput
        id="experiment-name"
        maxlength="200"
        :value="experiment.name"
        :placeholder="t('bench.unnamed')"
        :disabled="editor.lock !== null"
        @save="(name) => draft.set({ name })"
      />
    </div>
    <ConfigFields v-if="experiment.code !== undefined" />
    <DurationField />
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
    <DraftChoiceField
      v-if="!isExternal"
      path="mutant"
      :label="t('editor.mutant')"
      :value="selectedBug"
      :choices="bugChoices"
      @change="selectBug"
    >
      <Term name="mutant">{{ t('editor.mutant') }}</Term>
    </DraftChoiceField>
    <p v-if="bugSentence" class="section small soft">{{ bugSentence }}</p>
    <BudgetLabel v-if="isOpen && editor.problems.length === 0" :experiment="experiment" />
    <DraftChoiceField
      v-if="experiment.storm !== null || experiment.budget !== undefined"
      path="budget"
      :label="t('budget.title')"
      :value="experiment.budget ?? 'beyond-fault-model'"
      :choices="choicesOf('budget', faultBudgetKinds)"
      @change="(budget) => draft.set({ budget: budget as FaultBudgetKind })"
    />
    <component
      :is="tools.systems.repeatedFaults"
      v-if="tools.systems && experiment.protocol === 'maelstrom' && editor.lock === null"
    />
    <DraftChoiceField
      v-if="experiment.recording !== 'full'"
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
      v-if="experiment.liveness !== undefined"
      path="liveness"
      :label="t('editor.liveness')"
      :hint="t('editor.livenessHint')"
      value="on"
      :choices="choicesOf('editor', ['off', 'on'])"
      @change="draft.dropLiveness"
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
    <DiskFields v-if="!isExternal" />
    <SupervisorFields />
    <template v-if="experiment.system === undefined && experiment.code === undefined">
      <h2 class="section">
        {{ t('editor.config', { protocol: editor.protocol ? t(editor.protocol.title) : '' }) }}
      </h2>
      <ConfigFields :only="configNames" is-explained />
      <RoleList />
    </template>
  </SettingsMenu>
</template>

<style scoped>
.compared {
  margin-bottom: 6px;
  padding-bottom: 8px;
  border-bottom: 1px solid var(--line);
}
</style>
