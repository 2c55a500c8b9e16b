<script setup lang="ts">
/** Whether a ticked fault must last, and a ticked event must be as rare, as in the author's solution. */
import { computed } from 'vue'
import { withMembers } from '../../../../../core/lab/editing/edited-lab.ts'
import { limitsIn, type OfferedEvent } from '../../../../../core/lab/editing/event-choice.ts'
import type { EventGoal } from '../../../../../core/lab/events/event-goal.ts'
import { countText, lastingText } from '../../../../../core/lab/events/goal-terms.ts'
import { localize } from '../../../../kit/text/text.ts'

/** `goals` are the ticked events from this one on. */
const { goals, offered } = defineProps<{ goals: readonly EventGoal[]; offered: readonly OfferedEvent[] }>()
const emit = defineEmits<{ change: [goal: EventGoal] }>()
const boxes = computed(() => {
  const [goal, met] = [goals[0]!, limitsIn(goals, offered)]
  const [lastsFor, countMax] = [goal.lastsFor || met?.lastsFor, goal.countMax ?? met?.countMax]
  const lasting = lastsFor && {
    name: 'lastsFor',
    text: lastingText(goal, lastsFor),
    isTicked: Boolean(goal.lastsFor),
    toggled: { ...goal, lastsFor: goal.lastsFor ? 0 : lastsFor },
  }
  const counting = countMax && {
    name: 'countMax',
    text: countText(countMax, goals.length === 1),
    isTicked: goal.countMax !== undefined,
    toggled: withMembers(goal, { countMax: goal.countMax === undefined ? countMax : undefined }),
  }
  return [lasting || [], counting || []].flat()
})
</script>

<template>
  <label v-for="{ name, text, isTicked, toggled } in boxes" :key="name" class="inline-row" :data-limit="name">
    <input type="checkbox" :checked="isTicked" @change="emit('change', toggled)" /><span>{{
      localize(text)
    }}</span>
  </label>
</template>

<style scoped>
label {
  gap: 4px;
}

span::first-letter {
  text-transform: uppercase;
}
</style>
