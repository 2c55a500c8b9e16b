<script setup lang="ts">
import { computed } from 'vue'
import { findQuestionStep, titleOf } from '../../../../core/lab/lab-names.ts'
import { scoreText } from '../../../../core/lab/grading/score.ts'
import {
  failureReasons,
  studentRemarks,
  freeTextOf,
  outcomeOf,
  type GradedStep,
  type SubmissionGrade,
} from '../../../../core/lab/grading/submission.ts'
import { freeTextId, pointsForSameText } from '../../../../core/lab/grading/teacher-points.ts'
import { uploaderLabel } from '../../../../core/lab/grading/uploader.ts'
import { parseNumberField, validateNumberInput, type NumberBounds } from '../../../kit/text/number-text.ts'
import { currentLanguage, localize, t } from '../../../kit/text/text.ts'
import { useNotices } from '../../../stores/ui/notices.ts'
import { useClassResults } from './class-results.ts'
import AutosaveInput from '../../../kit/AutosaveInput.vue'
import Icon from '../../../kit/Icon.vue'
import Prose from '../../../kit/prose/Prose.vue'

/** One submission in the class table, and below it its code and each free text with a field for its points. */
const { grade, hasUploaders } = defineProps<{ grade: SubmissionGrade; hasUploaders: boolean }>()
const results = useClassResults()
const notices = useNotices()

const icons = { passed: 'check', notPassed: 'cross', pending: 'question' } as const

const outcome = computed(() => outcomeOf(grade))
const columnCount = computed(() => (hasUploaders ? 7 : 6))
const passedCount = computed(() => grade.steps.filter(({ passed }) => passed).length)
const freeTexts = computed(() => grade.steps.filter((step) => freeTextOf(step) !== null))
const programs = computed(() => grade.steps.filter(({ source }) => source !== undefined))

function questionOf({ step }: GradedStep): string {
  return findQuestionStep(step, grade.lab, results.revisions)?.question[currentLanguage.value] ?? step
}

/** A resubmission does not inherit points, but the teacher need not grade the same text twice. */
function earlierPoints(step: GradedStep): string {
  const entry = pointsForSameText(results.stored.entries, freeTextId(grade, step))
  if (entry === undefined || step.pointsPending === 0) return ''
  return t('grading.earlierPoints', { points: entry.points, max: entry.pointsMax })
}

const pointsText = (step: GradedStep): string => (step.pointsPending > 0 ? '' : String(step.points))
const boundsOf = (step: GradedStep): NumberBounds => ({ min: 0, max: step.pointsMax, optional: true })

/** The points before the edit in progress, by step. A refused text restores them, or its first digit would count. */
const pointsBefore = new Map<string, number | null>()

function onPointsTyped(step: GradedStep, text: string): void {
  if (!pointsBefore.has(step.step)) pointsBefore.set(step.step, step.pointsPending > 0 ? null : step.points)
  const points = parseNumberField(text, boundsOf(step))
  awardPoints(step, points === undefined ? pointsBefore.get(step.step)! : points)
}

function onPointsLeft(step: GradedStep, input: HTMLInputElement): void {
  if (validateNumberInput(input, boundsOf(step)) === undefined)
    input.value = String(pointsBefore.get(step.step) ?? '')
  pointsBefore.delete(step.step)
}

function accept({ target }: Event): void {
  results.acceptRevision(grade.revision, (target as HTMLInputElement).checked).catch(notices.showError)
}

function awardPoints(step: GradedStep, points: number | null): void {
  results
    .givePoints(freeTextId(grade, step), points)
    .catch((error: Error) => notices.showError(t('grading.notStored', { reason: error.message })))
}
</script>

<template>
  <tr class="submission" :data-passed="grade.passed">
    <td v-if="hasUploaders" :title="grade.file">
      {{ grade.uploader ? uploaderLabel(grade.uploader) : '–' }}
    </td>
    <td :title="grade.file">{{ grade.student }}</td>
    <td>{{ grade.studentId ?? '–' }}</td>
    <td>{{ titleOf(grade.lab, results.labs, currentLanguage) }}</td>
    <td class="points">{{ localize(scoreText(grade)) }}</td>
    <td class="result" :class="outcome">
      <Icon :name="icons[outcome]" />
      {{ t('labs.progress', { done: passedCount, of: grade.steps.length }) }}
    </td>
    <td>
      <p v-for="(line, index) in [...failureReasons(grade.steps), ...studentRemarks(grade)]" :key="index">
        {{ localize(line) }}
      </p>
      <label v-if="grade.oldRevision">
        <input type="checkbox" :checked="grade.oldRevision === 'accepted'" @change="accept" />
        {{ t('grading.acceptRevision') }}
      </label>
    </td>
  </tr>
  <tr v-if="programs.length > 0">
    <td :colspan="columnCount">
      <details v-for="{ step, source, items } in programs" :key="step">
        <summary class="soft">{{ t('program.source', { step }) }}</summary>
        <p>{{ localize(items[0]!.sentence) }}</p>
        <pre class="text small">{{ source }}</pre>
      </details>
    </td>
  </tr>
  <tr v-for="step in freeTexts" :key="step.step">
    <td :colspan="columnCount">
      <div class="free-text">
        <Prose class="soft" :text="questionOf(step)" />
        <blockquote class="text">{{ freeTextOf(step) }}</blockquote>
        <label v-if="step.pointsMax > 0" class="give">
          {{ t('grading.givePoints', { max: step.pointsMax }) }}
          <AutosaveInput
            inputmode="decimal"
            :placeholder="t('grading.pending')"
            :value="pointsText(step)"
            @save="(text) => onPointsTyped(step, text)"
            @leave="(input) => onPointsLeft(step, input)"
          />
        </label>
        <p class="soft small">{{ earlierPoints(step) }}</p>
      </div>
    </td>
  </tr>
</template>

<style scoped>
td {
  padding: 6px 16px 6px 0;
  vertical-align: top;
}

.submission td {
  border-top: 1px solid var(--line);
}

.points,
.result {
  white-space: nowrap;
}

.result {
  color: var(--violation);
}

.result.passed {
  color: var(--ok);
}

.result.pending {
  color: var(--text-soft);
}

.free-text {
  max-width: 80ch;
  padding-left: 10px;
  border-left: 3px solid var(--line-strong);
}

.text {
  margin: 4px 0 8px;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}

.give input {
  width: 100px;
  margin-left: 8px;
}
</style>
