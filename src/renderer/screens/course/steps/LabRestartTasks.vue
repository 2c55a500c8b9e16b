<script setup lang="ts">
/**
 * The checklist of a lab's step in which the student crashes a node and restarts it. Each of the step's `restarted` checks
 * becomes two tasks, and its other goals stand where they can be met. For one check, the list is:
 *
 * 1. Crash the node.
 * 2. The goals that must be met while it is down (phase `fault`).
 * 3. Restart it.
 * 4. The goals that can be met at any time (`run`), and those that only the finished run decides (`end`).
 * 5. Finish the run.
 *
 * The advice, with its button, stands below the first open task.
 */
import { computed, inject } from 'vue'
import type { ExperimentStep, RestartCheck } from '../../../../core/lab/lab.ts'
import { restartChecksOf, restartTargetText } from '../../../../core/lab/checks/restart-check.ts'
import type { StepGoal } from '../../../../core/lab/display/step-goals.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import { localize, t } from '../../../kit/text/text.ts'
import { useSession } from '../../../stores/run/session/session.ts'
import { localizedGoal, type Goal } from './goal.ts'
import LabAdvice from './LabAdvice.vue'
import LabGoals from './LabGoals.vue'
import { liveStepKey } from './use-live-step.ts'

interface Task extends Goal {
  /** The student's own moves are numbered from 0. The other goals are met by waiting, or as the step's text says. */
  readonly move?: number
  /** Only the finished run decides it, so it holds up no other. */
  readonly isDeferred?: boolean
}

const { step, goals } = defineProps<{ step: ExperimentStep; goals: readonly StepGoal[] }>()
/** The host's view of the run: its crashes, and the progress of each check. */
const { view, advice } = inject(liveStepKey)!
const session = useSession()

const isRunning = computed(() => session.isActive && session.state!.experiment.name === step.experiment.name)

const stateOf = (isDone: boolean): Goal['state'] => (isDone ? 'met' : 'open')

/** The node that was crashed for the check at that index, or null, and whether it has been restarted. */
function progressOf(index: number): { node: string | null; isRestarted: boolean } {
  return view.value?.tasks[index] ?? { node: null, isRestarted: false }
}

/** The state and explanation of the check at that index, if it has failed. They replace those of one of its two tasks. */
function failureOf(index: number): Omit<Goal, 'title'> | null {
  const goal = goals.filter(({ kind }) => kind === 'restarted')[index]
  if (goal?.state !== 'failed') return null
  const { state, detail, help } = localizedGoal(goal)
  return { state, detail, help }
}

function crashTask(check: RestartCheck, index: number): Task {
  const hasCrashed = progressOf(index).node !== null
  const who = restartTargetText(check, step.experiment)
  return {
    title: localize(textFor(index === 0 ? 'restart.task.crash' : 'restart.task.crashNext', { who })),
    state: stateOf(hasCrashed),
    ...(!hasCrashed && failureOf(index)),
  }
}

function restartTask(index: number): Task {
  const { node, isRestarted } = progressOf(index)
  return {
    title: t('restart.task.restart'),
    state: stateOf(isRestarted),
    ...(node !== null && failureOf(index)),
  }
}

/** A crash and a restart for each check. */
const moveTasks = computed((): Task[] =>
  restartChecksOf(step)
    .flatMap((check, index) => [crashTask(check, index), restartTask(index)])
    .map((task, move) => ({ ...task, move })),
)

/** Whether the goal only asks for a crash, as a task does already. One with the lab's own `label` may say more. */
function repeatsCrashTask({ kind, label }: StepGoal): boolean {
  const asksOnlyForCrashes = step.checks.every((check) => check.kind !== 'fault' || check.fault === 'crash')
  return kind === 'fault' && asksOnlyForCrashes && label === undefined
}

/** Whether the goal gets a line of its own. One that repeats a task does so only for a failure that no task shows. */
function isListed(goal: StepGoal): boolean {
  if (goal.kind === 'restarted') return false
  if (!repeatsCrashTask(goal)) return true
  const hasFailedTask = moveTasks.value.some(({ state }) => state === 'failed')
  return goal.state === 'failed' && !hasFailedTask
}

/** A goal about the fault stays open until a suitable node is crashed, although another crash may have met it. */
function reopenedIfPremature(goal: StepGoal): StepGoal {
  const lacksCrash = view.value?.tasks.every(({ node }) => node === null) ?? false
  const isPremature = lacksCrash && goal.phase === 'fault' && goal.state === 'met'
  if (!isPremature) return goal
  const { evidence: _evidence, ...rest } = goal
  return { ...rest, state: 'open', detail: null }
}

function goalTasks(phase: StepGoal['phase']): Task[] {
  return goals
    .filter((goal) => goal.phase === phase && isListed(goal))
    .map(reopenedIfPremature)
    .map(localizedGoal)
}

function deferredIfOpen(task: Task): Task {
  return task.state === 'open' ? { ...task, detail: t('restart.atEnd'), isDeferred: true } : task
}

const tasks = computed((): Task[] => {
  const moves = moveTasks.value
  const finish: Task = {
    move: moves.length,
    title: t('restart.task.finish'),
    state: stateOf(!isRunning.value && moves.every(({ state }) => state === 'met')),
  }
  return [
    ...moves.slice(0, -1),
    ...goalTasks('fault'),
    moves.at(-1)!,
    ...goalTasks('run'),
    ...goalTasks('end').map(deferredIfOpen),
    finish,
  ]
})
const current = computed(() => tasks.value.find(({ state, isDeferred }) => state === 'open' && !isDeferred))
</script>

<template>
  <div data-testid="restart-tasks">
    <LabGoals v-slot="{ index }" :goals="tasks">
      <LabAdvice
        v-if="advice && tasks[index] === current"
        v-bind="{ step, advice }"
        :data-move="current!.move"
      />
    </LabGoals>
  </div>
</template>
