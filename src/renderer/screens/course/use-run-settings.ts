/**
 * Fills a step's form with the settings of the run beside it. The form is loaded with the step's own settings, which are
 * usually those that fail, and would otherwise stand beside a passed run when the student comes back to the step.
 */
import { watch } from 'vue'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { ExperimentStep } from '../../../core/lab/lab.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import type { StepGoals } from './steps/use-step-goals.ts'

/** The parts of an experiment for which `LabSettings.vue` has fields. */
const formFields = ['protocol', 'nodes', 'config', 'workload', 'disk', 'supervisor'] as const

/** `step` is null unless an experiment step is open. Call this after the watcher that loads the step's draft. */
export function useRunSettings(step: () => ExperimentStep | null, { finishedRun }: StepGoals): void {
  const draft = useDraft()
  const workbench = useWorkbench()

  watch(
    [() => step()?.id, finishedRun],
    () => {
      const open = step()
      if (open === null || finishedRun.value === null) return
      const run = workbench.experiment
      const freeFields = formFields.filter((field) => open.free.some((path) => path.split('.')[0] === field))
      // An edit since the run is meant for the next one.
      const isEdited = freeFields.some(
        (field) => JSON.stringify(draft.experiment[field]) !== JSON.stringify(open.experiment[field]),
      )
      if (isEdited || freeFields.length === 0 || run.name !== open.experiment.name) return
      // Another protocol has other settings.
      const fields = freeFields.includes('protocol') ? [...freeFields, 'config' as const] : freeFields
      const settings: Partial<Experiment> = Object.fromEntries(
        fields.filter((field) => field in run).map((field) => [field, run[field]]),
      )
      draft.load({ ...open.experiment, ...settings })
    },
    { flush: 'post', immediate: true },
  )
}
