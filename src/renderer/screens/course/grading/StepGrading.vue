<script setup lang="ts">
import { computed, onBeforeUnmount, provide, ref, useTemplateRef, watch } from 'vue'
import { askedLab } from '../../../../core/lab/grading/asked-lab.ts'
import { needsTeacher, type StepResult } from '../../../../core/lab/grading/step-results.ts'
import { findHandout, findRevision } from '../../../../core/lab/revision.ts'
import Icon from '../../../kit/Icon.vue'
import { t } from '../../../kit/text/text.ts'
import { useNavigation } from '../../../stores/ui/navigation.ts'
import { usePlace } from '../../../stores/ui/place.ts'
import { useClassMarks } from './class-marks.ts'
import { useClassResults } from './class-results.ts'
import { useClassRows } from './class-rows.ts'
import ClassDialog from './ClassDialog.vue'
import MarkEditor from './MarkEditor.vue'
import { stepRoute } from './step-route.ts'
import { stepKind, stepSummary } from './step-words.ts'
import StepAnswer from './StepAnswer.vue'
import StepPoints from './StepPoints.vue'
import StepWork from './StepWork.vue'
import { useDrawnRows } from './use-drawn-rows.ts'
import { proseImages } from '../../../kit/prose/prose-images.ts'

/** One step across the class: the students, one student's answer with its mark, and the work that it is about. */
const { result, rowKey } = defineProps<{ result: StepResult; rowKey: string }>()
const results = useClassResults()
const marks = useClassMarks()
const table = useClassRows()
const navigation = useNavigation()
const place = usePlace()
const list = useTemplateRef('list')
const editor = useTemplateRef('editor')

/** The work of this many students is fetched before their turn. */
const aheadCount = 4

const students = computed(() =>
  table.rows.flatMap((row) => {
    const graded = row.grade.steps.find(({ step }) => step === result.step.id)
    return graded === undefined ? [] : { ...row, graded }
  }),
)
const index = computed(() => {
  const named = students.value.findIndex(({ key }) => key === rowKey)
  return named !== -1
    ? named
    : Math.max(
        0,
        students.value.findIndex(({ graded }) => needsTeacher(graded)),
      )
})
const student = computed(() => students.value[index.value]!)
const rowPx = 26
const drawn = useDrawnRows(list, students, rowPx, () => index.value)
/** The revision that the student saw, unless the teacher has corrected the lab since. */
const lab = computed(() => {
  const seen = findRevision(table.revisions, results.lab, student.value.grade.revision)
  const { rule, handout } = student.value.graded
  const asked = rule === 'new' || rule === 'unfit' ? findHandout(table.revisions, handout!) : undefined
  const candidates = [
    ...(asked ? [asked] : []),
    ...(seen?.earlier?.release ? [seen] : []),
    ...table.revisions,
  ]
  return candidates.find(({ steps }) => steps.some(({ id }) => id === result.step.id))!
})
const given = computed(() => askedLab(table.revisions, student.value.grade, result.step.id) ?? lab.value)
provide(proseImages, () => ({ ...lab.value.images, ...given.value.images }))
const hadOpen = result.openCount > 0

/** The students in the order in which Enter reaches them. */
const upcoming = computed(() => {
  const [before, after] = [students.value.slice(0, index.value), students.value.slice(index.value + 1)]
  return hadOpen ? [...after, ...before].filter(({ graded }) => needsTeacher(graded)) : after
})
const nextStep = computed(() =>
  table.steps.find(({ step, openCount }) => openCount > 0 && step.id !== result.step.id),
)
const isDone = computed(() => hadOpen && result.openCount === 0)

const showsDone = ref(false)
const saveState = computed(() =>
  marks.unsaved.length > 0 ? (marks.writeProblem ? 'class.unsaved' : 'class.saving') : 'class.saved',
)
const namesakes = computed(() => Map.groupBy(table.rows, ({ name }) => name))

function show(key: string | undefined): void {
  if (key !== undefined) navigation.go(stepRoute(results.lab, result.step.id, key))
  editor.value?.focus()
}

function openStep(id: string, key?: string): void {
  navigation.go(stepRoute(results.lab, id, key))
}

const toClass = (): void => navigation.go({ view: 'class' })

/** The next step looks the same, so keys that were meant for this one must not reach it. */
function goOn(): void {
  if (isDone.value) showsDone.value = true
  else show(upcoming.value[0]?.key)
}

// The first ungraded student would otherwise change with their first digit.
watch(
  () => student.value.key,
  (key) => {
    void marks.save()
    if (key !== rowKey) place.adjust({ route: stepRoute(results.lab, result.step.id, key) })
    results.lastCell = `${result.step.id}/${key}`
  },
  { immediate: true },
)
watch(
  () => [`${results.lab}/${result.step.id}`, result.unmatchedCount] as const,
  ([key, count]) => results.seenUnmatched.set(key, count),
  { immediate: true },
)
watch(
  [index, list],
  () => list.value?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' }),
  {
    flush: 'post',
  },
)
onBeforeUnmount(() => void marks.save())
</script>

<template>
  <div class="grading">
    <header class="wrapping-row">
      <button class="button quiet" type="button" @click="toClass">
        <Icon name="back" />{{ t('class.toClass') }}
      </button>
      <h1>{{ t('class.stepTitle', { number: result.number, kind: stepKind(result.step) }) }}</h1>
      <nav class="segments" :aria-label="t('class.steps')">
        <button
          v-for="{ step, number, openCount } in table.steps"
          :key="step.id"
          class="segment"
          :class="{ open: openCount > 0 }"
          type="button"
          :aria-pressed="step.id === result.step.id"
          :title="t('text.setting', { title: stepKind(step), value: stepSummary(step) })"
          @click="openStep(step.id, student.key)"
        >
          {{ number }}
        </button>
      </nav>
      <span class="grow soft" role="status" data-testid="step-progress">
        <span v-if="isDone" class="done"
          ><Icon name="check" /> {{ t('class.stepDone', { count: result.count }) }}</span
        >
        <template v-else-if="result.openCount > 0">{{
          t('class.gradedOf', { done: result.count - result.openCount, count: result.count })
        }}</template>
      </span>
      <span class="soft small">{{ t(saveState) }}</span>
      <label class="inline-row names"
        ><input v-model="table.hidesNames" type="checkbox" @change="editor?.focus()" />{{
          t('class.hideNames')
        }}</label
      >
    </header>
    <nav ref="list" class="students" :aria-label="t('class.studentList')">
      <ul v-memo="[drawn, student.key]" :style="{ paddingBottom: `${drawn.endGapPx}px` }">
        <li
          v-for="{ row: { key, name, label, graded }, index: at, gapPx } in drawn.list"
          :key="key"
          :style="{ height: `${rowPx}px`, marginTop: `${gapPx}px` }"
          :aria-posinset="at + 1"
          :aria-setsize="students.length"
        >
          <button
            class="list-button inline-row"
            type="button"
            :tabindex="key === student.key ? 0 : -1"
            :aria-current="key === student.key || undefined"
            :title="label"
            @click="show(key)"
          >
            <span class="grow truncate">{{ namesakes.get(name)!.length > 1 ? label : name }}</span
            ><StepPoints class="points" :graded="graded" />
          </button>
        </li>
      </ul>
    </nav>
    <section class="answer-pane flex-column" :aria-label="student.name">
      <StepAnswer :key="student.key" class="given" :row="student" :graded="student.graded" :lab="lab" />
      <MarkEditor
        ref="editor"
        class="editor"
        :student="student"
        :students="students"
        :next-label="t(isDone ? 'class.finishStep' : hadOpen ? 'class.nextOpen' : 'class.nextStudent')"
        :has-next="isDone || upcoming.length > 0"
        @next="goOn"
        @move="(by) => show(students[index + by]?.key)"
        @leave="toClass"
      />
    </section>
    <StepWork
      class="work"
      :row="student"
      :graded="student.graded"
      :lab="lab"
      :given="given"
      :upcoming="upcoming.slice(0, aheadCount)"
      @chosen="editor?.focus()"
    />
    <ClassDialog
      v-if="showsDone"
      :title="t('class.doneTitle', { number: result.number })"
      :about="t('class.doneAbout', { count: result.count })"
      @close="showsDone = false"
    >
      <template #actions>
        <button v-if="nextStep" class="button primary" type="button" @click="openStep(nextStep.step.id)">
          {{ t('class.gradeStep', { number: nextStep.number, count: nextStep.openCount }) }}
        </button>
        <button class="button" :class="{ primary: !nextStep }" type="button" @click="toClass">
          {{ t('class.backToClass') }}
        </button>
      </template>
    </ClassDialog>
  </div>
</template>

<style scoped>
.grading {
  display: grid;
  grid-template: auto minmax(0, 1fr) / minmax(150px, 16%) minmax(320px, 33%) minmax(0, 1fr);
}

header {
  grid-column: 1 / -1;
  gap: 4px 12px;
  padding: 6px 16px 6px 8px;
  border-bottom: 1px solid var(--line);
}

h1 {
  min-width: 200px;
}

.segments {
  flex-wrap: wrap;
}

.segment {
  padding: 0 10px;
}

.segment.open::after {
  content: '';
  position: absolute;
  top: 3px;
  right: 2px;
  border: 3px solid var(--accent);
  border-radius: 50%;
}

.done {
  color: var(--ok);
  font-weight: 600;
}

.done .icon {
  vertical-align: -2px;
}

.names {
  gap: 2px;
}

/* Without containment, each letter of a comment would paint every student's row again. */
.students {
  contain: strict;
  padding: 4px;
  overflow: auto;
  overflow-anchor: none;
  background: var(--panel);
}

.students button {
  width: 100%;
  height: 100%;
  padding: 0 4px 0 8px;
  border-radius: 4px;
  outline-offset: -2px;
}

.students [aria-current] {
  background: var(--accent-ground);
  font-weight: 600;
}

.points {
  flex: none;
  min-width: 72px;
  padding: 0 4px;
  font-weight: 400;
}

.answer-pane {
  overflow: auto;
  border-inline: 1px solid var(--line);
}

/* The mark stays in one place, unless a long answer needs the room. */
.given {
  flex: 1 0 auto;
  max-height: calc(100% - 240px);
  min-height: 140px;
}

.editor {
  flex: 0 1 340px;
  min-height: 240px;
}
</style>
