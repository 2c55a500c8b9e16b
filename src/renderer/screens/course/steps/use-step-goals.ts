/**
 * Reads from the host which goals of a lab's step are met, and provides them to the step's components. An experiment step
 * has goals, such as "a new leader is elected". A question step shows those of the experiment that it asks about.
 *
 * The goals are evaluated on one of two runs:
 *
 * - The staged run is the run that is open in the workbench, if it is a run of the step's experiment.
 * - Without one, it is the saved run: the run that the student's progress has stored for this step.
 *
 * A run is checked when the host has graded it and updated the progress.
 */
import { computed, provide, type ComputedRef, type InjectionKey } from 'vue'
import { noEvidence, type StepEvidence } from '../../../../core/lab/checks/evidence.ts'
import type { ExperimentStep } from '../../../../core/lab/lab.ts'
import type { StepGoal } from '../../../../core/lab/display/step-goals.ts'
import { stable } from '../../../kit/stable.ts'
import { useQuery, type Query } from '../../../stores/host/use-query.ts'
import { useLabs } from '../../../stores/library/labs.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'

export interface StepGoals {
  readonly goals: ComputedRef<readonly StepGoal[]>
  /**
   * Null until the run has ended and has been checked. `isEarlierRunKept` says that the step is passed, and that the
   * progress has stored another run than this one.
   */
  readonly result: ComputedRef<{ readonly passed: boolean; readonly isEarlierRunKept: boolean } | null>
  /** Whether the saved run's file no longer exists, and there is no staged run either. */
  readonly isRunGone: ComputedRef<boolean>
  /** The parts of the run that the screen points out for the goals. Empty unless they were read from the staged run. */
  readonly evidence: ComputedRef<StepEvidence>
  /** The id of the staged run, once the goals and the evidence are those of its end. */
  readonly finishedRun: ComputedRef<string | null>
  readonly error: Query<unknown>['error']
}

export const stepGoalsKey: InjectionKey<StepGoals> = Symbol('step goals')

const refreshMs = 400

export function provideStepGoals(lab: () => string, step: () => ExperimentStep | undefined): StepGoals {
  const labs = useLabs()
  const workbench = useWorkbench()
  const stepId = computed(() => step()?.id ?? '')
  const stagedRun = computed(() => {
    const isStepExperiment = step()?.experiment.name === workbench.experiment.name
    return isStepExperiment && workbench.phase !== 'failed' ? workbench.runId : null
  })
  const savedRun = computed(() => labs.progress.runs[stepId.value] ?? null)
  const { data, error } = useQuery(
    'labs.goals',
    () => (step() === undefined ? null : [lab(), stepId.value, stagedRun.value]),
    {
      // The goals of another step are discarded at once.
      subject: () => [lab(), stepId.value],
      // The goals are read again as the run advances, or when another run is saved. The old ones stay meanwhile.
      revision: () => (stagedRun.value === null ? savedRun.value : [workbench.phase, workbench.elapsedUs]),
      intervalMs: refreshMs,
    },
  )
  const result = computed(() => {
    const { runId = null, passed = null } = data.value ?? {}
    // The latest response may still be about the previous run.
    const isCurrentRun = runId === (stagedRun.value ?? savedRun.value)
    const isChecked = runId === savedRun.value || runId === labs.lastCheckedRun
    if (passed === null || !isCurrentRun || !isChecked) return null
    const isStepPassed = labs.progress.passed.includes(stepId.value)
    // "Passed" is shown only once the progress says so too, so that the step and the lab's outline agree.
    const isProgressBehind = passed && !isStepPassed
    if (isProgressBehind) return null
    return { passed, isEarlierRunKept: isStepPassed && runId !== savedRun.value }
  })
  const evidence = stable(() => (data.value?.runId === stagedRun.value ? data.value.evidence : noEvidence))
  const isRunGone = computed(() => data.value?.isRunGone === true)
  const finishedRun = computed(() =>
    data.value?.runId === stagedRun.value && data.value.passed !== null ? stagedRun.value : null,
  )
  const listed = computed(() => data.value?.goals ?? [])
  const goals = { goals: listed, result, isRunGone, evidence, finishedRun, error }
  provide(stepGoalsKey, goals)
  return goals
}
