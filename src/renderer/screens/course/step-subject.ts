import type { ExperimentStep, LabStep } from '../../../core/lab/lab.ts'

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

/**
 * An observation or an explanation names its experiment, and questions that directly follow one refer to its run. That
 * run must stay on the stage.
 */
export function experimentAskedAbout(steps: readonly LabStep[], index: number): ExperimentStep | undefined {
  const before = steps
    .slice(0, index + 1)
    .findLast(({ kind }) => kind !== 'question' && kind !== 'number' && kind !== 'free-text')
  const subject =
    before !== undefined && 'about' in before ? steps.find(({ id }) => id === before.about) : before
  return subject?.kind === 'experiment' ? subject : undefined
}
