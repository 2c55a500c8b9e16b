<script setup lang="ts">
/** For Hand out: the goals that homework shows, and that name what a student may have to find, and those that it hides. */
import { computed } from 'vue'
import type { GoalCondition } from '../../../../../core/lab/board/puzzle.ts'
import { termsOfGoal } from '../../../../../core/lab/events/goal-terms.ts'
import type { LabCheck } from '../../../../../core/lab/lab.ts'
import { localize, t } from '../../../../kit/text/text.ts'
import { useLabEditing } from '../editing/use-lab-editing.ts'
import { stepNumberAt } from '../../../../../core/lab/problem/step-number.ts'

const { lab, read } = useLabEditing()

function isRevealing(goal: LabCheck | GoalCondition): boolean {
  const namesValue = goal.kind === 'log' || 'value' in goal || (goal.kind === 'fact' && 'where' in goal)
  return goal.hidden !== true && (goal.kind === 'event' || namesValue)
}

function wordsOf(goal: LabCheck | GoalCondition, all: readonly (LabCheck | GoalCondition)[]): string {
  const [event, terms] = [read(goal.label), termsOfGoal(goal, all)]
  return terms === null ? event : t('eventGoal.withTerms', { event, terms: localize(terms) })
}

function linesOf(isListed: (goal: LabCheck | GoalCondition) => boolean): string[] {
  return lab.value.steps.flatMap(({ checks, goal }, index) => {
    const all = (checks ?? goal ?? []) as readonly (LabCheck | GoalCondition)[]
    const goals = all.filter(isListed)
    const problem = goals.map((one) => wordsOf(one, all)).join(' · ')
    return goals.length === 0
      ? []
      : t('handout.inStep', { number: stepNumberAt(lab.value.steps, index), problem })
  })
}

const notes = computed(() =>
  [
    { id: 'revealing-goals', lead: t('labEditor.revealing'), lines: linesOf(isRevealing) },
    { id: 'hidden-goals', lead: t('labEditor.hiddenGoals'), lines: linesOf(({ hidden }) => hidden === true) },
  ].filter(({ lines }) => lines.length > 0),
)
</script>

<template>
  <div v-for="{ id, lead, lines } in notes" :key="id" class="note" :data-testid="id">
    <p>{{ lead }}</p>
    <ul>
      <li v-for="line in lines" :key="line">{{ line }}</li>
    </ul>
  </div>
</template>

<style scoped>
.note {
  padding: 8px 12px;
  border: 1px solid var(--line);
  border-radius: 4px;
  overflow-wrap: anywhere;
}
</style>
