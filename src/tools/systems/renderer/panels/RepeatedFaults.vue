<script setup lang="ts">
/** Adds a schedule of repeated faults to a Maelstrom experiment, as `faultline maelstrom test --nemesis` makes it. */
import { computed, ref } from 'vue'
import {
  maelstromRanges,
  maelstromSettings,
  nemeses,
  nemesisIntervalMin,
  nemesisOnLinks,
  type Nemesis,
} from '../../../../core/model/external/maelstrom-settings.ts'
import { apiClient } from '../../../../renderer/api/api-client.ts'
import NumberField from '../../../../renderer/kit/NumberField.vue'
import { t } from '../../../../renderer/kit/text/text.ts'
import { useStoredForm } from '../../../../renderer/kit/use-stored-form.ts'
import { useDraft } from '../../../../renderer/stores/experiment/draft.ts'
import SettingsFold from '../../../../renderer/panels/experiment/SettingsFold.vue'

const draft = useDraft()
const form = useStoredForm('repeatedFaults', { kinds: [] as Nemesis[], intervalSeconds: 3 })
const refusal = ref('')
const conflict = computed(() => {
  const { kinds, intervalSeconds } = form.value
  const onLinks = nemesisOnLinks(kinds)
  if (draft.experiment.nodes === 1 && onLinks !== undefined)
    return t('processes.needsTwoNodes', { nemesis: t(`processes.nemesis-${onLinks}`) })
  const min = nemesisIntervalMin(kinds, draft.experiment.durationSeconds)
  return intervalSeconds < min ? t('processes.intervalTooShort', { min }) : ''
})

async function add(): Promise<void> {
  const { nodes, durationSeconds } = draft.experiment
  const { workload, topology } = maelstromSettings(draft.experiment)!
  try {
    const { faults } = await apiClient().request('maelstrom.experiment', {
      workload,
      topology,
      nodeCount: nodes,
      timeLimit: durationSeconds,
      nemesis: nemeses.filter((kind) => form.value.kinds.includes(kind)),
      nemesisInterval: form.value.intervalSeconds,
      // These do not affect the schedule.
      rate: 1,
      latency: 0,
      recoveryTime: 0,
    })
    refusal.value = faults.length === 0 ? t('processes.intervalTooLong') : ''
    draft.set({ faults: [...draft.experiment.faults, ...faults] })
  } catch (error) {
    refusal.value = (error as Error).message
  }
}
</script>

<template>
  <SettingsFold :title="t('processes.nemesis')" summary="">
    <div class="section kinds button-row" role="group" :aria-label="t('processes.nemesis')">
      <label v-for="kind in nemeses" :key="kind" class="inline-row">
        <input v-model="form.kinds" type="checkbox" :value="kind" />
        {{ t(`processes.nemesis-${kind}`) }}
      </label>
    </div>
    <NumberField
      :label="t('processes.nemesisInterval')"
      :value="form.intervalSeconds"
      unit="s"
      v-bind="maelstromRanges.nemesisInterval"
      @change="form.intervalSeconds = $event ?? form.intervalSeconds"
    />
    <p v-if="conflict || refusal" class="section wrong" role="alert">{{ conflict || refusal }}</p>
    <p class="section">
      <button
        class="button"
        type="button"
        :disabled="form.kinds.length === 0 || conflict !== ''"
        @click="add"
      >
        {{ t('processes.addFaults') }}
      </button>
    </p>
  </SettingsFold>
</template>

<style scoped>
.kinds {
  gap: 4px 12px;
}

.kinds label {
  gap: 4px;
  min-height: 24px;
}
</style>
