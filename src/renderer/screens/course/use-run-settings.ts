/**
 * Fills a step's form with what the student last entered, or else with the settings of the run beside it. The form is
 * loaded with the step's own settings, which are usually those that fail.
 */
import { computed, watch } from 'vue'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { ExperimentStep, Lab } from '../../../core/lab/lab.ts'
import { useStoredForm } from '../../kit/use-stored-form.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import type { StepGoals } from './steps/use-step-goals.ts'

/** The parts of an experiment for which `LabSettings.vue` has fields. */
const formFields = ['protocol', 'nodes', 'config', 'workload', 'disk', 'supervisor'] as const

export interface RunSettings {
  /** The settings that the student has entered in the open step. They last as long as the window. */
  readonly entered: () => Partial<Experiment>
  readonly forget: () => void
}

/** `step` is null unless an experiment step is open. */
export function useRunSettings(
  lab: () => Lab | null,
  step: () => ExperimentStep | null,
  { finishedRun }: StepGoals,
): RunSettings {
  const draft = useDraft()
  const workbench = useWorkbench()
  /** As JSON, by revision and step. */
  const stored = useStoredForm<{ [step: string]: string }>('lab settings', {})
  const key = computed(() => step() && `${lab()?.hash} ${step()!.id}`)
  const entered = (): Partial<Experiment> =>
    JSON.parse(stored.value[key.value ?? ''] ?? '{}') as Partial<Experiment>

  function store(changes: Partial<Experiment> | null): void {
    if (changes !== null) stored.value = { ...stored.value, [key.value!]: JSON.stringify(changes) }
  }

  watch(
    () => draft.experiment,
    (experiment) => key.value !== null && store(changesIn(experiment)),
    { flush: 'sync' },
  )
  watch(
    [key, finishedRun],
    () => {
      // An edit since the run is meant for the next one.
      if (key.value === null || finishedRun.value === null || Object.keys(entered()).length > 0) return
      const changes = changesIn(workbench.experiment)
      if (changes === null || Object.keys(changes).length === 0) return
      store(changes)
      draft.load({ ...step()!.experiment, ...changes })
    },
    { flush: 'post', immediate: true },
  )

  /** The free settings in which the experiment differs from the step's; null if it is another step's. */
  function changesIn(experiment: Experiment): Partial<Experiment> | null {
    const { free, experiment: own } = step()!
    const isFree = (field: string): boolean =>
      // Another protocol has other settings.
      free.some((path) => path.split('.')[0] === field || (path === 'protocol' && field === 'config'))
    const changed = formFields.filter(
      (field) =>
        isFree(field) &&
        field in experiment &&
        JSON.stringify(experiment[field]) !== JSON.stringify(own[field]),
    )
    if (experiment.name !== own.name) return null
    return Object.fromEntries(changed.map((field) => [field, experiment[field]]))
  }

  return { entered, forget: () => (stored.value = {}) }
}
