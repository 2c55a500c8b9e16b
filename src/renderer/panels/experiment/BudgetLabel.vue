<script setup lang="ts">
import { computed } from 'vue'
import { budgetOf } from '../../../core/experiment/all-faults.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

/** Shows whether the experiment's faults stay within the protocol's fault model. */
const props = defineProps<{ experiment: Experiment }>()
const workbench = useWorkbench()

const budget = computed(() => {
  const { faults, storm } = props.experiment
  return workbench.protocol === null || (faults.length === 0 && storm === null)
    ? null
    : budgetOf(props.experiment)
})
</script>

<template>
  <div v-if="budget !== null" class="budget" data-testid="budget" :data-budget="budget.kind">
    <strong>{{ t(`budget.${budget.kind}`) }}</strong>
    <p class="small soft">{{ localize(budget.reason) }}</p>
  </div>
</template>

<style scoped>
.budget {
  padding: 4px 12px 8px;
}

strong {
  font-weight: 600;
}

p {
  margin: 2px 0 0;
}
</style>
