<script setup lang="ts">
import { computed } from 'vue'
import {
  restartPolicies,
  restartStrategies,
  supervisorBounds,
  supervisorDefaults,
  type SupervisorSettings,
} from '../../../core/recovery/supervisor.ts'
import { t } from '../../kit/text/text.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useEditor } from '../../stores/run/editor.ts'
import DraftChoiceField from './DraftChoiceField.vue'
import DraftNumberField from './DraftNumberField.vue'
import SettingsFold from './SettingsFold.vue'

/** Selects and configures an optional supervisor that restarts nodes. */
const { open } = defineProps<{ open?: boolean }>()
const draft = useDraft()
const editor = useEditor()

type NumberSetting = keyof typeof supervisorBounds
const numberSettings: readonly NumberSetting[] = [
  'intensity',
  'periodMs',
  'backOffMs',
  'backOffMaxMs',
  'resetAfterMs',
]
const supervisor = computed(() => editor.experiment.supervisor ?? null)
const restartChoices = computed(() => [
  { value: '', label: t('supervisor.none') },
  ...restartPolicies.map((value) => ({ value, label: t(`supervisor.${value}`) })),
])
const strategyChoices = computed(() =>
  restartStrategies.map((value) => ({ value, label: t(`supervisor.${value}`) })),
)
const summary = computed(() => {
  if (supervisor.value === null) return t('supervisor.off')
  const { restart, strategy, intensity, periodMs } = supervisor.value
  const restarts = t(`supervisor.saidRestart-${restart}`)
  if (restart === 'never') return restarts
  const others = strategy === 'one-for-one' ? [] : [t(`supervisor.${strategy}`)]
  const bound = t('supervisor.saidBound', { count: intensity, seconds: periodMs / 1000 })
  return [restarts, ...others, bound].join(' · ')
})

/** The initial backoff must not exceed the maximum backoff. */
function boundsOf(
  name: NumberSetting,
  { backOffMs, backOffMaxMs }: SupervisorSettings,
): readonly [number, number] {
  const [min, max] = supervisorBounds[name]
  if (name === 'backOffMs') return [min, Math.min(max, backOffMaxMs)]
  return name === 'backOffMaxMs' ? [Math.max(min, backOffMs), max] : [min, max]
}

function set(change: Partial<SupervisorSettings>): void {
  draft.set({ supervisor: { ...supervisorDefaults, ...supervisor.value, ...change } })
}

function setRestartPolicy(value: string): void {
  const restart = restartPolicies.find((policy) => policy === value)
  if (restart === undefined) draft.set({ supervisor: null })
  else set({ restart })
}
</script>

<template>
  <SettingsFold :title="t('supervisor.title')" :summary="summary" :open="open">
    <DraftChoiceField
      path="supervisor.restart"
      :label="t('supervisor.restart')"
      :value="supervisor?.restart ?? ''"
      :choices="restartChoices"
      @change="setRestartPolicy"
    />
    <template v-if="supervisor !== null && supervisor.restart !== 'never'">
      <DraftChoiceField
        path="supervisor.strategy"
        :label="t('supervisor.strategy')"
        :hint="t('supervisor.strategyHint')"
        :value="supervisor.strategy"
        :choices="strategyChoices"
        @change="(strategy) => set({ strategy: strategy as SupervisorSettings['strategy'] })"
      />
      <DraftNumberField
        v-for="name in numberSettings"
        :key="name"
        :path="`supervisor.${name}`"
        :label="t(`supervisor.${name}`)"
        :value="supervisor[name]"
        :min="boundsOf(name, supervisor)[0]"
        :max="boundsOf(name, supervisor)[1]"
        :unit="name === 'intensity' ? '' : 'ms'"
        :whole="name === 'intensity'"
        @change="(value) => value !== null && set({ [name]: value })"
      />
    </template>
  </SettingsFold>
</template>
