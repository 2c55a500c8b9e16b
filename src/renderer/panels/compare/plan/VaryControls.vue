<script setup lang="ts">
/** "Vary … over … seeds". */
import { computed, useId } from 'vue'
import type { CampaignPlan } from '../../../../contract/campaign.ts'
import type { OfferedSetting } from '../../../../core/comparison/varied-settings.ts'
import { t } from '../../../kit/text/text.ts'
import { settingChoices, shownAxes, withAxis, withSeedCount } from './plan-edits.ts'
import { seedCountOf } from './use-plan.ts'

const { plan, offered } = defineProps<{ plan: CampaignPlan; offered: readonly OfferedSetting[] }>()
const emit = defineEmits<{ change: [plan: CampaignPlan] }>()
const id = useId()

const axis = computed(() => shownAxes(plan)[0])
const groups = computed(() => {
  const choices = settingChoices(plan, offered, axis.value)
  const names = [...new Set(choices.map(({ group }) => group))]
  return names.map((name) => ({ name, choices: choices.filter(({ group }) => group === name) }))
})
const seedCounts = computed(() =>
  [...new Set([1, 10, 20, 50, 100, 1000, seedCountOf(plan)])].sort((a, b) => a - b),
)
const valueOf = (event: Event): string => (event.target as HTMLSelectElement).value
</script>

<template>
  <div class="controls">
    <label class="word" :for="id">{{ t('comparison.vary') }}</label>
    <select
      :id="id"
      :value="plan.grid[axis]?.path ?? ''"
      @change="emit('change', withAxis(plan, axis, valueOf($event), offered))"
    >
      <template v-for="{ name, choices } in groups" :key="name">
        <optgroup v-if="name !== ''" :label="name">
          <option v-for="{ value, label } in choices" :key="value" :value="value">{{ label }}</option>
        </optgroup>
        <template v-else>
          <option v-for="{ value, label } in choices" :key="value" :value="value">{{ label }}</option>
        </template>
      </template>
    </select>
    <span class="word" aria-hidden="true">{{ t('comparison.over') }}</span>
    <select
      :aria-label="t('comparison.report.seeds')"
      :value="seedCountOf(plan)"
      @change="emit('change', withSeedCount(plan, Number(valueOf($event))))"
    >
      <option v-for="count in seedCounts" :key="count" :value="count">
        {{ t('comparison.seeds', { count }) }}
      </option>
    </select>
    <slot />
  </div>
</template>

<style scoped>
.controls {
  display: flex;
  flex-wrap: wrap;
  gap: 6px 10px;
  align-items: center;
}

.word {
  color: var(--text-soft);
  font-size: 14px;
}

.controls select {
  width: auto;
  max-width: 280px;
  min-height: 30px;
  border-radius: 6px;
  field-sizing: content;
}
</style>
