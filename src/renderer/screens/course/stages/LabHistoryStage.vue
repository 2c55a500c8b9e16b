<script setup lang="ts">
import { computed, reactive, shallowRef } from 'vue'
import type { RecordedOperation } from '../../../../core/history/recorded-history.ts'
import type { LabAnswer } from '../../../../core/lab/grading/answers.ts'
import { legalHistory, type HistoryStep } from '../../../../core/lab/lab.ts'
import { operationText } from '../../../../core/history/recorded-text.ts'
import { provideHistory } from '../../../panels/history/shown-history.ts'
import { currentLanguage, localize, t } from '../../../kit/text/text.ts'
import { useNotices } from '../../../stores/ui/notices.ts'
import { useLabs } from '../../../stores/library/labs.ts'
import HistoryLegend from '../../../panels/history/HistoryLegend.vue'
import HistoryTimeline from '../../../panels/history/HistoryTimeline.vue'
import Icon from '../../../kit/Icon.vue'
import Prose from '../../../kit/prose/Prose.vue'
import { useQuery } from '../../../stores/host/use-query.ts'
import ReadFailure from '../../../kit/ReadFailure.vue'

/** A history step's timeline. While the step is the current one, the student answers here. */
const { lab, step, isCurrent } = defineProps<{ lab: string; step: HistoryStep; isCurrent: boolean }>()
const labs = useLabs()
const notices = useNotices()

const isPassed = computed(() => !labs.isHomework && labs.progress.passed.includes(step.id))
/** Those of the first response, so that the verdicts of a later one do not reset the view. */
const operations = shallowRef<RecordedOperation[]>([])
const { data: loaded, error } = useQuery('labs.history', () => [lab, step.id], {
  revision: () => isPassed.value,
  onData(history, before) {
    if (before === undefined)
      operations.value = history.operations.map((one) => ({ ...one, return: one.return ?? Infinity }))
  },
})
const verdicts = computed(() => (isPassed.value ? (loaded.value?.verdicts ?? []) : []))
const opened = computed(() => ({
  name: step.id,
  clock: loaded.value?.clock ?? 'index',
  bands: [],
  operationCount: operations.value.length,
}))
const view = provideHistory(reactive({ operations, verdicts, opened, isBusy: false }))

const lastAnswer = computed(() => labs.progress.answers[step.id]?.last)
/** Once the step is passed, only the button of the accepted answer remains. */
const isLegal = computed(() => isPassed.value && lastAnswer.value === legalHistory)
const selected = computed(() => operationName(isPassed.value ? Number(lastAnswer.value) : view.focused))
const whyWrong = computed(
  () => step.wrongAnswers?.find(({ answer }) => [answer].flat().some((one) => one === lastAnswer.value))?.why,
)
const feedback = computed(() => {
  if (isPassed.value) return t('labs.right')
  if (lastAnswer.value === undefined) return ''
  if (labs.isHomework) {
    const operation = operationName(Number(lastAnswer.value))
    const chosen = operation === null ? t('labHistory.legal') : t('labHistory.blame', { operation })
    return t('labs.homework.chosen', { answer: chosen })
  }
  if (lastAnswer.value === legalHistory) return t('labHistory.notLegal')
  return t('labHistory.notThisOne', { operation: operationName(Number(lastAnswer.value)) ?? '' })
})

function operationName(index: number | null): string | null {
  const operation = operations.value[index ?? -1]
  return operation === undefined ? null : `${operation.process}: ${operationText(operation)}`
}

async function answer(choice: LabAnswer | null): Promise<void> {
  if (choice === null || !isCurrent || isPassed.value) return
  await notices.attempt(() => labs.answer(lab, step.id, choice))
}

function onEnter({ target }: KeyboardEvent): void {
  if (target instanceof HTMLCanvasElement) void answer(view.focused)
}
</script>

<template>
  <section class="history stack" :aria-label="t('step.history')">
    <ReadFailure :error="error" />
    <HistoryTimeline class="timeline" @keydown.enter="onEnter" />
    <HistoryLegend />
    <div class="below">
      <template v-if="isCurrent">
        <p v-if="!isPassed" class="soft">{{ t('labHistory.howTo') }}</p>
        <div class="choices button-row">
          <button
            v-if="!isPassed || selected !== null"
            class="button"
            type="button"
            :aria-disabled="selected === null || isPassed"
            @click="answer(view.focused)"
          >
            {{
              selected === null ? t('labHistory.noSelection') : t('labHistory.blame', { operation: selected })
            }}
          </button>
          <button
            v-if="!isPassed || isLegal"
            class="button"
            type="button"
            data-testid="history-is-legal"
            :aria-disabled="isPassed"
            @click="answer(legalHistory)"
          >
            {{ t('labHistory.legal') }}
          </button>
        </div>
        <p
          class="feedback inline-row"
          :class="labs.isHomework ? 'soft' : isPassed ? 'ok' : 'illegal'"
          role="status"
        >
          <Icon v-if="feedback && !labs.isHomework" :name="isPassed ? 'check' : 'cross'" />{{ feedback }}
        </p>
        <div aria-live="polite" data-testid="why-wrong">
          <Prose v-if="!isPassed && whyWrong" :text="whyWrong[currentLanguage]" />
        </div>
      </template>
      <Prose v-if="isPassed && step.why" :text="step.why[currentLanguage]" />
      <!-- The author's explanation replaces the checker's, whose terms the lab may not have introduced. -->
      <template v-else>
        <p v-for="{ check, sentence } in verdicts" :key="check" class="soft verdict">
          {{ t('labHistory.checker', { verdict: localize(sentence) }) }}
        </p>
      </template>
    </div>
  </section>
</template>

<style scoped>
.history > .timeline {
  flex: 1 1 0;
  min-height: 200px;
}

.below {
  flex: 1 1 0;
  overflow: auto;
  padding: 16px;
}

.choices {
  margin: 8px 0 12px;
}

.choices .button {
  height: auto;
  min-height: 28px;
  max-width: 100%;
  white-space: normal;
}

.choices [aria-disabled='true'] {
  cursor: default;
  opacity: 0.5;
}

.feedback {
  gap: 6px;
  margin-bottom: 8px;
}

.feedback.ok {
  color: var(--ok);
}

.feedback.illegal {
  color: var(--violation);
}

.verdict {
  max-width: 68ch;
}
</style>
