/** The goals of the open step: in its run on the stage, or else in its checked run. */
import { computed, type ComputedRef } from 'vue'
import type { LabStep } from '../../../../core/lab/lab.ts'
import type { StepGoal } from '../../../../core/lab/step-goals.ts'
import { useQuery, type Query } from '../../../stores/host/use-query.ts'
import { labReference, useLabs } from '../../../stores/library/labs.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'

export interface StepGoals {
  readonly goals: ComputedRef<readonly StepGoal[]>
  /** Null until the run has ended and the progress has its result. */
  readonly result: ComputedRef<{ readonly passed: boolean; readonly isEarlierRunKept: boolean } | null>
  readonly error: Query<unknown>['error']
}

const refreshMs = 400

export function useStepGoals(lab: () => string, step: () => LabStep): StepGoals {
  const labs = useLabs()
  const workbench = useWorkbench()
  const shownRun = computed(() => {
    const open = step()
    const isOwn = open.kind === 'experiment' && open.experiment.name === workbench.experiment.name
    return isOwn && workbench.phase !== 'failed' ? workbench.runId : null
  })
  const keptRun = computed(() => labs.progress.runs[step().id] ?? null)
  const { data, error } = useQuery(
    'labs.goals',
    () => (step().kind === 'experiment' ? [labReference(lab()), step().id, shownRun.value] : null),
    {
      subject: () => [lab(), step().id],
      revision: () => (shownRun.value === null ? keptRun.value : [workbench.phase, workbench.elapsedUs]),
      intervalMs: refreshMs,
    },
  )
  const result = computed(() => {
    const { runId = null, passed = null } = data.value ?? {}
    if (passed === null || runId !== (shownRun.value ?? keptRun.value)) return null
    if (runId !== keptRun.value && runId !== labs.lastCheckedRun) return null
    const isStepPassed = labs.progress.passed.includes(step().id)
    return passed && !isStepPassed
      ? null
      : { passed, isEarlierRunKept: isStepPassed && runId !== keptRun.value }
  })
  return { goals: computed(() => data.value?.goals ?? []), result, error }
}
