<script setup lang="ts">
import { computed, onMounted, useTemplateRef } from 'vue'
import type { Lab, LabStep } from '../../../core/lab/lab.ts'
import { isScored } from '../../../core/lab/score.ts'
import { currentLanguage, t } from '../../kit/text.ts'
import { useLabs } from '../../stores/library/labs.ts'
import LabEstimate from './LabEstimate.vue'
import LabExperiment from './LabExperiment.vue'
import LabExplanation from './LabExplanation.vue'
import LabFreeText from './LabFreeText.vue'
import LabHistory from './LabHistory.vue'
import LabNumber from './LabNumber.vue'
import LabObservation from './LabObservation.vue'
import LabProgramming from './LabProgramming.vue'
import LabQuestion from './LabQuestion.vue'
import LabSubmitForm from './LabSubmitForm.vue'
import Prose from '../../kit/Prose.vue'

/** The content of one lab step, and its Next button. */
const { lab, step } = defineProps<{ lab: Lab; step: LabStep }>()
const index = defineModel<number>({ required: true })
const labs = useLabs()

/** Focus the body, so that keyboard navigation continues here and the run's shortcuts are not captured by a button. */
const body = useTemplateRef<HTMLElement>('body')
// A long first step would scroll the lab's title out of view.
onMounted(() => body.value?.focus({ preventScroll: index.value === 0 }))

const isLast = computed(() => index.value === lab.steps.length - 1)
/** Whether the step still waits for an answer or a run. */
const isPending = computed(() => isScored(step) && !labs.progress.passed.includes(step.id))
</script>

<template>
  <div ref="body" class="body" role="group" tabindex="-1" :aria-label="t(`step.${step.kind}`)">
    <Prose v-if="step.kind === 'story'" :text="step.text[currentLanguage]" />
    <LabQuestion
      v-else-if="step.kind === 'prediction' || step.kind === 'question'"
      :lab="lab.id"
      :step="step"
    />
    <LabNumber v-else-if="step.kind === 'number'" :lab="lab.id" :step="step" />
    <LabEstimate v-else-if="step.kind === 'estimate'" :lab="lab.id" :step="step" @saved="index++" />
    <LabExperiment v-else-if="step.kind === 'experiment'" :lab="lab.id" :step="step" />
    <LabObservation v-else-if="step.kind === 'observation'" :lab="lab" :step="step" />
    <LabHistory v-else-if="step.kind === 'history'" :step="step" />
    <LabProgramming v-else-if="step.kind === 'programming'" :step="step" />
    <LabFreeText v-else-if="step.kind === 'free-text'" :lab="lab.id" :step="step" />
    <LabExplanation v-else-if="step.kind === 'explanation'" :lab="lab" :step="step" @go="index = $event" />
    <Prose
      v-if="index === 0 && lab.systemModel"
      class="model"
      :text="`**${t('labs.systemModel')}**\n\n${lab.systemModel[currentLanguage]}`"
    />
    <button
      v-if="!isLast"
      class="button next"
      :class="{ primary: !isPending }"
      type="button"
      @click="index++"
    >
      {{ t('labs.next') }}
    </button>
    <LabSubmitForm v-else-if="step.kind !== 'explanation'" :lab="lab" />
  </div>
</template>

<style scoped>
.body {
  outline: none;
}

.model {
  margin-top: 12px;
  padding-left: 10px;
  border-left: 3px solid var(--line-strong);
  color: var(--text-soft);
}

.next {
  margin-top: 16px;
}
</style>
