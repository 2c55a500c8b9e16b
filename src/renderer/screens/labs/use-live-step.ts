/** The state of the step on the stage, if the student has to crash and restart a node in it. */
import { useIntervalFn } from '@vueuse/core'
import { computed, provide, shallowRef, watch, type ComputedRef, type InjectionKey, type Ref } from 'vue'
import type { LiveStepView } from '../../../contract/lab.ts'
import type { ExperimentStep, Lab } from '../../../core/lab/lab.ts'
import { restartChecksOf } from '../../../core/lab/restart-check.ts'
import { apiClient } from '../../api/api-client.ts'
import { latestOnly } from '../../kit/latest-only.ts'
import { labReference, useLabs } from '../../stores/library/labs.ts'
import { useSession } from '../../stores/run/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNotices } from '../../stores/ui/notices.ts'

export interface LiveStep {
  /** Null if the staged step has no `restarted` check. */
  readonly step: ComputedRef<ExperimentStep | null>
  /** The step's run on the stage, or else the one that was checked; null if there is none. */
  readonly view: ComputedRef<LiveStepView | null>
  /** Why the view is missing or out of date; empty if it is not. */
  readonly problem: Readonly<Ref<string>>
}

export const liveStepKey: InjectionKey<LiveStep> = Symbol('live step')

interface Subject {
  readonly lab: string
  readonly step: string
  readonly runId: string
}

const refreshMs = 300

/** `index` is the position of the open step. */
export function provideLiveStep(
  lab: Readonly<Ref<Lab | null>>,
  staged: Readonly<Ref<ExperimentStep | null>>,
  index: Readonly<Ref<number>>,
): void {
  const labs = useLabs()
  const session = useSession()
  const workbench = useWorkbench()
  const step = computed(() => (restartChecksOf(staged.value).length > 0 ? staged.value : null))
  const runId = computed(() => {
    if (step.value === null) return null
    const isOnStage = workbench.experiment.name === step.value.experiment.name && workbench.phase !== 'failed'
    return (isOnStage ? workbench.runId : null) ?? labs.progress.runs[step.value.id] ?? null
  })
  const latest = shallowRef<(Subject & { readonly view: LiveStepView }) | null>(null)
  const problem = shallowRef('')

  const load = latestOnly(async (subject: Subject) => {
    try {
      const view = await apiClient().request(
        'labs.liveStep',
        labReference(subject.lab),
        subject.step,
        subject.runId,
      )
      latest.value = { ...subject, view }
      problem.value = ''
    } catch (error) {
      if (subject.runId === runId.value)
        problem.value = error instanceof Error ? error.message : String(error)
    }
  })
  function refresh(): void {
    if (lab.value === null || step.value === null || runId.value === null) problem.value = ''
    else void load({ lab: lab.value.id, step: step.value.id, runId: runId.value })
  }
  watch([runId, () => session.isActive], refresh, { immediate: true })
  useIntervalFn(() => session.isActive && session.state?.runId === runId.value && refresh(), refreshMs)

  const positionOf = ({ step: id }: Subject): number =>
    lab.value?.steps.findIndex((other) => other.id === id) ?? -1
  finishWhenPassedBy(
    computed(() => {
      const isComplete = latest.value?.view.tasks.every(({ isRestarted }) => isRestarted) ?? false
      return isComplete && latest.value?.runId === session.state?.runId ? latest.value : null
    }),
    (subject) => index.value - positionOf(subject),
  )
  const view = computed(() => (latest.value?.runId === runId.value ? latest.value.view : null))
  provide(liveStepKey, { step, view, problem })
}

/**
 * A student who goes on without finishing a complete run has it finished and checked. `distanceOf` is the number of
 * steps by which the open step is ahead of the run's. The run's own step does the check itself, to show the result.
 */
function finishWhenPassedBy(
  complete: ComputedRef<Subject | null>,
  distanceOf: (subject: Subject) => number,
): void {
  const labs = useLabs()
  const session = useSession()
  const notices = useNotices()
  watch(
    () => complete.value !== null && distanceOf(complete.value) > 0 && session.acceptsFaults,
    (isLeft) => isLeft && void notices.attempt(session.finish),
  )
  watch(
    () => session.state?.phase === 'done',
    (isDone) => {
      const subject = complete.value
      if (isDone && subject !== null && distanceOf(subject) !== 0)
        void notices.attempt(() => labs.check(subject.lab, subject.step, subject.runId))
    },
  )
}
