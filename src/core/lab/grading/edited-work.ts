/** Matches a submission's work with the steps of a teacher's lab, which she may have edited since. */
import { withLastAnswers } from '../homework.ts'
import type { Lab, LabStep } from '../lab.ts'
import { findHandout } from '../revision.ts'
import { taskReadBy } from '../step-references.ts'
import { countingForms, formIn, type EditedLabWork, type EditRule, type HandoutName } from './corrections.ts'
import { answersInIdsOf, withIdsOf } from './option-ids.ts'
import { isScored, pointsOf, type ScoredStep } from './score.ts'
import { asAsked, type StepForm } from './step-forms.ts'
import type { Submission } from './submission.ts'

export interface StepToGrade {
  readonly id: string
  /** Each has the step's current points and option ids, in the words that the student read. The best result counts. */
  readonly forms: readonly ScoredStep[]
  readonly rule?: EditRule
  /** The handout on which the work was done, if the step has a `rule` or the student has opened another since. */
  readonly handout?: HandoutName
  /** The work was done on another revision than the current one. */
  readonly isEdited: boolean
}

export interface EditedWork {
  /** The lab that the student had, with the first form of each step. */
  readonly lab: Lab
  /** With the current option ids. */
  readonly submission: Submission
  /** With the ids that the student's file has, which the teacher's marks are for. */
  readonly stored: Submission
  readonly steps: readonly StepToGrade[]
  /** The scored steps that the student's file lacked. */
  readonly addedSince: readonly string[]
  /** The revisions on which the work was done. */
  readonly handouts: readonly Lab[]
  /** For each step, that revision as the student had it. */
  readonly askedIn: { readonly [step: string]: Lab }
}

/** Null if the submission names no revision that is known. */
export function editedWork(
  sent: Submission,
  { revisions, forStudent, isRegrade }: Omit<EditedLabWork, 'submission'>,
): EditedWork | null {
  const current = revisions[0]!
  const seen = findHandout(revisions, sent.lab)
  if (seen === undefined) return null
  const drawn = new Map<Lab, Lab>()
  const work = {
    revisions,
    isRegrade,
    submission: sent,
    forStudent: (lab: Lab) => drawn.getOrInsertComputed(lab, forStudent),
  }
  const scored = current.steps.filter(isScored)
  const origins = scored.flatMap((now) => {
    const named = sent.handouts?.[now.id]
    const origin = formIn((named && findHandout(revisions, named)) ?? seen, now.id)
    return origin === undefined ? [] : [{ now, origin }]
  })
  const counting = origins.map((one) => ({ ...one, ...countingForms(one.origin, work) }))
  const steps = counting.map(({ now, origin, forms, rule }): StepToGrade => {
    const { hash, version } = origin.lab
    const asked = formIn(work.forStudent(origin.lab), now.id)!.step
    return {
      id: now.id,
      forms: forms.map(({ step }) => ({ ...withIdsOf(now, asAsked(asked, step)), points: pointsOf(now) })),
      ...(rule && { rule }),
      ...((rule || origin.lab !== seen) && { handout: { hash, ...(version && { madeAt: version.madeAt }) } }),
      isEdited: origin.lab !== current || forms.some(({ lab }) => lab !== work.forStudent(current)),
    }
  })
  const homework = origins.flatMap(({ origin }) => (origin.lab.homework === undefined ? [] : origin.step))
  const submission = withLastAnswers(sent, { steps: homework })
  const { homework: _, ...own } = work.forStudent(seen)
  const handouts = [...new Set([seen, ...origins.map(({ origin }) => origin.lab)])]
  const images = Object.fromEntries(handouts.toReversed().flatMap((one) => Object.entries(one.images ?? {})))
  const lab = {
    ...counting.flatMap(({ forms }) => forms).reduce(withTaskReadBy, own),
    images,
    ...(current.homework && { homework: current.homework }),
  }
  return {
    lab: steps.reduce((all, { forms }) => withStep(all, forms[0]!), lab as Lab),
    submission: { ...submission, answers: answersInIdsOf(scored, submission.answers) },
    stored: submission,
    steps,
    addedSince: scored.flatMap(({ id }) => (steps.some((step) => step.id === id) ? [] : id)),
    handouts,
    askedIn: Object.fromEntries(origins.map(({ now, origin }) => [now.id, work.forStudent(origin.lab)])),
  }
}

/** A form may read the run of a task that the student's last handout lacks. */
function withTaskReadBy(lab: Lab, form: StepForm): Lab {
  const id = taskReadBy(form.step)
  const task = id === null || lab.steps.some((step) => step.id === id) ? undefined : formIn(form.lab, id)
  return task === undefined ? lab : withTaskReadBy(withStep(lab, task.step), task)
}

/** The lab with this form of a step, which comes last if the lab lacks it. */
export function withStep(lab: Lab, step: LabStep): Lab {
  const index = lab.steps.findIndex(({ id }) => id === step.id)
  return { ...lab, steps: index === -1 ? [...lab.steps, step] : lab.steps.with(index, step) }
}
