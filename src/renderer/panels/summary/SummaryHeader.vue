<script setup lang="ts">
import { computed } from 'vue'
import { answerText, questions, toneOfAnswer } from '../../../core/narrative/result/result-text.ts'
import { formatSummaryLine } from '../../../core/narrative/run-summary.ts'
import TermText from '../../kit/TermText.vue'
import { currentLanguage, t } from '../../kit/text.ts'
import { useRunSummary } from '../../stores/run/run-summary.ts'

/** The run's three answers, which replace the caption in the summary. */
const summaryStore = useRunSummary()
const answers = computed(() => {
  const result = summaryStore.summary?.result
  if (result === undefined) return []
  return questions.map((question) => ({
    question,
    text: answerText(result[question], currentLanguage.value),
    tone: toneOfAnswer(result, question),
  }))
})
const lines = computed(() =>
  (summaryStore.summary?.lines ?? [])
    .map((line) => formatSummaryLine(line, currentLanguage.value))
    .join(t('text.sentenceSeparator')),
)
</script>

<template>
  <div aria-live="polite" data-testid="story-head">
    <dl>
      <template v-for="{ question, text, tone } in answers" :key="question">
        <dt class="soft">{{ t(`result.question.${question}`) }}</dt>
        <dd :class="`answer-${tone}`" :data-testid="`answer-${question}`">{{ text }}</dd>
      </template>
    </dl>
    <span class="soft lines"><TermText :text="lines" /></span>
  </div>
</template>

<style scoped>
dd {
  margin: 0;
  font-weight: 600;
}

.answer-good {
  color: var(--ok);
}

.answer-warning {
  color: var(--unknown);
}

.answer-bad {
  color: var(--violation);
}
</style>
