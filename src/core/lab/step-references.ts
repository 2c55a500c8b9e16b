/** The other steps that a step of a lab refers to. */
import { illustrationOf } from './display/illustration.ts'
import { isPrediction } from './grading/answers.ts'
import { testOfPrediction } from './homework.ts'
import type { Lab, LabStep } from './lab.ts'
import { factsNamedIn, parseFactReference } from './run/facts.ts'

/** The id of the other task whose run decides the step's result. */
export function taskReadBy(step: LabStep): string | null {
  if (step.kind === 'experiment') return step.against
  if (step.kind === 'observation') return step.about
  return step.kind === 'estimate' ? parseFactReference(step.fact)[0] : null
}

/** These steps and all that they refer to, in the lab's order. */
export function withReferences(lab: Lab, steps: readonly LabStep[]): LabStep[] {
  const all = new Set(steps)
  for (const step of all) {
    const { sideBySide = [], whatHappened } = illustrationOf(step)
    const ids = [
      taskReadBy(step),
      'about' in step ? step.about : null,
      isPrediction(step) ? testOfPrediction(lab, step.id)?.id : null,
      whatHappened,
      ...sideBySide,
      ...factsNamedIn(step, lab.languages).map(([task]) => task),
    ]
    for (const other of lab.steps) if (ids.includes(other.id)) all.add(other)
  }
  return lab.steps.filter((step) => all.has(step))
}
