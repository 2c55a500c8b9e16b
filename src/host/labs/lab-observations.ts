/** Checks a student's observations against the runs in their library. */
import type { LabProgress } from '../../contract/lab.ts'
import { UserError } from '../../contract/user-error.ts'
import type { LabAnswer } from '../../core/lab/answers.ts'
import type { Lab, ObservationStep } from '../../core/lab/lab.ts'
import {
  expectedFigures,
  figureMarks,
  observationsAbout,
  observedQuantities,
} from '../../core/lab/observation.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import type { LibraryThread } from '../run-store/library-thread.ts'
import type { LabProgressStore } from './lab-progress.ts'

/** Records an answer. Throws a `UserError`, and counts no attempt, if there is no run in which it could be right. */
export async function answerObservation(
  lab: Lab,
  step: ObservationStep,
  answer: LabAnswer,
  progress: LabProgressStore,
  library: LibraryThread,
): Promise<LabProgress> {
  const { passed, runs } = progress.of(lab.id)
  const number = lab.steps.findIndex(({ id }) => id === step.about) + 1
  const runId = passed.includes(step.about) ? runs[step.about] : undefined
  if (runId === undefined) throw new UserError(textFor('lab.observationNeedsRun', { number }))
  const expected = await figuresOfRun(step, runId, library)
  if (expected === null) throw new UserError(textFor('lab.runLacksFigure', { number }))
  const marks = figureMarks(step, answer, expected)
  const isRight = marks.every(Boolean)
  const updated = progress.answer(lab, step, answer, isRight, marks)
  return isRight ? updated : progress.revoke(lab, step, marks)
}

/** Revokes the observations that do not match the experiment's latest run, since that is the one to be submitted. */
export async function recheckObservations(
  lab: Lab,
  experiment: string,
  progress: LabProgressStore,
  library: LibraryThread,
): Promise<void> {
  const { answers, runs } = progress.of(lab.id)
  for (const step of observationsAbout(lab, experiment).filter(({ id }) => id in answers)) {
    const expected = await figuresOfRun(step, runs[experiment]!, library)
    const marks = figureMarks(step, answers[step.id]!.last, expected)
    if (!marks.every(Boolean)) progress.revoke(lab, step, marks)
  }
}

async function figuresOfRun(
  step: ObservationStep,
  runId: string,
  { call }: LibraryThread,
): Promise<number[] | null> {
  return expectedFigures(step, await call('facts', runId, observedQuantities(step)))
}
