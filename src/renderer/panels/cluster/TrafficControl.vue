<script setup lang="ts">
/** The rate of the clients' own requests at the playhead. */
import { computed, useId } from 'vue'
import { idleRatePerSecond } from '../../../core/workload/client-timing.ts'
import { inForceAfter } from '../../../core/moves/in-force.ts'
import { t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { useContinue } from '../../stores/actions/use-continue.ts'
import { useInjectionDisabledReason } from '../../stores/actions/use-injection-disabled-reason.ts'

const workbench = useWorkbench()
const { intervene } = useContinue()
const disabledReason = useInjectionDisabledReason()
const notices = useNotices()
const id = useId()

/** Infinity stands for clients that never pause. */
const choiceOf = (rate: number | null): number =>
  rate === null ? Infinity : rate <= idleRatePerSecond ? 0 : rate
const chosen = computed(() => choiceOf(inForceAfter(workbench.experiment, workbench.pastMoves).ratePerSecond))
const choices = computed(() => {
  const initial = choiceOf(workbench.experiment.workload.ratePerSecond)
  return [...new Set([0, 1, 20, 100, initial, chosen.value])].sort((a, b) => a - b)
})

function labelOf(rate: number): string {
  if (rate === Infinity) return t('steer.unlimited')
  return rate === 0 ? t('steer.off') : t('steer.rate', { rate })
}

async function choose({ target }: Event): Promise<void> {
  const rate = Number((target as HTMLSelectElement).value)
  await notices.attempt(() => intervene({ kind: 'traffic', ratePerSecond: rate === Infinity ? null : rate }))
}
</script>

<template>
  <div class="control">
    <label class="soft" :for="id">{{ t('steer.traffic') }}</label>
    <select
      :id="id"
      :value="chosen"
      :disabled="disabledReason !== null"
      :title="disabledReason ?? t('steer.trafficHint')"
      @change="choose"
    >
      <option v-for="rate in choices" :key="rate" :value="rate">{{ labelOf(rate) }}</option>
    </select>
  </div>
</template>

<style scoped>
.control {
  display: flex;
  align-items: center;
  gap: 6px;
}

select {
  width: auto;
}
</style>
