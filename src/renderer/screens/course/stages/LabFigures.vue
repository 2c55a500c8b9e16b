<script setup lang="ts">
/** The figures that a step checks: of its run on the stage or else its checked run, and of its baseline. */
import { useStyleTag } from '@vueuse/core'
import { computed } from 'vue'
import type { ExperimentStep } from '../../../../core/lab/lab.ts'
import type { StepFocus } from '../../../../core/lab/display/step-focus.ts'
import { figureBars, figureBarsMarkup, figureBarsStyle } from '../../../../core/report/lab/figure-bars.ts'
import { MarkupView } from '../../../kit/drawing/markup-view.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import { useLabs } from '../../../stores/library/labs.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import '../steps/messages.ts'
import { useQuery } from '../../../stores/host/use-query.ts'
import ReadFailure from '../../../kit/ReadFailure.vue'

const { lab, step, focus } = defineProps<{ lab: string; step: ExperimentStep; focus: StepFocus }>()
const labs = useLabs()
const workbench = useWorkbench()
useStyleTag(figureBarsStyle)

const isOnStage = computed(() => workbench.hasRun && workbench.experiment.name === step.experiment.name)
const runId = computed(() => {
  if (!isOnStage.value) return labs.progress.runs[step.id] ?? null
  return workbench.phase === 'done' ? workbench.runId : null
})
const baselineId = computed(() => focus.baseline && labs.progress.runs[focus.baseline.step.id])
const {
  data: figures,
  error,
  pending,
} = useQuery('labs.figures', () => [lab, step.id, runId.value], {
  revision: () => baselineId.value,
})
const markup = computed(() =>
  figureBarsMarkup(figureBars(focus, figures.value ?? { own: null, baseline: null }, currentLanguage.value)),
)
</script>

<template>
  <section
    class="figures"
    data-testid="step-figures"
    tabindex="0"
    :aria-label="t('labStep.title')"
    :aria-busy="pending"
  >
    <ReadFailure :error="error" />
    <MarkupView :markup="markup" />
    <p v-if="runId === null" class="small soft waiting">{{ t('labStep.waiting') }}</p>
    <p v-else-if="!isOnStage" class="small soft waiting">{{ t('labStep.earlier') }}</p>
  </section>
</template>

<style scoped>
.figures {
  overflow: auto;
  padding: 8px 16px 10px;
}

.waiting {
  margin-top: 6px;
}
</style>
