<script setup lang="ts">
import { computed } from 'vue'
import { isClose } from '../../../../core/lab/grading/answers.ts'
import type { LabStep } from '../../../../core/lab/lab.ts'
import { formatQuantity } from '../../../../core/lab/run/quantity.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import { guessScale } from './guess-scale.ts'
import { useLabs } from '../../../stores/library/labs.ts'
import GuessScale from './GuessScale.vue'
import Icon from '../../../kit/Icon.vue'
import Prose from '../../../kit/prose/Prose.vue'
import FormulaText from '../../../kit/prose/FormulaText.vue'

/** The learner's answer before the run, beside the result. Nothing is shown without an answer. */
const { step } = defineProps<{ step: LabStep & { readonly kind: 'prediction' | 'question' | 'estimate' } }>()
const labs = useLabs()
const firstAnswer = computed(() => labs.progress.answers[step.id]?.first ?? null)

const prediction = computed(() => {
  if (step.kind === 'estimate') return null
  const chosen = step.options.find(({ id }) => id === firstAnswer.value)
  const correct = step.options.find(({ id }) => id === step.correct)
  return chosen === undefined || correct === undefined ? null : { chosen, correct }
})
const estimate = computed(() => {
  if (step.kind !== 'estimate' || typeof firstAnswer.value !== 'number' || step.measured === undefined)
    return null
  const { theoretical } = step
  const unit = step.unit[currentLanguage.value]
  return {
    isRight: isClose(step, firstAnswer.value, theoretical ?? step.measured),
    theory: theoretical === undefined ? null : `${formatQuantity(theoretical)} ${unit}`,
    scale: guessScale(unit),
    marks: [
      {
        value: firstAnswer.value,
        label: t('labs.you', { value: `${firstAnswer.value} ${unit}` }),
        kind: 'guess',
      },
      {
        value: step.measured,
        label: t('labs.measured', { value: `${formatQuantity(step.measured)} ${unit}` }),
        kind: 'measured',
      },
    ] as const,
  }
})
const isRight = computed(
  () => estimate.value?.isRight ?? prediction.value?.chosen === prediction.value?.correct,
)
</script>

<template>
  <section v-if="prediction || estimate" class="expected">
    <p class="answer" :class="isRight ? 'ok' : 'unknown'">
      <Icon :name="isRight ? 'check' : 'question'" />
      {{ t(isRight ? 'labs.predictionRight' : 'labs.predictionOther') }}
    </p>
    <GuessScale v-if="estimate" :scale="estimate.scale" :marks="estimate.marks" />
    <p v-if="estimate?.theory" class="soft">{{ t('labs.theoretical', { value: estimate.theory }) }}</p>
    <template v-if="prediction">
      <p class="soft">
        <FormulaText :text="t('labs.youSaid', { text: prediction.chosen.text[currentLanguage] })" />
      </p>
      <Prose v-if="prediction.chosen.why" :text="prediction.chosen.why[currentLanguage]" />
      <p v-if="!isRight" class="soft">
        <FormulaText :text="t('labs.itIs', { text: prediction.correct.text[currentLanguage] })" />
      </p>
    </template>
  </section>
</template>

<style scoped>
.expected {
  max-width: 68ch;
  margin-bottom: 14px;
  padding-left: 10px;
  border-left: 3px solid var(--line-strong);
}
</style>
