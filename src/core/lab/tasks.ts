/**
 * A step's task is what the student was asked to do: all that decides its grade, apart from its key and its points. If a
 * teacher edits a lab, the key and the points apply to earlier work, and the task does not.
 */
import { canonicalJson } from '../base/canonical-json.ts'
import { hashOf } from '../base/hash.ts'
import type { Json } from '../base/json.ts'
import { selectedIn } from './answers.ts'
import { parseFactReference } from './facts.ts'
import type { Lab, LabStep, ObservationStep } from './lab.ts'
import { criteriaOf } from './revision.ts'
import { isScored, pointsOf, type ScoredStep } from './score.ts'

/** A hash of the task of each scored step. */
export type Tasks = { readonly [step: string]: string }

export function tasksOf({ steps }: Lab): Tasks {
  return Object.fromEntries(
    steps.filter(isScored).map((step) => [step.id, hashOf(canonicalJson(taskOf(step, steps) as Json))]),
  )
}

/** A former revision with the points of the current one, and with its keys wherever they fit the former task. */
export function withCurrentKeys(former: Lab, current: Lab): Lab {
  const [asked, tasks] = [tasksOf(former), tasksOf(current)]
  const steps = former.steps.map((step): LabStep => {
    const edited = current.steps.filter(isScored).find(({ id }) => id === step.id)
    if (edited === undefined || !isScored(step)) return step
    if (asked[step.id] === tasks[step.id]) return edited
    const points = pointsOf(edited)
    const isKeyOffered =
      'options' in step &&
      'options' in edited &&
      step.isMultiple === edited.isMultiple &&
      selectedIn(edited.correct).every((key) => step.options.some(({ id }) => id === key))
    return isKeyOffered ? { ...step, points, correct: edited.correct } : { ...step, points }
  })
  return { ...former, steps }
}

/**
 * A former observation with the current figures; null unless they differ and take the same answers. They may be a
 * correction, or suit only a changed experiment, so the grader tries both.
 */
export function withCurrentFigures(former: ScoredStep, current: Lab): ObservationStep | null {
  const edited = current.steps.find(({ id }) => id === former.id)
  if (former.kind !== 'observation' || edited?.kind !== 'observation') return null
  const keysOf = ({ figures }: ObservationStep): string =>
    JSON.stringify(figures.map(({ label: _, ...key }) => key))
  const takesSameAnswers = JSON.stringify(taskOf(former, [])) === JSON.stringify(taskOf(edited, []))
  return takesSameAnswers && keysOf(former) !== keysOf(edited) ? { ...former, figures: edited.figures } : null
}

function taskOf(step: ScoredStep, steps: readonly LabStep[]): unknown[] {
  const experiment = (id: string | null): unknown[] =>
    steps.filter((other) => other.id === id).flatMap(criteriaOf)
  switch (step.kind) {
    case 'prediction':
    case 'question':
      return [step.kind, step.options.map(({ id }) => id).sort(), step.isMultiple ?? false]
    case 'number':
    case 'free-text':
      return [step.kind]
    case 'history':
      return criteriaOf({ ...step, correct: [] })
    case 'estimate':
      return [step.kind, experiment(parseFactReference(step.fact)[0])]
    case 'observation':
      return [
        step.kind,
        step.figures.map((figure) => 'event' in figure),
        step.isMarkedByFigure ?? false,
        experiment(step.about),
      ]
    case 'experiment':
      return [criteriaOf(step), experiment(step.against)]
    case 'programming':
    case 'puzzle':
      return criteriaOf(step)
  }
}
