<script setup lang="ts">
import { scoreText } from '../../../../core/lab/grading/score.ts'
import type { GradedStep } from '../../../../core/lab/grading/submission.ts'
import { currentLanguage, localize, t } from '../../../kit/text/text.ts'
import { useNavigation } from '../../../stores/ui/navigation.ts'
import { useClassResults } from './class-results.ts'
import type { ClassRow } from './class-rows.ts'
import { stepRoute } from './step-route.ts'
import StepPoints from './StepPoints.vue'

/** One student of the class's grid. */
const { index, tabStop } = defineProps<{
  row: ClassRow & { readonly cells: readonly (GradedStep | undefined)[]; readonly remarks: readonly string[] }
  index: number
  /** The column that Tab reaches, if that is in this row. */
  tabStop: number | null
}>()
const emit = defineEmits<{ visit: [row: number, column: number]; open: [key: string] }>()
const results = useClassResults()
const navigation = useNavigation()

const tabIndexAt = (column: number): number => (column === tabStop ? 0 : -1)

function onFocus({ target }: FocusEvent): void {
  emit('visit', index, (target as HTMLElement).closest<HTMLTableCellElement>('td, th')!.cellIndex)
}

function cellTitle({ step, review, comment, rule }: GradedStep): string {
  const name = t('lab.step', { number: review?.number ?? step })
  return [
    rule ? t(`grades.rule.${rule}`, { name }) : [],
    ...(review?.misses ?? []).map((miss) => miss[currentLanguage.value]),
    comment ?? [],
  ]
    .flat()
    .join('\n')
}
</script>

<template>
  <tr :aria-rowindex="index + 2" :data-passed="row.grade.passed" @focusin="onFocus">
    <th class="student" scope="row">
      <button
        class="truncate list-button"
        type="button"
        :tabindex="tabIndexAt(0)"
        :title="row.label"
        @click="emit('open', row.key)"
      >
        {{ row.name }} <span class="soft small">{{ row.detail }}</span>
      </button>
    </th>
    <td v-for="(graded, step) in row.cells" :key="step">
      <button
        v-if="graded"
        class="cell"
        type="button"
        :tabindex="tabIndexAt(step + 1)"
        :data-cell="`${graded.step}/${row.key}`"
        :title="cellTitle(graded)"
        @click="navigation.go(stepRoute(results.lab, graded.step, row.key))"
      >
        <StepPoints :graded="graded" />
      </button>
    </td>
    <td class="total" :title="localize(scoreText(row.grade))" data-testid="total">
      <b>{{ row.grade.points }}</b>
      <span v-if="row.grade.pointsPending > 0" class="pending"> + ?</span>
      <span class="soft"> / {{ row.grade.pointsMax }}</span>
    </td>
    <td>
      <button
        v-if="row.remarks.length + row.others.length > 0"
        class="truncate list-button small"
        :class="row.remarks.length > 0 ? 'notable' : 'soft'"
        type="button"
        :tabindex="tabIndexAt(row.cells.length + 2)"
        :title="row.remarks.join('\n')"
        @click="emit('open', row.key)"
      >
        {{ row.remarks.join(' ') || t('class.resubmitted', { count: row.others.length + 1 }) }}
      </button>
    </td>
  </tr>
</template>

<style scoped>
td,
th {
  height: var(--row);
  padding-block: 0;
}

.student {
  position: sticky;
  left: 0;
  z-index: 1;
  background: var(--ground);
  color: var(--text);
  font-size: var(--size-text);
  font-weight: 400;
}

tr:is(:hover, :focus-within) > * {
  background: var(--hover);
}

tr button {
  display: block;
  width: 100%;
  height: 24px;
  padding: 0 5px;
  outline-offset: -2px;
}

tr .cell {
  padding: 0 1px;
}

.total {
  padding-right: 12px;
  text-align: right;
  white-space: nowrap;
}

.pending {
  color: var(--accent);
}

.notable {
  color: var(--wait);
}
</style>
