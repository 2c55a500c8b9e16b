<script setup lang="ts" generic="G extends PosedGoal">
/** What happened in the author's solution, in order. She ticks the events that students must bring about. */
import { computed, ref } from 'vue'
import type { RunEvent } from '../../../../../contract/lab-editor.ts'
import {
  eventKey,
  withToggledEvent,
  type OfferedEvent,
} from '../../../../../core/lab/editing/event-choice.ts'
import { withMembers } from '../../../../../core/lab/editing/edited-lab.ts'
import { isEventGoal, type EventGoal } from '../../../../../core/lab/events/event-goal.ts'
import { bindingLetters, nodeWordsText } from '../../../../../core/lab/events/node-letters.ts'
import { localize, t } from '../../../../kit/text/text.ts'
import { useLabEditing } from '../editing/use-lab-editing.ts'
import { goalInLab } from './board-edits.ts'
import EventLimits from './EventLimits.vue'
import GoalPosing from './GoalPosing.vue'
import { withPosed, type PosedGoal } from './posed-goal.ts'

type NodeChoice = 'any' | 'letters' | 'nodes'

interface Row {
  readonly key: string
  readonly goal: G & EventGoal
  readonly offer?: OfferedEvent | RunEvent
}

/** `goals` are all of the task's. */
const { goals, offered } = defineProps<{
  goals: readonly G[]
  offered: readonly (OfferedEvent | RunEvent)[]
}>()
const emit = defineEmits<{ toggle: [goals: G[]]; change: [goals: G[], field?: string] }>()
const { lab, read } = useLabEditing()
const showsAll = ref(false)
const ticked = computed(() => goals.filter(isEventGoal))
const rows = computed((): Row[] => {
  const listed = offered.map((offer) => {
    const key = eventKey(offer.goal)
    const own = ticked.value.find((goal) => eventKey(goal) === key)
    return { key, offer, goal: own ?? (goalInLab(offer.goal, lab.value) as G & EventGoal) }
  })
  const others = ticked.value.filter((goal) => !listed.some((row) => row.goal === goal))
  return [
    ...others.map((goal, index) => ({ key: String(index), goal })),
    ...listed.filter(({ offer, goal }) => showsAll.value || offer.isMain || goals.includes(goal)),
  ]
})

function pose({ key, goal }: Row, posed: PosedGoal, field?: string): void {
  emit('change', withPosed(goals, goal, posed), field && `${key} ${field}`)
}

/** How the goal may name its nodes. Letters that would say nothing, even if all goals had theirs, accept any node. */
function nodeChoices(row: Row): { id: NodeChoice; name: string }[] {
  if (namesOf(row) === '') return []
  const own = rows.value.filter(({ goal }) => goals.includes(goal))
  const all = own.map(({ goal, offer }) => (goal.letters ? goal : (offer?.goal ?? goal)))
  const letters = nodeWordsText(bindingLetters(all)[own.indexOf(row)]!)
  const lettered =
    letters === null
      ? []
      : [{ id: 'letters', name: t('labEditor.letteredNodes', { nodes: localize(letters) }) } as const]
  return [
    { id: letters === null && choiceOf(row) !== 'any' ? 'letters' : 'any', name: t('labEditor.anyNodes') },
    ...lettered,
    { id: 'nodes', name: t('labEditor.ownNodes', { nodes: namesOf(row) }) },
  ]
}

function choiceOf({ goal }: Row): NodeChoice {
  if (goal.nodes !== undefined) return 'nodes'
  return goal.letters === undefined ? 'any' : 'letters'
}

function chooseNodes(row: Row, choice: string): void {
  const letters = choice === 'letters' ? row.offer!.goal.letters : undefined
  const nodes = choice === 'nodes' ? row.offer!.nodes : undefined
  pose(row, withMembers<PosedGoal>(row.goal, { letters, nodes }))
}

/** `n1 → n3`. */
function namesOf({ offer }: Row): string {
  const { node, from, to } = offer?.nodes ?? {}
  return to === undefined ? (node ?? from ?? '') : `${from ?? ''} → ${to}`.trim()
}

/** Whether it asks for the event of the row above in another way. */
function isAlternative(index: number): boolean {
  const { offer } = rows.value[index]!
  return offer !== undefined && offer.place === rows.value[index - 1]?.offer?.place
}

function remarkOn(row: Row): string {
  const { offer } = row
  if (offer === undefined || !('runCount' in offer)) return namesOf(row)
  const { solvedCount, idleCount, runCount: count } = offer
  if (solvedCount < count) return t('labEditor.eventNeedsLuck', { passedCount: solvedCount, count })
  return idleCount > 0 ? t('labEditor.eventAnyway') : ''
}
</script>

<template>
  <section v-if="offered.length + ticked.length > 0">
    <div class="wrapping-row head">
      <h3>{{ t('labEditor.events') }}</h3>
      <span class="soft grow">{{ t('labEditor.eventsAbout') }}</span>
      <button
        v-if="offered.some(({ isMain }) => !isMain)"
        class="text-link"
        type="button"
        :aria-expanded="showsAll"
        @click="showsAll = !showsAll"
      >
        {{ t(showsAll ? 'labEditor.fewerGoals' : 'labEditor.allEvents') }}
      </button>
    </div>
    <div
      v-for="(row, index) in rows"
      :key="row.key"
      class="event"
      :class="{ alternative: isAlternative(index) }"
      :data-event="row.goal.event.kind"
    >
      <label class="inline-row" :class="{ ticked: goals.includes(row.goal) }">
        <span v-if="isAlternative(index)" class="soft small or" aria-hidden="true">{{
          t('labEditor.orEvent')
        }}</span>
        <input
          type="checkbox"
          :checked="goals.includes(row.goal)"
          @change="emit('toggle', withToggledEvent(goals, row.goal, offered))"
        />{{ read((row.offer?.goal ?? row.goal).label) }}
        <span class="soft small remark">{{ remarkOn(row) }}</span>
      </label>
      <GoalPosing
        v-if="goals.includes(row.goal)"
        :goal="row.goal"
        :has-order="row.goal !== ticked[0]"
        @change="(posed, field) => pose(row, posed, field)"
      >
        <select
          v-if="nodeChoices(row).length > 0"
          :aria-label="t('labEditor.whichNodes')"
          :title="t('eventGoal.lettersAbout')"
          :value="choiceOf(row)"
          @change="chooseNodes(row, ($event.target as HTMLSelectElement).value)"
        >
          <option v-for="{ id, name } in nodeChoices(row)" :key="id" :value="id">{{ name }}</option>
        </select>
        <EventLimits
          :goals="ticked.slice(ticked.indexOf(row.goal))"
          :offered="offered"
          @change="pose(row, $event)"
        />
      </GoalPosing>
    </div>
    <slot />
  </section>
</template>

<style scoped>
.head {
  margin-bottom: 4px;
}

.event {
  padding: 4px 0;
  border-bottom: 1px solid var(--line);
}

label {
  gap: 4px;
}

.event:has(+ .alternative) {
  padding-bottom: 0;
  border-bottom: 0;
}

.alternative {
  padding-left: 22px;
}

select {
  width: auto;
}

.or {
  flex: none;
}

.ticked {
  font-weight: 600;
}

.remark {
  flex: none;
  margin-left: 6px;
  font-weight: 400;
}
</style>
