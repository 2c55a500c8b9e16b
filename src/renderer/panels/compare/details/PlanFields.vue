<script setup lang="ts">
/** The rest of a plan: its values, a second setting, the exact number of seeds, the deadline and random faults. */
import { computed } from 'vue'
import type { CampaignPlan } from '../../../../contract/campaign.ts'
import { rowLabel, settingTitle } from '../../../../core/comparison/setting-label.ts'
import { systemIds, type OfferedSetting } from '../../../../core/comparison/varied-settings.ts'
import { settingValues, type SettingValue } from '../../../../core/experiment/setting-value.ts'
import ChoiceField from '../../../kit/ChoiceField.vue'
import NumberField from '../../../kit/NumberField.vue'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import { settingChoices, shownAxes, withAxis, withSeedCount } from '../plan/plan-edits.ts'
import { seedCountOf } from '../plan/use-plan.ts'

const { plan, offered } = defineProps<{ plan: CampaignPlan; offered: readonly OfferedSetting[] }>()
const emit = defineEmits<{ change: [plan: CampaignPlan] }>()

/** The part of the plan for each choice of random faults. */
const randomFaultPlans = {
  none: { swarm: false },
  triggered: { swarm: false, generator: 3 },
  swarm: { swarm: true },
} as const
const randomFaults = computed(() =>
  plan.swarm ? 'swarm' : plan.generator === undefined ? 'none' : 'triggered',
)
const randomFaultChoices = computed(() => [
  { value: 'none', label: t('campaign.nothing') },
  { value: 'triggered', label: t('campaign.triggeredFaults') },
  { value: 'swarm', label: t('campaign.swarm') },
])
const secondAxis = computed(() => shownAxes(plan)[1])
/** Named values are ticked, and others typed. */
const axes = computed(() =>
  plan.grid.map(({ path, values }) => {
    const known =
      path === 'protocol'
        ? systemIds(plan.experiment)
        : (offered.find((one) => one.path === path)?.values ?? [])
    const isNamed =
      known.length > 2 && path !== 'placement' && known.every((value) => typeof value === 'string')
    const choices = [...new Set([...known, ...values])].map((value) => ({
      value,
      label: rowLabel(plan.experiment, [{ path, value }], currentLanguage.value).name,
    }))
    const title = t('comparison.valuesOf', {
      setting: settingTitle(plan.experiment, path, currentLanguage.value),
    })
    return { path, values, title, choices: isNamed ? choices : null }
  }),
)

function setValues(index: number, values: readonly SettingValue[]): void {
  emit('change', { ...plan, grid: plan.grid.with(index, { path: plan.grid[index]!.path, values }) })
}

function toggle(index: number, value: SettingValue): void {
  const { values } = plan.grid[index]!
  setValues(index, values.includes(value) ? values.filter((other) => other !== value) : [...values, value])
}

function setDeadline(deadlineMs: number | null): void {
  const { deadlineMs: _, ...experiment } = plan.experiment
  emit('change', { ...plan, experiment: deadlineMs === null ? experiment : { ...experiment, deadlineMs } })
}

function setRandomFaults(choice: string): void {
  const { generator: _, ...rest } = plan
  emit('change', { ...rest, ...randomFaultPlans[choice as keyof typeof randomFaultPlans] })
}
</script>

<template>
  <div class="form">
    <template v-for="({ path, values, title, choices }, index) in axes" :key="path">
      <div v-if="choices !== null" class="named" role="group" :aria-label="title">
        <span class="soft" aria-hidden="true">{{ title }}</span>
        <label v-for="{ value, label } in choices" :key="String(value)">
          <input
            type="checkbox"
            :checked="values.includes(value)"
            :disabled="values.length === 1 && values.includes(value)"
            @change="toggle(index, value)"
          />
          {{ label }}
        </label>
      </div>
      <label v-else class="field">
        <span class="label">{{ title }}</span>
        <!-- The key keeps progress from resetting what is being typed. -->
        <input
          :key="values.join()"
          class="mono"
          autocomplete="off"
          :defaultValue="values.map(String).join(', ')"
          @change="setValues(index, settingValues(($event.target as HTMLInputElement).value, path))"
        />
      </label>
    </template>
    <ChoiceField
      v-if="plan.grid.length > 0"
      :label="t('campaign.varyToo')"
      :value="plan.grid[secondAxis]?.path ?? ''"
      :choices="settingChoices(plan, offered, secondAxis)"
      @change="emit('change', withAxis(plan, secondAxis, $event, offered))"
    />
    <ChoiceField
      :label="t('campaign.randomFaults')"
      :value="randomFaults"
      :choices="randomFaultChoices"
      @change="setRandomFaults"
    />
    <NumberField
      :label="t('campaign.seeds')"
      :value="seedCountOf(plan)"
      :min="1"
      :max="Math.max(10_000, seedCountOf(plan))"
      whole
      @change="emit('change', withSeedCount(plan, $event!))"
    />
    <NumberField
      :label="t('campaign.deadline')"
      :value="plan.experiment.deadlineMs ?? null"
      :min="1"
      :max="3_600_000"
      :placeholder="t('campaign.automatic')"
      optional
      @change="setDeadline"
    />
  </div>
</template>

<style scoped>
.form {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, max(320px, 40%)), 1fr));
  align-items: center;
  gap: 4px 16px;
  padding: 12px 0;
  border: 1px solid var(--line);
  border-radius: 8px;
  background: var(--panel);
}

.named {
  display: flex;
  flex-wrap: wrap;
  grid-column: 1 / -1;
  gap: 4px 16px;
  padding: 4px 12px;
}

.named label {
  display: flex;
  gap: 6px;
  align-items: center;
  min-height: 24px;
}

.named > span {
  line-height: 24px;
}
</style>
