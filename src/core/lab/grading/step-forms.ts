/** Compares two forms of one step of a teacher's lab: the one that a student was asked, and a later one. */
import { runMismatchProblem } from '../checks/run-match.ts'
import { isSame } from '../editing/merged-lab.ts'
import { testOfPrediction } from '../homework.ts'
import type { Lab, LabStep } from '../lab.ts'
import { criteriaOf } from '../revision.ts'
import { taskReadBy } from '../step-references.ts'
import { isPrediction, selectedIn, takesAnswer } from './answers.ts'
import { inIdsOf, withIdsOf } from './option-ids.ts'
import { isScored, type ScoredStep } from './score.ts'
import type { Submission } from './submission.ts'
import { taskOf } from './tasks.ts'
import { blanksOf, type ShortAnswerStep } from '../problem/short-answer.ts'
import { withMembers } from '../editing/edited-lab.ts'

/** A step as one revision of its lab has it. */
export interface StepForm {
  readonly lab: Lab
  readonly step: ScoredStep
}

/** All that decides which share of its points a step's work earns. */
export function keyOf(step: LabStep): unknown[] {
  const closeness = step.kind === 'estimate' ? [step.closeFactor, step.theoretical ?? null] : []
  return [...criteriaOf(step), ...closeness]
}

/** Whether a student who was asked one form could give the right answer to the other. */
export function isKeyOffered(asked: ScoredStep, edited: ScoredStep): boolean {
  if (!('options' in asked && 'options' in edited)) return asked.kind === edited.kind
  const isOffered = (key: string): boolean => key === '' || asked.options.some(({ id }) => id === key)
  return asked.isMultiple === edited.isMultiple && selectedIn(inIdsOf(asked, edited.correct)).every(isOffered)
}

/** Whether the work for `asked` is also work for `edited`, be it right or wrong. */
export function fits(asked: StepForm, edited: StepForm, work: Pick<Submission, 'runs'>): boolean {
  const { step } = edited
  const run = work.runs[step.id]
  if (!isKeyOffered(asked.step, step) || !isSameSetUp(asked, edited)) return false
  return step.kind !== 'experiment' || run === undefined || runMismatchProblem(step, run.experiment) === null
}

/** Whether both forms give the student the same to work on, or ask about the same. */
export function isSameSetUp(asked: StepForm, edited: StepForm): boolean {
  // An answer about one run says nothing about another, even if both have the same set-up.
  if (takesAnswer(asked.step) && taskReadBy(asked.step) !== taskReadBy(edited.step)) return false
  const [subject, editedSubject] = [subjectOf(asked), subjectOf(edited)]
  if (subject && editedSubject && !isSame(setUpOf(subject), setUpOf(editedSubject))) return false
  return asked.step.kind === edited.step.kind && isSame(setUpOf(asked.step), setUpOf(edited.step))
}

/** The step whose outcome a prediction or an observation is about. */
function subjectOf({ lab, step }: StepForm): LabStep | undefined {
  if (step.kind === 'observation') return lab.steps.find(({ id }) => id === step.about)
  return isPrediction(step) ? testOfPrediction(lab, step.id) : undefined
}

/** A student's task, without the goals and keys that grade it. */
function setUpOf(step: LabStep): unknown {
  if (step.kind === 'experiment') {
    const seed = step.perStudent ? 0 : step.experiment.seed
    return { ...step.experiment, name: '', notes: '', format: 0, seed }
  }
  if (step.kind === 'puzzle') {
    const { experiment, requests, opening, roles, automatic, hidden, afterOpening = null } = step
    const drawn = step.randomMoves > 0 ? step.solution : []
    return [
      { ...experiment, name: '', notes: '' },
      requests,
      opening,
      roles,
      automatic,
      hidden,
      afterOpening,
      drawn,
    ]
  }
  if (step.kind === 'programming') return step.skeleton.file
  if (step.kind === 'history') return step.history.text
  if (step.kind === 'observation') return step.figures.map((figure) => 'event' in figure)
  return isScored(step) && !('options' in step) ? taskOf(step, []) : null
}

/** The edited form with the seed and the opening that the student got from her handout. */
export function withDrawOf({ step: asked }: StepForm, { lab, step }: StepForm): StepForm {
  if (step.kind === 'puzzle' && asked.kind === 'puzzle') {
    const { seed: _, ...rules } = step
    const { seed, randomMoves } = asked
    return { lab, step: { ...rules, randomMoves, ...(seed !== undefined && { seed }) } }
  }
  if (step.kind !== 'experiment' || asked.kind !== 'experiment' || !step.perStudent) return { lab, step }
  return { lab, step: { ...step, experiment: { ...step.experiment, seed: asked.experiment.seed } } }
}

/** The step in the words that the student read, with the key and the explanations of the form that counts. */
export function asAsked(asked: ScoredStep, counting: ScoredStep): ScoredStep {
  if ('options' in asked && 'options' in counting) {
    const { options, correct } = withIdsOf(asked, counting)
    const whyOf = (id: string) => options.find((option) => option.id === id)?.why ?? null
    const { partialCredit, modelAnswer } = counting
    return {
      ...withMembers(asked, { partialCredit, modelAnswer }),
      correct,
      options: asked.options.map((option) => ({ ...option, why: whyOf(option.id) })),
    }
  }
  if (asked.kind === 'short-answer' && counting.kind === 'short-answer') return withTableOf(asked, counting)
  if (asked.kind === 'free-text' && counting.kind === 'free-text') {
    const { question, picture, position } = asked
    return withMembers(counting, { question, picture, position })
  }
  if ('question' in asked && 'question' in counting) return { ...counting, question: asked.question }
  return 'text' in asked && 'text' in counting ? { ...counting, text: asked.text } : counting
}

/** The headings that the student read, unless the key is for other blanks. */
function withTableOf(asked: ShortAnswerStep, counting: ShortAnswerStep): ShortAnswerStep {
  const { question, columns } = asked
  if (!isSame(taskOf(asked, []), taskOf(counting, []))) return { ...counting, question }
  const keys = new Map(blanksOf(counting).map((blank) => [blank.id, blank]))
  const rows = asked.rows.map((row) => ({ ...row, blanks: row.blanks.map(({ id }) => keys.get(id)!) }))
  return withMembers(counting, { question, columns, rows })
}
