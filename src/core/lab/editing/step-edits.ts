/** Adds, changes, moves and removes the steps of an edited lab. */
import { drawnId, withMembers, type EditedLab, type EditedStep, type EditedText } from './edited-lab.ts'

/** The kinds of step that are typed, and not made from a run or a board. */
export const typedKinds = ['question', 'number', 'prediction', 'free-text', 'story'] as const
export type TypedKind = (typeof typedKinds)[number]

export function newStep(
  kind: TypedKind,
  { title }: Pick<EditedLab, 'title'>,
  random: () => number,
): EditedStep {
  const [id, empty] = [drawnId(random), emptyText(title)]
  if (kind === 'story') return { kind, id, text: empty }
  if (kind === 'number' || kind === 'free-text') return { kind, id, question: empty }
  return { kind, id, question: empty, options: [0, 1].map(() => ({ id: drawnId(random), text: empty })) }
}

/** In the languages of the lab's title. */
export function emptyText(title: EditedText): EditedText {
  return Object.fromEntries(Object.keys(title).map((language) => [language, '']))
}

/** Replaces the step that has this one's id. */
export function withStep(lab: EditedLab, step: EditedStep): EditedLab {
  return { ...lab, steps: lab.steps.map((other) => (other.id === step.id ? step : other)) }
}

/** Adds the step, or moves it. */
export function withStepAt(lab: EditedLab, step: EditedStep, index: number): EditedLab {
  return { ...lab, steps: lab.steps.filter(({ id }) => id !== step.id).toSpliced(index, 0, step) }
}

/** Adds the step after the `open` one. A prediction goes before it if that is a run or a board, whose outcome it is about. */
export function withNewStep(lab: EditedLab, step: EditedStep, open: EditedStep | null): EditedLab {
  const isBefore = step.kind === 'prediction' && open !== null && isSubject(open)
  return withStepAt(lab, step, open === null ? lab.steps.length : lab.steps.indexOf(open) + Number(!isBefore))
}

/** The index of the step that a prediction is about, if that comes before it; otherwise -1. */
export function earlierSubjectIndex({ steps }: EditedLab, { kind, id, about }: EditedStep): number {
  const indexOf = (wanted: string | undefined): number => steps.findIndex((step) => step.id === wanted)
  return kind === 'prediction' && indexOf(about) < indexOf(id) ? indexOf(about) : -1
}

/** Lets a question be about another step. A prediction moves before that. */
export function withSubject(lab: EditedLab, step: EditedStep, about: string | undefined): EditedLab {
  const changed = withMembers(step, { about })
  const index = earlierSubjectIndex(lab, changed)
  return index === -1 ? withStep(lab, changed) : withStepAt(lab, changed, index)
}

/** The key of "Can this state occur?" was found for the state beside it, and so goes with that. */
export function withPicture(step: EditedStep, picture: EditedText | undefined): EditedStep {
  const isOfState = step.options?.map(({ id }) => id).join() === 'yes,no'
  return withMembers(step, { picture, ...(isOfState && { correct: undefined }) })
}

/** A question about the step stays as one about no step. Other references to it are then named as problems. */
export function withoutStep(lab: EditedLab, id: string): EditedLab {
  const steps = lab.steps
    .filter((step) => step.id !== id)
    .map((step) => (step.about === id && mayBeAbout(step) ? withMembers(step, { about: undefined }) : step))
  return { ...lab, steps }
}

/** Whether the step may, but need not, name another that it is about. */
export function mayBeAbout({ kind }: EditedStep): boolean {
  return ['prediction', 'question', 'number', 'free-text'].includes(kind)
}

/** Whether a question can be about the step. */
export function isSubject({ kind }: EditedStep): boolean {
  return ['experiment', 'history', 'programming', 'puzzle', 'play'].includes(kind)
}
