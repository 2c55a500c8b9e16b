/** Tries the lab's tasks row by row: the open one to its end, the others until each is judged, and then those to their ends. */
import { computed, shallowReactive, type ComputedRef } from 'vue'
import type { Trial } from '../../../../../contract/lab-editor.ts'
import { isTask, type EditedLab, type EditedStep } from '../../../../../core/lab/editing/edited-lab.ts'
import { labOfTask } from '../../../../../core/lab/editing/gaps.ts'
import { apiClient } from '../../../../api/api-client.ts'
import type { ReadError } from '../../../../kit/read-error.ts'
import { useQuery } from '../../../../stores/host/use-query.ts'
import type { LabEditing } from '../editing/use-lab-editing.ts'

export interface Trials {
  /** Of the step as it is now; undefined until its first row is there. */
  readonly of: (step: EditedStep) => Trial | undefined
  /** The latest that has goals to choose from. It stays while the next is under way, so that the form does not jump. */
  readonly latestOf: (step: EditedStep) => Trial | undefined
  readonly error: ComputedRef<ReadError | null>
}

export function useTrials({ lab, step: openStep }: LabEditing): Trials {
  const byStep = shallowReactive(new Map<string, { readonly key: string; readonly trial: Trial }>())
  const latest = shallowReactive(new Map<string, Trial>())
  const tasks = computed(() => {
    const entries = lab.value.steps.filter(isTask).map((step) => {
      const tried = labOfTask(lab.value, step)
      return [step.id, { tried, key: JSON.stringify(tried) }] as const
    })
    return new Map(entries)
  })

  function of({ id }: Pick<EditedStep, 'id'>): Trial | undefined {
    const known = byStep.get(id)
    return known?.key === tasks.value.get(id)?.key ? known?.trial : undefined
  }

  function next(): [EditedLab, number] | null {
    const [open, ids] = [openStep.value, [...tasks.value.keys()]]
    const id =
      open !== null && isTask(open) && of(open)?.isDone !== true
        ? open.id
        : (ids.find((other) => (of({ id: other })?.works ?? null) === null) ??
          ids.find((other) => of({ id: other })?.works === true && !of({ id: other })!.isDone))
    return id === undefined ? null : [tasks.value.get(id)!.tried, of({ id })?.rows.length ?? 0]
  }

  const { error } = useQuery(
    async (tried: EditedLab, rowCount: number) => ({
      tried,
      trial: await apiClient().request('editor.trial', tried, rowCount),
    }),
    next,
    {
      subject: () => lab.value.id,
      isLong: true,
      onData({ tried, trial }) {
        const { id } = tried.steps.at(-1)!
        byStep.set(id, { key: JSON.stringify(tried), trial })
        if (trial.board ?? trial.run?.goals.length ?? false) latest.set(id, trial)
        else if (!latest.has(id) && trial.run) latest.set(id, trial)
      },
    },
  )
  return { of, latestOf: ({ id }) => latest.get(id), error }
}
