<script setup lang="ts">
import { computed, nextTick, onMounted, ref, shallowRef, useTemplateRef } from 'vue'
import { isPrediction } from '../../../../core/lab/grading/answers.ts'
import { roundedPoints, pointsOf } from '../../../../core/lab/grading/score.ts'
import type { StepResult } from '../../../../core/lab/grading/step-results.ts'
import { awaitsPractice, studentRemarks } from '../../../../core/lab/grading/submission.ts'
import FormulaText from '../../../kit/prose/FormulaText.vue'
import { currentLanguage, localize, t } from '../../../kit/text/text.ts'
import { useNavigation } from '../../../stores/ui/navigation.ts'
import { useClassResults } from './class-results.ts'
import { useClassRows, type ClassRow } from './class-rows.ts'
import ClassGridRow from './ClassGridRow.vue'
import { stepRoute } from './step-route.ts'
import { stepKind, stepSummary } from './step-words.ts'
import StudentDialog from './StudentDialog.vue'
import { useDrawnRows } from './use-drawn-rows.ts'

/** Students against steps. The arrow keys move between the cells, so the table's body is one stop for Tab. */
const results = useClassResults()
const table = useClassRows()
const navigation = useNavigation()
const body = useTemplateRef('body')
const scroller = useTemplateRef('scroller')

const openKey = ref<string | null>(null)
const openRow = computed(() =>
  table.rows.find(
    ({ key, others }) => key === openKey.value || others.some(({ id }) => openKey.value?.startsWith(id)),
  ),
)
const rows = computed(() =>
  table.rows.map((row) => ({
    ...row,
    cells: table.steps.map(({ step }) => row.grade.steps.find((graded) => graded.step === step.id)),
    remarks: remarksOf(row),
  })),
)

const mean = computed(() => {
  const totals = table.rows.filter(({ grade }) => grade.pointsPending === 0).map(({ grade }) => grade.points)
  return totals.length === 0
    ? null
    : {
        count: totals.length,
        points: Math.round(roundedPoints(totals.reduce((a, b) => a + b) / totals.length) * 10) / 10,
      }
})

/** The remarks name files, and so students. */
function remarksOf({ key: row, grade, others }: ClassRow): string[] {
  const isLate = [grade, ...others].some(({ afterReturn }) => afterReturn === 'unaccepted')
  const ofCells = ['grades.afterReturnRemark', 'grades.changedSinceMark', 'grades.pointsDisputed']
  const remarks = studentRemarks(grade).filter(({ key }) => !ofCells.includes(key))
  const texts = remarks.map((remark) => localize(withShortFile(remark)))
  return [
    ...(others.some(awaitsPractice) ? [t('class.practiceShort')] : []),
    ...(isLate ? [t('class.afterReturnShort')] : []),
    ...(table.unreturned.has(row) ? [t('class.unreturned', { state: table.unreturned.get(row)! })] : []),
    ...(grade.steps.some(({ earlierMark }) => earlierMark) ? [t('class.changedWork')] : []),
    ...(table.hidesNames && texts.length > 0 ? [t('class.hiddenRemarks', { count: texts.length })] : texts),
  ]
}

const labels = computed(() => new Map(table.rows.map(({ grade, name }) => [grade.file, name])))

/** A row has no room for the path of a classmate's file. */
function withShortFile(remark: ReturnType<typeof studentRemarks>[number]): typeof remark {
  const name = labels.value.get(remark.values['file'] as string)
  return name === undefined
    ? remark
    : { ...remark, values: { ...remark.values, file: t('class.fileOf', { name }) } }
}

function passText({ step, count, askedCount, passCount, openCount }: StepResult): string {
  if (step.kind === 'free-text' && pointsOf(step) === 0)
    return t('class.answeredOf', { done: passCount, count: askedCount })
  if (step.kind === 'free-text') return t('class.gradedOf', { done: count - openCount, count })
  const hasRetries =
    'question' in step &&
    !isPrediction(step) &&
    table.revisions.every(({ homework }) => homework === undefined)
  if (hasRetries) return t('class.rightAtFirst', { done: passCount })
  const result = t('question' in step ? 'class.rightOf' : 'class.passedOf', {
    done: passCount,
    count: askedCount,
  })
  return askedCount === count ? result : t('class.ofCurrentStep', { result })
}

function share({ step, count, askedCount, passCount, openCount }: StepResult): string {
  if (step.kind === 'free-text' && pointsOf(step) > 0) return `${(100 * (count - openCount)) / count}%`
  return `${(100 * passCount) / Math.max(askedCount, 1)}%`
}

/** The names are column 0. */
interface Place {
  readonly row: number
  readonly column: number
}

/** Back from a step, it is the cell that was graded last. */
const lastPlace = placeOfCell(results.lastCell)
const visited = shallowRef(lastPlace)
const tabStop = computed(() =>
  visited.value && hasButton(visited.value) ? visited.value : { row: 0, column: 0 },
)
const rowPx = 25
const drawn = useDrawnRows(scroller, rows, rowPx, () => tabStop.value.row)

const moves: { readonly [key: string]: readonly [number, number] } = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
}

function placeOfCell(cell: string): Place | null {
  const [stepId, rowKey] = cell.split('/')
  const row = table.rows.findIndex(({ key }) => key === rowKey)
  const index = table.steps.findIndex(({ step }) => step.id === stepId)
  return row === -1 || index === -1 ? null : { row, column: index + 1 }
}

/** Undefined outside the table. */
function hasButton({ row, column }: Place): boolean | undefined {
  if (rows.value[row] === undefined) return undefined
  const { cells, remarks, others } = rows.value[row]
  return [true, ...cells.map(Boolean), false, remarks.length + others.length > 0][column]
}

/** The rows share their handlers, so that a row is rendered again only if it changes. */
const visit = (row: number, column: number): void => void (visited.value = { row, column })
const open = (key: string): void => void (openKey.value = key)

async function focusAt(place: Place): Promise<void> {
  visited.value = place
  await nextTick()
  body.value?.querySelector<HTMLElement>('[tabindex="0"]')?.focus()
}

function onKeydown(event: KeyboardEvent): void {
  const [down, right] = moves[event.key] ?? []
  if (down === undefined || event.altKey) return
  event.preventDefault()
  let next = tabStop.value
  do next = { row: next.row + down, column: next.column + right! }
  while (hasButton(next) === false)
  if (hasButton(next)) void focusAt(next)
}

onMounted(() => lastPlace && hasButton(lastPlace) && focusAt(lastPlace))
</script>

<template>
  <div ref="scroller" class="scroller">
    <table
      :aria-label="t('labs.grade')"
      :aria-rowcount="rows.length + 1"
      :style="{ '--steps': table.steps.length, '--row': `${rowPx}px` }"
      data-testid="class-grid"
    >
      <thead>
        <tr aria-rowindex="1">
          <th class="student" scope="col">{{ t('labs.student') }}</th>
          <th v-for="result in table.steps" :key="result.step.id" scope="col" class="step">
            <button
              class="head list-button"
              type="button"
              :title="stepSummary(result.step)"
              @click="navigation.go(stepRoute(results.lab, result.step.id))"
            >
              <span class="kind truncate"
                >{{ result.number }}.
                {{ result.step.kind === 'free-text' ? t('class.written') : stepKind(result.step) }}</span
              >
              <span class="two-lines asks"><FormulaText :text="stepSummary(result.step)" /></span>
              <span class="bar" :style="{ '--share': share(result) }" />
              <span class="passes truncate">{{ passText(result) }}</span>
              <span class="two-lines miss" :title="result.miss?.text[currentLanguage]">
                <template v-if="result.miss">
                  <b>{{ t('class.missedBy', { count: result.miss.count }) }}</b>
                  <FormulaText :text="result.miss.text[currentLanguage]" />
                </template>
              </span>
              <span class="max">{{
                pointsOf(result.step) === 0
                  ? t('class.noPoints')
                  : t('class.outOf', { max: pointsOf(result.step) })
              }}</span>
            </button>
          </th>
          <th class="total" scope="col">
            {{ t('class.total') }}
            <span v-if="mean" class="mean" :title="t('class.meanAbout', mean)">{{
              t(mean.count < table.rows.length ? 'class.meanOfSome' : 'class.mean', mean)
            }}</span>
          </th>
          <th class="remarks" scope="col">{{ t('labs.remarks') }}</th>
        </tr>
      </thead>
      <tbody ref="body" @keydown="onKeydown">
        <template v-for="{ row, index, gapPx } in drawn.list" :key="row.key">
          <tr v-if="gapPx > 0" aria-hidden="true" :style="{ height: `${gapPx}px` }" />
          <ClassGridRow
            :row="row"
            :index="index"
            :tab-stop="tabStop.row === index ? tabStop.column : null"
            @visit="visit"
            @open="open"
          />
        </template>
        <tr v-if="drawn.endGapPx > 0" aria-hidden="true" :style="{ height: `${drawn.endGapPx}px` }" />
      </tbody>
    </table>
    <StudentDialog v-if="openRow" :row="openRow" @close="openKey = null" />
  </div>
</template>

<style scoped>
.scroller {
  overflow: auto;
  overflow-anchor: none;
  scroll-padding: 160px 0 4px 200px;
}

table {
  min-width: calc(440px + var(--steps) * 96px);
  max-width: calc(800px + var(--steps) * 200px);
  border-collapse: separate;
  border-spacing: 0;
  table-layout: fixed;
}

thead th {
  position: sticky;
  top: 0;
  z-index: 2;
  height: 100%;
  padding: 4px 6px;
  border-bottom: 1px solid var(--line-strong);
  background: var(--ground);
  vertical-align: bottom;
}

thead .step {
  padding: 0;
}

thead .student {
  left: 0;
  z-index: 3;
  width: 184px;
}

.total {
  width: 96px;
  padding-right: 12px;
  text-align: right;
  white-space: nowrap;
}

.remarks {
  width: 13%;
}

.head {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  width: 100%;
  padding: 4px 5px;
  border-radius: 4px 4px 0 0;
  font-weight: 400;
  line-height: 15px;
}

.kind {
  color: var(--text);
  font-size: 12px;
  font-weight: 600;
  line-height: 18px;
}

.asks,
.miss {
  height: 30px;
  overflow-wrap: break-word;
}

.bar {
  height: 4px;
  margin: 4px 0 2px;
  border-radius: 2px;
  background: linear-gradient(to right, var(--ok) var(--share), var(--line) var(--share));
}

.passes {
  color: var(--text);
  font-weight: 600;
}

.miss b {
  margin-right: 4px;
  color: var(--violation);
}

.miss {
  height: 45px;
  -webkit-line-clamp: 3;
}

.max {
  margin-top: 2px;
  color: var(--text-faint);
  text-align: center;
}

.mean {
  display: block;
  font-weight: 400;
}
</style>
