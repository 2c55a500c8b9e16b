<script setup lang="ts">
/** A strategy setting, with a line that says what each value means. The first of a protocol shows all its values. */
import { computed, ref, useId } from 'vue'
import { completeConfig } from '../../../core/protocol/contract.ts'
import { optionOf, type Strategy } from '../../../core/protocol/_parts/strategy.ts'
import { settingsAt } from '../../../core/moves/in-force.ts'
import ChoiceField from '../../kit/ChoiceField.vue'
import { localize, t } from '../../kit/text/text.ts'
import { useOpenComparison } from '../../stores/actions/use-open-comparison.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { useSession } from '../../stores/run/session/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { settingHint } from '../experiment/explanations.ts'
import { useFieldState } from '../experiment/use-field-state.ts'

const { strategy } = defineProps<{ strategy: Strategy; isFirst: boolean }>()
const draft = useDraft()
const editor = useEditor()
const session = useSession()
const workbench = useWorkbench()
const field = useFieldState(() => `config.${strategy.name}`)
const openComparison = useOpenComparison()
const id = useId()

/** The setting is that of the run in progress, and a change is an intervention. */
const isSteered = computed(() => editor.lock === 'steered')
const lockReason = computed(() => {
  if (!isSteered.value) return field.lockReason.value
  return strategy.isFixed ? t('run.startupOnly', { settings: localize(strategy.title) }) : ''
})
/** Why the run refused the last change. */
const refusal = ref('')
/** Counts the refusals, so that the field is drawn again with the value that the run has kept. */
const refusalCount = ref(0)

const value = computed(() => {
  const config = isSteered.value
    ? settingsAt(workbench.experiment, workbench.elapsedUs + 1).config
    : editor.experiment.config
  return completeConfig(editor.protocol!.configFields, config)[strategy.name]!
})
const hint = computed(() => settingHint(editor.protocol!, strategy.name))
/** A number that was typed under All settings is shown after those that the protocol offers. */
const options = computed(() => {
  const initial = completeConfig(editor.protocol!.configFields, editor.experiment.config)[strategy.name]!
  const typed = [...new Set([initial, value.value])].filter((own) =>
    strategy.options.every((option) => option.value !== own),
  )
  const all = [...strategy.options, ...typed.map((own) => optionOf(editor.protocol!, strategy.name, own))]
  return all.map((option) => ({
    setting: option.value,
    value: String(option.value),
    label: localize(option.title),
    meaning: option.meaning === null ? hint.value : localize(option.meaning),
  }))
})
const chosen = computed(() => options.value.find(({ setting }) => setting === value.value)!)

async function choose(text: string): Promise<void> {
  const { setting } = options.value.find((option) => option.value === text)!
  refusal.value = ''
  if (!isSteered.value) return draft.setConfig(strategy.name, setting)
  try {
    await session.intervene({ kind: 'configure', config: { [strategy.name]: setting } })
  } catch (error) {
    refusal.value = (error as Error).message
    refusalCount.value++
  }
}
</script>

<template>
  <div v-if="isFirst" class="strategy" :title="lockReason || undefined">
    <div class="heading">
      <h2 :id="id" :title="hint">{{ localize(strategy.title) }}</h2>
      <button class="all" type="button" @click="openComparison.vary(`config.${strategy.name}`)">
        {{ t('comparison.compareAll', { count: options.length }) }}
      </button>
    </div>
    <div :key="refusalCount" class="options" role="radiogroup" :aria-labelledby="id">
      <label v-for="option in options" :key="option.value" class="option">
        <input
          type="radio"
          :name="id"
          :value="option.value"
          :checked="option === chosen"
          :disabled="lockReason !== ''"
          @change="choose(option.value)"
        />
        <strong>{{ option.label }}</strong>
        <span class="meaning">{{ option.meaning }}</span>
      </label>
    </div>
    <p v-if="isSteered && refusal" class="wrong" role="alert">{{ refusal }}</p>
  </div>
  <div v-else class="strategy">
    <ChoiceField
      :key="refusalCount"
      class="headed"
      :error="isSteered ? refusal : field.error.value"
      :disabled="lockReason !== ''"
      :label="localize(strategy.title)"
      :hint="[hint, lockReason].filter(Boolean).join('\n')"
      :value="chosen.value"
      :choices="options"
      @change="choose"
    />
    <p class="meaning">{{ chosen.meaning }}</p>
  </div>
</template>

<style scoped>
.heading {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  gap: 8px;
  margin-bottom: 6px;
}

.all {
  flex: none;
  padding: 0;
  border: 0;
  background: none;
  color: var(--accent);
  font-size: 12px;
}

.all:hover {
  text-decoration: underline;
}

.options {
  display: flex;
  flex-direction: column;
  gap: 6px;
}

.option {
  display: grid;
  grid-template-columns: auto 1fr;
  column-gap: 10px;
  align-items: center;
  padding: 5px 8px 6px 11px;
  border: 1px solid var(--line);
  border-radius: 6px;
  cursor: pointer;
}

.option:hover {
  background: var(--hover);
}

.option:has(:checked) {
  border-color: var(--accent);
  background: var(--accent-ground);
}

.option:has(:disabled) {
  cursor: default;
}

input {
  grid-row: span 2;
  width: 16px;
  height: 16px;
  margin: 0;
}

strong {
  font-weight: 600;
}

.meaning {
  color: var(--text-soft);
  font-size: 12px;
  line-height: 17px;
}

p.meaning {
  margin-top: 3px;
}
</style>
