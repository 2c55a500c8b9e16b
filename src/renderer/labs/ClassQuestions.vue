<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { classQuestions } from '../../core/lab/class-table.ts'
import type { SubmissionGrade } from '../../core/lab/submission.ts'
import { answerText } from '../../core/lab/lab-names.ts'
import type { Lab } from '../../core/lab/lab.ts'
import { lab as host } from '../api/lab.ts'
import { useNotices } from '../shell/notices.ts'
import { useSpeech } from '../shell/use-speech.ts'
import Icon from '../kit/Icon.vue'
import Prose from '../kit/Prose.vue'

/** What a class believed before the lab told them anything, in the words of the lab; what most got wrong comes first. */
const { grades } = defineProps<{ grades: readonly SubmissionGrade[] }>()
const { t } = useI18n()
const { language } = useSpeech()
const notices = useNotices()

const labs = shallowRef<readonly Lab[]>([])
watch(
  () => [...new Set(grades.map(({ lab }) => lab))].join(' '),
  async (ids) => {
    try {
      const asked = ids.split(' ').filter((id) => id !== '')
      labs.value = await Promise.all(asked.map((id) => host().request('labs.open', id)))
    } catch (problem) {
      notices.complain(problem)
    }
  },
  { immediate: true },
)

const questions = computed(() =>
  classQuestions(grades).flatMap(({ lab: id, step: stepId, count, rightCount, answers }) => {
    const lab = labs.value.find((one) => one.id === id)
    const step = lab?.steps.find((one) => one.id === stepId)
    if (lab === undefined || step === undefined || !('question' in step)) return []
    if (rightCount === null || rightCount === count) return []
    const said = answers.map(({ answer, count: times }) => ({
      text: answerText(step, answer, language.value),
      times,
      isRight: 'correct' in step && step.correct === answer,
    }))
    return [{ key: `${id} ${stepId}`, lab, step, count, right: rightCount, said }]
  }),
)
</script>

<template>
  <section v-if="questions.length > 0" class="questions">
    <h2>{{ t('labs.mostWrong') }}</h2>
    <article v-for="{ key, lab, step, count, right, said } in questions" :key="key" class="question">
      <p class="soft small">{{ lab.title[language] }} · {{ t('labs.rightOf', { right, count }) }}</p>
      <Prose :text="step.question[language]" />
      <ul>
        <li v-for="{ text, times, isRight } in said" :key="text" class="said" :class="{ right: isRight }">
          <span class="mono">{{ times }} ×</span>{{ text }}<Icon v-if="isRight" name="check" />
        </li>
      </ul>
    </article>
  </section>
</template>

<style scoped>
.questions {
  margin-top: 24px;
}

.question {
  max-width: 720px;
  margin: 16px 0;
}

.said {
  display: flex;
  align-items: baseline;
  gap: 8px;
  padding: 2px 0;
}

.said.right {
  color: var(--ok);
}
</style>
