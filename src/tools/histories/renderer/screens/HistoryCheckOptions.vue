<script setup lang="ts">
import { computed, ref, useId, watch } from 'vue'
import { isolationLevels } from '../../../../core/check/transactions/isolation-level.ts'
import { currentLanguage, t } from '../../../../renderer/kit/text/text.ts'
import { useCheckTitle } from '../../../../renderer/stores/ui/use-check-title.ts'
import { titledModels } from './titled-models.ts'
import { useAnalysis } from '../stores/analysis.ts'
import { useHistoryModels } from '../stores/history-models.ts'
import { useNotices } from '../../../../renderer/stores/ui/notices.ts'
import ChoiceField from '../../../../renderer/kit/ChoiceField.vue'
import Icon from '../../../../renderer/kit/Icon.vue'
import NumberField from '../../../../renderer/kit/NumberField.vue'

/** The options for checking a history: its model, the checks and their time limit. */
const checkTitle = useCheckTitle()
const analysis = useAnalysis()
const modelStore = useHistoryModels()
const notices = useNotices()
const initialId = useId()
/** The serialized options that produced the current verdicts. */
const checkedOptions = ref('')

const currentOptions = computed(() => JSON.stringify(analysis.checkOptions))
const isChanged = computed(() => analysis.verdicts !== null && checkedOptions.value !== currentOptions.value)
const compatibleModels = computed(() => analysis.opened?.fitting ?? [])
const models = computed(() =>
  titledModels(modelStore.models, currentLanguage.value)
    .map(({ id, title }) => ({ value: id, label: title, fits: compatibleModels.value.includes(id) }))
    .sort((a, b) => Number(b.fits) - Number(a.fits))
    .map(({ value, label, fits }) => ({
      value,
      label,
      group: t(fits ? 'analysis.fits' : 'analysis.fitsNot'),
    })),
)
const model = computed(() => analysis.model?.id ?? '')
const checks = computed(() => analysis.model?.checks ?? [])
const selectedChecks = computed(
  () =>
    analysis.checkOptions.checks ?? checks.value.filter((name) => !analysis.model!.onRequest.includes(name)),
)
/** Only the transaction checker takes an isolation level. */
const hasLevels = computed(() => checks.value.includes('transactions'))
const levels = computed(() => [
  { value: '', label: t('analysis.strongestLevel') },
  ...[...isolationLevels].reverse().map((level) => ({ value: level, label: level })),
])
const timeDecreaseLine = computed(() => analysis.opened?.timeFallsLine ?? null)
const operations = computed(() => analysis.model?.operations[currentLanguage.value] ?? '')

watch(
  () => analysis.verdicts,
  () => (checkedOptions.value = currentOptions.value),
  { immediate: true },
)

function chooseModel(id: string): void {
  analysis.setOptions({ model: id, checks: null, level: null, initial: null })
  void runChecks()
}

function toggle(name: string): void {
  const isSelected = selectedChecks.value.includes(name)
  const next = checks.value.filter((check) =>
    check === name ? !isSelected : selectedChecks.value.includes(check),
  )
  if (next.length > 0) analysis.setOptions({ checks: next })
}

function setInitialValue(event: Event): void {
  const text = (event.target as HTMLInputElement).value.trim()
  analysis.setOptions({ initial: text === '' ? null : text })
}

async function runChecks(): Promise<void> {
  await notices.attempt(() => analysis.runChecks())
}
</script>

<template>
  <section class="question" :aria-label="t('analysis.question')">
    <ChoiceField
      :label="t('analysis.model')"
      :value="model"
      :choices="model === '' ? [{ value: '', label: t('analysis.noModel') }, ...models] : models"
      :disabled="analysis.isBusy"
      @change="chooseModel"
    />
    <p v-if="operations" class="knows small soft">{{ operations }}</p>
    <p v-if="timeDecreaseLine !== null" class="knows small soft">
      {{
        t(analysis.opened?.isByTimes ? 'analysis.byTimes' : 'analysis.byEntries', { line: timeDecreaseLine })
      }}
    </p>
    <fieldset v-if="checks.length > 1" class="checks button-row">
      <legend class="small soft">{{ t('analysis.checks') }}</legend>
      <label v-for="name in checks" :key="name" class="check">
        <input
          type="checkbox"
          :checked="selectedChecks.includes(name)"
          :disabled="analysis.isBusy"
          @change="toggle(name)"
        />{{ checkTitle(name, null) }}
      </label>
    </fieldset>
    <ChoiceField
      v-if="hasLevels"
      :label="t('analysis.level')"
      :value="analysis.checkOptions.level ?? ''"
      :choices="levels"
      :disabled="analysis.isBusy"
      @change="analysis.setOptions({ level: $event === '' ? null : $event })"
    />
    <div v-if="analysis.model?.begins" class="field">
      <label :for="initialId">{{ t('analysis.initial') }}</label>
      <input
        :id="initialId"
        class="mono"
        autocomplete="off"
        :value="analysis.checkOptions.initial ?? ''"
        :placeholder="t('analysis.initialUsual')"
        :disabled="analysis.isBusy"
        @change="setInitialValue"
      />
    </div>
    <NumberField
      :label="t('analysis.budget')"
      :value="analysis.checkOptions.budgetSeconds"
      :min="0.1"
      :max="86400"
      :unit="t('analysis.secondsEach')"
      :disabled="analysis.isBusy"
      @change="analysis.setOptions({ budgetSeconds: $event ?? 30 })"
    />
    <div v-if="isChanged || analysis.verdicts === null" class="act">
      <button
        class="button primary"
        type="button"
        :disabled="analysis.isBusy || analysis.model === null"
        :title="analysis.model === null ? t('analysis.noModel') : undefined"
        @click="runChecks"
      >
        <Icon name="run" />{{ t('analysis.check') }}
      </button>
    </div>
  </section>
</template>

<style scoped>
.question {
  padding: 8px 0;
  border-bottom: 1px solid var(--line);
}

.knows {
  padding: 0 12px 4px;
}

.checks {
  gap: 0 12px;
  margin: 0;
  padding: 2px 12px;
  border: 0;
}

.checks legend {
  padding: 0;
}

.check input {
  margin: 0;
}

.check {
  display: inline-flex;
  align-items: center;
  gap: 4px;
  min-height: 24px;
}

.act {
  padding: 6px 12px 0;
}
</style>
