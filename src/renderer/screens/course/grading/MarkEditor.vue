<script setup lang="ts">
import { computed, nextTick, onMounted, ref, shallowRef, useTemplateRef, watch } from 'vue'
import {
  commentLengthMax,
  feedbackOf,
  isSameFeedback,
  markerOf,
  noFeedback,
  type Feedback,
} from '../../../../core/lab/grading/marks.ts'
import { roundedPoints } from '../../../../core/lab/grading/score.ts'
import { parseNumberField } from '../../../kit/text/number-text.ts'
import { t } from '../../../kit/text/text.ts'
import { useClassMarks, type StudentStep } from './class-marks.ts'

type Student = StudentStep & { readonly key: string }

/** The points and the comment of one student's step. The field of the points has the focus, and takes all shortcuts. */
const { student, students } = defineProps<{
  student: Student
  students: readonly Student[]
  nextLabel: string
  hasNext: boolean
}>()
const emit = defineEmits<{ next: []; move: [by: number]; leave: [] }>()
const marks = useClassMarks()
const field = useTemplateRef('field')
const forOne = useTemplateRef('forOneButton')

/** The keys of the comments that can be reused. K keeps an earlier mark. */
const letters = 'abcdefghij'
/** Letters that follow each other within this time are a word. */
const wordGapMsMax = 800
const hints = {
  Enter: 'class.keyNext',
  Tab: 'class.keyComment',
  '↑ ↓': 'class.keyMove',
  Esc: 'class.keyClass',
}
const subject = `${student.grade.lab}/${student.graded.step}/${student.graded.pointsMax}`

/** Unlike `student`, it follows each letter of the comment. */
const graded = computed(() => {
  const own = marks.sheets.filter(({ submission }) => submission === student.grade.id)
  return markerOf(own)(student.grade).steps.find(({ step }) => step === student.graded.step)!
})
const feedback = computed(() => feedbackOf(graded.value))
const automatic = computed(() => graded.value.computed ?? graded.value)
const isComputed = computed(() => automatic.value.pointsPending === 0)

/** The text of the points while it is being typed. */
const typed = ref<string | null>(null)
const typedPoints = computed(() =>
  parseNumberField(typed.value ?? '', { min: 0, max: graded.value.pointsMax, optional: true }),
)
/** The mark before the keys that have been pressed in the field of the points. */
let beforeTyping: Feedback | null = null
/** The last key there, if it reused a comment. */
let lastLetter: { readonly key: string; readonly atMs: number } | null = null
/** The mark that the student had when their turn began. */
const arrival = shallowRef<Feedback>(noFeedback)
/** The comment and the points that an edit began with, until the teacher has said whom it is for. */
const shared = shallowRef<Feedback>(noFeedback)
/** In the order of their first use. One that is no longer used stays, so that the others keep their keys. */
const reusable = computed({
  get: () => marks.reusable.get(subject) ?? [],
  set: (list) => marks.reusable.set(subject, list),
})
const wasRefused = ref(false)
const canUndo = computed(
  () => !isSameFeedback(arrival.value, noFeedback) && !isSameFeedback(arrival.value, feedback.value),
)

/** The other students by their feedback, which no letter of this comment changes. */
const classmates = computed(() =>
  Map.groupBy(
    students.filter(({ key }) => key !== student.key),
    (other) => keyOf(feedbackOf(other.graded)),
  ),
)
const keyOf = ({ points, comment }: Feedback): string => `${points} ${comment}`
const classmatesWith = (given: Feedback): Student[] => classmates.value.get(keyOf(given)) ?? []
const sharers = computed(() => {
  const isEdited =
    shared.value.comment !== '' &&
    feedback.value.comment !== '' &&
    !isSameFeedback(shared.value, feedback.value)
  return isEdited ? classmatesWith(shared.value) : []
})
const offered = computed(() =>
  reusable.value.map((given) => ({
    given,
    count: classmatesWith(given).length + Number(isSameFeedback(given, feedback.value)),
  })),
)
const quickPoints = computed(() => {
  const { pointsMax } = graded.value
  const whole = Number.isInteger(pointsMax) && pointsMax <= 5
  return whole ? [...Array(pointsMax + 1).keys()] : [0, roundedPoints(pointsMax / 2), pointsMax]
})
const earlier = computed(() => graded.value.earlierMark)
/** The earlier mark stays in view while the new one is typed. */
const shownEarlier = shallowRef<Student['graded']['earlierMark']>()

function give(change: Partial<Feedback>): void {
  marks.mark([{ grade: student.grade, graded: graded.value }], change)
}

/** A refused text restores the whole mark, or its first digit or letter would count. */
function onPointsTyped(text: string): void {
  beforeTyping ??= feedback.value
  typed.value = text
  lastLetter = null
  const points = typedPoints.value
  wasRefused.value = points === undefined
  if (points === undefined) {
    if (!isSameFeedback(beforeTyping, feedback.value)) give((shared.value = beforeTyping))
  } else if (points !== feedback.value.points)
    give({ points: points === null ? null : roundedPoints(points) })
}

function endTyping(): void {
  typed.value = beforeTyping = lastLetter = null
}

function choose(change: Partial<Feedback>): void {
  endTyping()
  wasRefused.value = false
  give(change)
  focus()
}

function reuse({ points, comment }: Feedback): void {
  shared.value = { points, comment }
  choose(shared.value)
}

function settle(forWhom: 'one' | 'all'): void {
  const [before, after] = [shared.value, feedback.value]
  if (forWhom === 'all') {
    marks.mark(sharers.value, after)
    reusable.value = reusable.value.flatMap((given) =>
      isSameFeedback(given, after) ? [] : isSameFeedback(given, before) ? after : given,
    )
  }
  shared.value = after
  focus()
}

/** An edit of a shared comment is settled first. */
function goOn(): void {
  if (sharers.value.length > 0) forOne.value?.focus()
  else if (typedPoints.value !== undefined) emit('next')
}

function onPointsKey(event: KeyboardEvent): void {
  const key = event.key.toLowerCase()
  if (event.altKey || event.isComposing) return
  if (event.ctrlKey || event.metaKey) {
    if (key !== 'z') return
    if (!isSameFeedback(arrival.value, feedback.value)) reuse(arrival.value)
  } else if (key === 'enter') goOn()
  else if (key === 'arrowdown' || key === 'arrowup') emit('move', key === 'arrowdown' ? 1 : -1)
  else if (key === 'escape') emit('leave')
  else if (!onLetter(event)) return
  event.preventDefault()
}

/** A letter by itself reuses a comment. Within a word, it is text that was meant for the comment, and is refused. */
function onLetter({ key, timeStamp }: KeyboardEvent): boolean {
  if (!/^[a-z]$/i.test(key) || (typed.value ?? '') !== '') return false
  if (lastLetter !== null && timeStamp - lastLetter.atMs < wordGapMsMax) {
    onPointsTyped(lastLetter.key + key)
    return true
  }
  const given = key.toLowerCase() === 'k' ? earlier.value : reusable.value[letters.indexOf(key.toLowerCase())]
  if (given === undefined) return false
  const before = beforeTyping ?? feedback.value
  reuse(given)
  beforeTyping = before
  lastLetter = { key, atMs: timeStamp }
  return true
}

function onCommentKey(event: KeyboardEvent): void {
  if (event.isComposing) return
  if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) goOn()
  else if (event.key === 'Escape') focus()
  else return
  event.preventDefault()
}

const comment = computed({ get: () => feedback.value.comment, set: (text) => give({ comment: text }) })

function focus(): void {
  field.value?.focus()
  void nextTick(() => field.value?.select())
}

/** A comment that its only student's edit has left unused gives its key to the edited one. */
function addNewComments(): void {
  const inUse = new Map(
    students.map((other) => feedbackOf(other.graded)).map((given) => [keyOf(given), given]),
  )
  const added = [...inUse.values()].filter(
    (given) => given.comment.trim() !== '' && !reusable.value.some((known) => isSameFeedback(known, given)),
  )
  const isEdited = (given: Feedback): boolean =>
    isSameFeedback(given, shared.value) && !inUse.has(keyOf(given))
  reusable.value = [
    ...reusable.value.map((given) => (isEdited(given) ? (added.shift() ?? given) : given)),
    ...added,
  ]
}

watch(
  () => student.key,
  () => {
    endTyping()
    wasRefused.value = false
    addNewComments()
    shared.value = arrival.value = feedback.value
    shownEarlier.value = graded.value.earlierMark
    void nextTick(focus)
  },
  { immediate: true },
)
onMounted(focus)
defineExpose({ focus })
</script>

<template>
  <div class="mark-editor flex-column" data-testid="mark">
    <div v-if="shownEarlier" class="flag wrapping-row" data-testid="earlier-mark">
      <p class="grow">
        <strong>{{
          t('class.earlier', {
            change: shownEarlier.change,
            points: shownEarlier.points ?? 'none',
            max: graded.pointsMax,
          })
        }}</strong>
        <span class="two-lines" :title="shownEarlier.comment">{{ shownEarlier.comment }}</span>
      </p>
      <template v-if="earlier">
        <button class="button" type="button" @click="reuse(earlier)">
          {{ t('class.keep') }}<kbd class="key">K</kbd>
        </button>
        <button v-if="isComputed" class="button" type="button" @click="choose(noFeedback)">
          {{ t('class.discard') }}
        </button>
      </template>
    </div>
    <p v-if="graded.disputedPoints" class="flag">
      {{ t('class.disputed', { points: graded.disputedPoints.join(' / ') }) }}
    </p>
    <div class="wrapping-row">
      <label class="inline-row">
        <strong>{{ t('grading.points') }}</strong>
        <input
          ref="field"
          class="points"
          type="text"
          inputmode="decimal"
          autocomplete="off"
          data-testid="points"
          :value="typed ?? feedback.points ?? ''"
          :placeholder="isComputed ? String(automatic.points) : ''"
          :aria-invalid="typedPoints === undefined"
          @input="onPointsTyped(($event.target as HTMLInputElement).value)"
          @keydown="onPointsKey"
          @blur="endTyping"
        />
        / {{ graded.pointsMax }}
      </label>
      <span class="segments" role="group" :aria-label="t('grading.points')">
        <button
          v-for="points in quickPoints"
          :key="points"
          class="segment"
          type="button"
          tabindex="-1"
          :aria-pressed="graded.pointsPending === 0 && graded.points === points"
          @click="choose({ points })"
        >
          {{ points }}
        </button>
      </span>
    </div>
    <p v-if="wasRefused" class="refused small" role="alert">
      {{ t('class.pointsRefused', { max: graded.pointsMax }) }}
    </p>
    <textarea
      v-model="comment"
      rows="2"
      :maxlength="commentLengthMax"
      :aria-label="t('class.comment')"
      :placeholder="t('class.commentAbout')"
      @keydown="onCommentKey"
      @blur="marks.save"
    />
    <div v-if="sharers.length > 0" class="flag wrapping-row" role="alert" data-testid="shared-edit">
      <span class="question">{{ t('class.sharedEdit', { count: sharers.length }) }}</span>
      <button ref="forOneButton" class="button" type="button" @click="settle('one')">
        {{ t('class.forOne') }}
      </button>
      <button class="button" type="button" @click="settle('all')">
        {{ t('class.forAll', { count: sharers.length + 1 }) }}
      </button>
    </div>
    <div class="inline-row">
      <p class="grow soft small" data-testid="computed">
        <template v-if="isComputed && graded.pointsMax > 0">
          {{ t('class.computed', { points: automatic.points, max: graded.pointsMax }) }}
          <button
            v-if="graded.computed"
            class="underlined-link"
            type="button"
            @click="choose({ points: null })"
          >
            {{ t('class.restore') }}
          </button>
        </template>
        <button
          v-if="canUndo"
          class="underlined-link undo"
          type="button"
          :title="arrival.comment"
          @click="reuse(arrival)"
        >
          {{ t('class.undo', { points: arrival.points ?? 'none' }) }}
        </button>
      </p>
      <button class="button primary" type="button" :disabled="!hasNext" @click="goOn">{{ nextLabel }}</button>
    </div>
    <ul class="fill reusable" :aria-label="t('class.reuse')">
      <li v-for="({ given, count }, index) in offered" :key="index">
        <button
          class="list-button inline-row"
          type="button"
          :aria-pressed="isSameFeedback(given, feedback)"
          :title="given.comment"
          @click="reuse(given)"
        >
          <kbd v-if="letters[index]" class="key">{{ letters[index].toUpperCase() }}</kbd>
          <b v-if="given.points !== null">{{
            t('grading.stepPoints', { points: given.points, max: graded.pointsMax })
          }}</b>
          <span class="grow truncate">{{ given.comment }}</span>
          <span class="soft small">{{ t('class.uses', { count }) }}</span>
        </button>
      </li>
      <li v-if="offered.length === 0" class="soft small">{{ t('class.reuseAbout') }}</li>
    </ul>
    <p class="soft small hints">
      <span v-for="(word, keys) in hints" :key="word"><kbd class="key">{{ keys }}</kbd> {{ t(word) }}</span>
    </p>
  </div>
</template>

<style scoped>
.mark-editor {
  gap: 6px;
  padding: 10px 16px 8px;
  overflow: auto;
  border-top: 1px solid var(--line);
  background: var(--panel);
}

.mark-editor > :not(.reusable) {
  flex: none;
}

input.points {
  width: 64px;
  font-size: 16px;
  font-weight: 600;
  text-align: center;
}

.segments {
  margin-left: auto;
}

.flag {
  gap: 4px 8px;
  padding: 6px 10px;
  border-radius: 6px;
  background: var(--wait-ground);
  overflow-wrap: anywhere;
}

.undo {
  display: block;
}

.question {
  width: 100%;
}

.refused {
  color: var(--violation);
}

.reusable {
  min-height: 26px;
  overflow: auto;
}

.reusable button {
  width: 100%;
  height: 26px;
  padding: 0 4px;
  border-radius: 4px;
  outline-offset: -2px;
  white-space: nowrap;
}

.reusable [aria-pressed='true'] {
  background: var(--accent-ground);
}

.hints {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 12px;
}
</style>
