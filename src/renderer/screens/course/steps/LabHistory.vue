<script setup lang="ts">
import type { HistoryStep } from '../../../../core/lab/lab.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import Prose from '../../../kit/prose/Prose.vue'

/** The text of a history step. LabHistoryStage shows the history and takes the answer. */
const { step } = defineProps<{ step: HistoryStep }>()
</script>

<template>
  <div>
    <Prose :text="step.question[currentLanguage]" />
    <details>
      <summary class="soft">{{ t('labs.hint') }}</summary>
      <Prose :text="step.hint[currentLanguage]" />
    </details>
  </div>
</template>
