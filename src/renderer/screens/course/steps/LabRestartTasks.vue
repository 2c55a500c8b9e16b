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
 * Only the first open task has a button.
 */
import { computed, inject, useTemplateRef, watch } from 'vue'
import type { ExperimentStep, RestartCheck } from '../../../../core/lab/lab.ts'
import { restartChecksOf, restartTargetText } from '../../../../core/lab/restart-check.ts'
import type { StepGoal } from '../../../../core/lab/step-goals.ts'
import { commaList } from '../../../../core/narrative/name-list.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import { localize, t } from '../../../kit/text/text.ts'
import { useFaults } from '../../../stores/actions/use-faults.ts'
import { useRunControl } from '../../../stores/actions/use-run-control.ts'
import { usePendingFaults } from '../../../stores/run/moves/pending-faults.ts'
import { useReplay } from '../../../stores/run/replay.ts'
import { useSelection } from '../../../stores/run/selection.ts'
import { useSession } from '../../../stores/run/session/session.ts'
import { localizedGoal, type Goal } from './goal.ts'
import LabGoals from './LabGoals.vue'
import { liveStepKey } from './use-live-step.ts'

interface Action {
  readonly label: string
  readonly run: () => unknown
}

interface Task extends Goal {
  /** The student's own moves are numbered from 0. The other goals are met by waiting, or as the step's text says. */
  readonly move?: number
  /** Only the finished run decides it, so it holds up no other. */
  readonly isDeferred?: boolean
  readonly actions: readonly Action[]
  /** Shown in place of the actions while there are none. */
  readonly waitsFor?: string
}

const { step, goals } = defineProps<{ step: ExperimentStep; goals: readonly StepGoal[] }>()
/** The host's view of the run: its crashes, the progress of each check, and the nodes that suit the next crash. */
const { view } = inject(liveStepKey)!
const session = useSession()
const selection = useSelection()
const replay = useReplay()
const pending = usePendingFaults()
const faults = useFaults()
const control = useRunControl()

const isRunning = computed(() => session.isActive && session.state!.experiment.name === step.experiment.name)
const acceptsFaults = computed(() => isRunning.value && session.acceptsFaults)
const crashed = computed(() =>
  (session.state?.activeFaults ?? []).flatMap(({ fault, targets }) =>
    fault.kind === 'crash' ? targets : [],
  ),
)

/** A lab takes no fault in the past, so the playhead returns to the present first. */
function inPresent(act: () => unknown): () => unknown {
  return () => {
    replay.close()
    selection.pinnedUs = null
    return act()
  }
}

const crashAction = (node: string): Action => ({
  label: t('faults.crashNode', { node }),
  run: inPresent(() => faults.inject({ kind: 'crash', target: node })),
})
const restartAction = (node: string): Action => ({
  label: t('restart.restartNode', { node }),
  run: inPresent(() => faults.healNode(node, ['crash'])),
})

function isAwaitingRestart(node: string): boolean {
  return view.value!.tasks.some((task) => task.node === node && !task.isRestarted)
}

/** The crashes that count for no check, and whose nodes are still down. Each gets a Restart button below the list. */
const strays = computed(() => {
  if (!acceptsFaults.value) return []
  return (view.value?.crashes ?? []).filter(
    ({ node, isDown }) => isDown && crashed.value.includes(node) && !isAwaitingRestart(node),
  )
})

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
  const candidates = view.value?.candidates ?? []
  // The view lags behind a click, and must not offer a second crash meanwhile.
  const isCrashUnderway = pending.nodes.size > 0 || candidates.some((node) => crashed.value.includes(node))
  // A node is a candidate only once it has rows in the check's tables. The task says so, unless a crash is in the way.
  const waitsForRows = !isCrashUnderway && strays.value.length === 0
  return {
    title: localize(textFor(index === 0 ? 'restart.task.crash' : 'restart.task.crashNext', { who })),
    state: stateOf(hasCrashed),
    ...(!hasCrashed && failureOf(index)),
    actions: isCrashUnderway ? [] : candidates.map(crashAction),
    waitsFor: waitsForRows
      ? localize(textFor('restart.waitsForRows', { who, tables: commaList(check.tables) }))
      : '',
  }
}

function restartTask(index: number): Task {
  const { node, isRestarted } = progressOf(index)
  const hasCrashed = node !== null
  return {
    title: t('restart.task.restart'),
    state: stateOf(isRestarted),
    ...(hasCrashed && failureOf(index)),
    actions: hasCrashed && crashed.value.includes(node) ? [restartAction(node)] : [],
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

/** The listed goals of that phase, as tasks without a button. */
function goalTasks(phase: StepGoal['phase'], waitsFor: string): Task[] {
  return goals
    .filter((goal) => goal.phase === phase && isListed(goal))
    .map(reopenedIfPremature)
    .map((goal) => ({ ...localizedGoal(goal), actions: [], waitsFor }))
}

function deferredIfOpen(task: Task): Task {
  return task.state === 'open' ? { ...task, detail: t('restart.atEnd'), isDeferred: true } : task
}

const tasks = computed((): Task[] => {
  const moves = moveTasks.value
  const upToLastCrash = moves.slice(0, -1)
  const lastRestart = moves.at(-1)!
  const finish: Task = {
    move: moves.length,
    title: t('restart.task.finish'),
    state: stateOf(!isRunning.value && moves.every(({ state }) => state === 'met')),
    actions: [{ label: t('restart.finish'), run: inPresent(control.finish) }],
  }
  return [
    ...upToLastCrash,
    // Once the node is back, these goals need another crash.
    ...goalTasks('fault', t(lastRestart.state === 'open' ? 'restart.staysDown' : 'restart.tryAgain')),
    lastRestart,
    ...goalTasks('run', t('restart.goalOpen')),
    ...goalTasks('end', '').map(deferredIfOpen),
    finish,
  ]
})
/** The next thing to do. There is none unless the step's run is in progress. */
const current = computed(() =>
  acceptsFaults.value
    ? tasks.value.find(({ state, isDeferred }) => state === 'open' && !isDeferred)
    : undefined,
)

// A button disappears when it is used, and the keyboard continues with the next one.
const root = useTemplateRef<HTMLElement>('root')
watch(
  () => current.value?.actions[0]?.label,
  () => {
    if (document.activeElement === document.body) root.value?.querySelector<HTMLElement>('.primary')?.focus()
  },
  { flush: 'post' },
)
</script>

<template>
  <div ref="root" data-testid="restart-tasks">
    <LabGoals v-slot="{ index }" :goals="tasks">
      <p v-if="current && tasks[index] === current" class="actions" role="status" :data-move="current.move">
        <button
          v-for="{ label, run } in current.actions"
          :key="label"
          class="button primary"
          type="button"
          @click="run()"
        >
          {{ label }}
        </button>
        <span v-if="current.actions.length === 0" class="small soft">{{ current.waitsFor }}</span>
      </p>
    </LabGoals>
    <p v-for="{ node, isEarly } in strays" :key="node" class="actions">
      <span class="small soft">{{ t(isEarly ? 'restart.early' : 'restart.stray', { node }) }}</span>
      <button class="button" type="button" @click="restartAction(node).run()">
        {{ restartAction(node).label }}
      </button>
    </p>
  </div>
</template>

<style scoped>
.actions {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  min-height: 32px;
  margin: 4px 0;
}
</style>
