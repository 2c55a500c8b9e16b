<script setup lang="ts">
/** A task from a board: its line between set-up and solution, its goals, and the moves that it limits. */
import { computed, ref } from 'vue'
import type { BoardTrial } from '../../../../../contract/lab-editor.ts'
import {
  budgetedMoves,
  type BoardTool,
  type BudgetedMove,
  type Move,
} from '../../../../../core/lab/board/board.ts'
import {
  budgetMax,
  budgetWith,
  conditionKey,
  usedCount,
  withOpening,
  withToggledGoal,
  type BoardStep,
  type EditedGoal,
} from '../../../../../core/lab/editing/board-task.ts'
import { type EditedStep } from '../../../../../core/lab/editing/edited-lab.ts'
import { protocolInfoOf } from '../../../../../core/protocol/protocol-info-of.ts'
import LoadingNote from '../../../../kit/LoadingNote.vue'
import { t } from '../../../../kit/text/text.ts'
import { commandText, failureText } from '../../../../panels/board/board-text.ts'
import ClusterBoard from '../../../../panels/board/ClusterBoard.vue'
import InlineNumber from '../editing/InlineNumber.vue'
import MarkdownField from '../editing/MarkdownField.vue'
import { useLabEditing } from '../editing/use-lab-editing.ts'
import { goalInLab, withBoardGoals } from './board-edits.ts'
import EventList from './EventList.vue'
import GoalPosing from './GoalPosing.vue'
import type { PosedGoal } from './posed-goal.ts'

const defaultSpareMoves = 2
const firstCount = 4

const { step, tried } = defineProps<{ step: EditedStep; tried: BoardTrial | undefined }>()
const { lab, read, typed, typedOptional, setStep, replaceStep } = useLabEditing()
const task = computed(() => step as BoardStep)
const opening = computed(() => task.value.opening ?? [])
const solution = computed(() => task.value.solution ?? [])
const protocol = computed(() => tried && protocolInfoOf(tried.rules.experiment))
const showsOpening = ref(opening.value.length <= 4)
const showsAll = ref(false)
const moves = computed(() =>
  [...opening.value, ...solution.value, ...(task.value.laterMoves ?? [])]
    .map((text, index) => {
      const move = tried?.moves[index]
      return { index, name: move === undefined ? text : commandText(protocol.value!, move) }
    })
    .slice(showsOpening.value ? 0 : Math.max(0, opening.value.length - 2)),
)
const winIndex = computed(() => opening.value.length + solution.value.length)
const states = computed(() => (tried?.goals ?? []).filter(({ condition }) => condition.kind !== 'event'))
const goals = computed(() => {
  const ticked = task.value.goal.filter(({ kind }) => kind !== 'event')
  const offered = states.value.map(
    ({ condition }) =>
      ticked.find((own) => conditionKey(own) === conditionKey(condition)) ?? goalInLab(condition, lab.value),
  )
  const shown = offered.filter((goal, place) => showsAll.value || place < firstCount || ticked.includes(goal))
  return [...ticked.filter((own) => !offered.includes(own)), ...shown]
})

function setLine(count: number): void {
  replaceStep(withOpening(task.value, Math.min(count, opening.value.length + solution.value.length - 1)))
}

function setGoals(changed: readonly EditedGoal[]): void {
  replaceStep(withBoardGoals(task.value, changed, tried))
}

/** The name of the goal's condition, even if students read another label. */
function nameOf(goal: EditedGoal): string {
  const offered = tried?.goals.find(({ condition }) => conditionKey(condition) === conditionKey(goal))
  return read((offered?.condition ?? goal).label)
}

function pose(goal: EditedGoal, posed: PosedGoal, field?: string): void {
  const all = task.value.goal
  setStep(task.value, { goal: all.with(all.indexOf(goal), posed as EditedGoal) }, field && conditionKey(goal))
}

function toolOf(move: Move): BoardTool | null {
  if (move.kind === 'isolate' || move.kind === 'reconnect') return 'isolate'
  if (move.kind === 'join' || move.kind === 'leave') return 'members'
  if (move.kind === 'shorten') return 'shorten'
  return move.kind === 'request' && move.isRetry === true ? 'anyNode' : null
}

function isNeeded(tool: BoardTool): boolean {
  return tried!.moves.slice(opening.value.length, winIndex.value).some((move) => toolOf(move) === tool)
}

function toggleTool(tool: BoardTool): void {
  const { tools = [] } = task.value
  setStep(task.value, {
    tools: tools.includes(tool) ? tools.filter((other) => other !== tool) : [...tools, tool],
  })
}

function setBudget(kind: BudgetedMove, count: number): void {
  setStep(task.value, { budget: budgetWith(task.value, kind, count) }, kind)
}

function setHint(words: string): void {
  const [first, ...rest] = task.value.hints ?? []
  const hint = typedOptional(first, words)
  setStep(task.value, { hints: hint === undefined ? rest : [hint, ...rest] }, 'hint')
}
</script>

<template>
  <label class="inline-row">
    <strong class="lead">{{ t('labEditor.field.title') }}</strong>
    <input
      type="text"
      maxlength="200"
      :value="read(task.title)"
      @input="setStep(task, { title: typed(task.title, ($event.target as HTMLInputElement).value) }, 'title')"
    />
  </label>
  <section>
    <div class="wrapping-row head">
      <h3>{{ t('labEditor.yourMoves') }}</h3>
      <span class="soft grow">{{ t('labEditor.yourMovesAbout') }}</span>
    </div>
    <ol class="moves framed" data-testid="task-moves">
      <li v-if="!showsOpening && opening.length > 2">
        <button class="text-link earlier" type="button" @click="showsOpening = true">
          {{ t('labEditor.earlierMoves', { count: opening.length - 2 }) }}
        </button>
      </li>
      <li
        v-for="{ index, name } in moves"
        :key="index"
        @dragover.prevent
        @drop.prevent="setLine(index + Number(index > opening.length))"
      >
        <p v-if="index === opening.length" class="line small inline-row" draggable="true">
          <span v-if="index > 0">↑ {{ t('labEditor.studentsGet') }}</span>
          <strong>↓ {{ t('labEditor.yourSolution') }}</strong>
        </p>
        <p v-if="index === winIndex" class="small soft won">{{ t('labEditor.laterMoves') }}</p>
        <button
          class="move list-button"
          :class="{ soft: index < opening.length || index >= winIndex }"
          type="button"
          :title="t('labEditor.beginHere')"
          @click="setLine(index)"
        >
          <span class="number small soft">{{ index + 1 }}</span>{{ name }}
        </button>
      </li>
    </ol>
  </section>
  <EventList
    :goals="task.goal"
    :offered="tried?.events ?? []"
    @toggle="setGoals"
    @change="(goal, field) => setStep(task, { goal }, field)"
  />
  <section v-if="goals.length > 0 || !tried?.events.length">
    <div class="wrapping-row head">
      <h3>{{ t('labEditor.goals') }}</h3>
      <span class="soft grow">{{
        t(tried && goals.length === 0 ? 'labEditor.noBoardGoals' : 'labEditor.boardGoalsAbout')
      }}</span>
      <button
        v-if="states.length > firstCount"
        class="text-link"
        type="button"
        :aria-expanded="showsAll"
        @click="showsAll = !showsAll"
      >
        {{ t(showsAll ? 'labEditor.fewer' : 'labEditor.more') }}
      </button>
    </div>
    <LoadingNote v-if="!tried && goals.length === 0" />
    <div v-for="goal in goals" :key="conditionKey(goal)" class="goal" data-testid="board-goal">
      <label class="inline-row">
        <input
          type="checkbox"
          :checked="task.goal.includes(goal)"
          @change="setGoals(withToggledGoal(task.goal, goal, []))"
        />{{ nameOf(goal) }}
        <span v-if="goal.kind === 'violated' && protocol" class="soft small grow">{{
          failureText(protocol, goal.check)
        }}</span>
      </label>
      <GoalPosing
        v-if="task.goal.includes(goal)"
        :goal="goal"
        @change="(posed, field) => pose(goal, posed, field)"
      />
    </div>
  </section>
  <section>
    <div class="wrapping-row head">
      <h3>{{ t('labEditor.offer') }}</h3>
      <span class="soft grow">{{ t('labEditor.budgetAbout') }}</span>
    </div>
    <div class="wrapping-row budget tools">
      <label
        v-for="tool in tried?.tools"
        :key="tool"
        class="inline-row"
        :title="isNeeded(tool) ? t('labEditor.neededMove') : undefined"
      >
        <input
          type="checkbox"
          :checked="task.tools?.includes(tool)"
          :disabled="isNeeded(tool) && task.tools?.includes(tool)"
          @change="toggleTool(tool)"
        />{{ t(`labEditor.tool.${tool}`) }}
      </label>
    </div>
    <div class="wrapping-row budget">
      <span v-for="kind in budgetedMoves" :key="kind" class="inline-row">
        <span aria-hidden="true">{{ t(`labEditor.budget.${kind}`) }}</span>
        <InlineNumber
          whole
          :label="t(`labEditor.budget.${kind}`)"
          :value="task.budget?.[kind] ?? 0"
          :min="Math.min(budgetMax, usedCount(solution, kind))"
          :max="budgetMax"
          @change="setBudget(kind, $event!)"
        />
      </span>
      <span class="inline-row">
        <span aria-hidden="true">{{ t('labEditor.spareMoves', { count: solution.length }) }}</span>
        <InlineNumber
          whole
          :label="t('labEditor.spareMoves', { count: solution.length })"
          :value="task.spareMoves ?? defaultSpareMoves"
          :min="0"
          :max="100"
          @change="setStep(task, { spareMoves: $event! }, 'spareMoves')"
        />
      </span>
    </div>
  </section>
  <MarkdownField
    :label="t('labEditor.field.hint')"
    :placeholder="t('labEditor.placeholder.runHint')"
    :value="read(task.hints?.[0])"
    @typed="setHint"
  />
  <MarkdownField
    v-if="task.why"
    :label="t('step.explanation')"
    :value="read(task.why)"
    @typed="setStep(task, { why: typedOptional(task.why, $event) }, 'why')"
  />
  <section v-if="tried">
    <h3 class="head">{{ t('labEditor.studentsBegin') }}</h3>
    <div class="start framed stack">
      <ClusterBoard
        class="fill"
        :rules="tried.rules"
        :position="tried.start"
        :legal-moves="[]"
        :latest="[]"
        :cue="null"
      />
    </div>
  </section>
</template>

<style scoped>
.lead {
  flex: none;
}

.head {
  margin-bottom: 6px;
}

.moves {
  max-height: 220px;
  padding: 4px 8px;
  overflow: auto;
}

.move {
  width: 100%;
  min-height: 24px;
  padding: 0 4px;
  border-radius: 4px;
}

.number {
  display: inline-block;
  width: 28px;
}

.earlier {
  min-height: 24px;
  margin-left: 32px;
}

.line {
  justify-content: end;
  gap: 16px;
  margin: 2px 0;
  padding: 2px 8px;
  border-block: 2px solid var(--accent);
  border-top-width: 0;
  background: var(--accent-ground);
  cursor: ns-resize;
}

.goal {
  padding: 4px 0;
  border-bottom: 1px solid var(--line);
}

.goal label {
  gap: 4px;
}

.won {
  margin: 2px 0;
  border-top: 1px dashed var(--line-strong);
  text-align: end;
}

.tools {
  margin-bottom: 6px;
}

.goal .soft {
  margin-left: 6px;
}

.budget {
  gap: 6px 16px;
}

.budget .inline-row {
  gap: 4px;
}

.start {
  height: 440px;
  overflow: hidden;
  background: var(--ground);
}
</style>
