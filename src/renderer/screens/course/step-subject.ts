import type { LabStep } from '../../../core/lab/lab.ts'
import { experimentAskedAbout } from '../../../core/lab/display/step-display.ts'

/**
 * Returns the experiment, history or programming step that a step refers to. An explanation names that step, and a
 * question refers to the experiment before it. Otherwise it is the next such step, or the last.
 */
export function subjectOf(steps: readonly LabStep[], index: number): LabStep | undefined {
  const step = steps[index]
  if (step?.kind === 'explanation') return steps.find(({ id }) => id === step.about)
  const isSubject = ({ kind }: LabStep): boolean =>
    kind === 'experiment' || kind === 'history' || kind === 'programming'
  return experimentAskedAbout(steps, index) ?? steps.slice(index).find(isSubject) ?? steps.findLast(isSubject)
}
