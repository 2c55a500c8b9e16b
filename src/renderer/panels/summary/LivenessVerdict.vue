<script setup lang="ts">
import { computed } from 'vue'
import { livenessOf } from '../../../core/experiment/budget/liveness.ts'
import { isNotRequired, verdictLabel } from '../../../core/narrative/verdict-text.ts'
import TermText from '../../kit/prose/TermText.vue'
import { localize } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

/** The liveness verdict of a finished run whose faults have a recovery bound, whether or not a budget enforces it. */
const workbench = useWorkbench()

const verdict = computed(() => {
  const { experiment, measures, verdicts, phase, protocol } = workbench
  if (phase !== 'done' || protocol === null || measures === null || verdicts === null) return null
  const liveness = livenessOf({ experiment, measures, verdicts })
  return isNotRequired(liveness) ? null : liveness
})
</script>

<template>
  <p v-if="verdict !== null" class="liveness" data-testid="liveness" :data-answer="verdict.answer">
    <strong><TermText :text="localize(verdictLabel(verdict, null))" /></strong>
    <span class="soft">{{ localize(verdict.sentence) }}</span>
  </p>
</template>

<style scoped>
.liveness {
  display: grid;
  margin: 12px 16px 0;
}

strong {
  font-weight: 600;
}

[data-answer='ok'] strong {
  color: var(--ok);
}

[data-answer='illegal'] strong {
  color: var(--violation);
}
</style>
