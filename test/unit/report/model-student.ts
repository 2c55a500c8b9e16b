/** Makes the submission of a student who has worked through the first steps of a lab. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { correctReplay } from '../../../src/core/board/correct-replay.ts'
import { studentPuzzle } from '../../../src/core/board/student-puzzle.ts'
import { selectedIn, type LabAnswer } from '../../../src/core/lab/grading/answers.ts'
import { factsOf } from '../../../src/core/lab/run/facts.ts'
import { forStudent } from '../../../src/host/labs/for-student.ts'
import { isIncidentStep } from '../../../src/core/lab/incident/incident.ts'
import { simulateWay } from '../../../src/core/lab/incident/simulate-way.ts'
import { legalHistory, type ExperimentStep, type Lab, type LabStep } from '../../../src/core/lab/lab.ts'
import {
  answerOf,
  expectedFigures,
  figureKey,
  observedQuantities,
} from '../../../src/core/lab/checks/observation.ts'
import type { Submission } from '../../../src/core/lab/grading/submission.ts'
import { loadCode } from '../../../src/drivers/code/load-code.ts'
import { checkedHistory, isCorrectAnswer } from '../../../src/host/labs/lab-history.ts'
import { simulateAttempt } from '../../../src/host/labs/verification/lab-attempt.ts'
import { solutionsOf } from '../../../src/host/labs/verification/lab-solutions.ts'
import { submittedRecording, wayWith } from '../grading/submitted-recording.ts'
import { runExperiment } from '../host/traced-run.ts'

export interface Plan {
  readonly student?: string
  /** The steps that get a wrong answer, or a win without its prediction. */
  readonly isWrong?: (step: LabStep) => boolean
  /** The lab's folder. Without it, every run is of another experiment, which the grader refuses without a replay. */
  readonly folder?: string
}

/** The submissions before the first step and after each step. Programming steps are skipped. */
export async function submissionsByStep(base: Lab, plan: Plan = {}): Promise<Submission[]> {
  const { student = 'Ada', isWrong = () => false, folder } = plan
  const lab = forStudent(base, student)
  const runs = new Map<string, Awaited<ReturnType<typeof runExperiment>>>()
  let work: Submission = {
    kind: 'faultline-hand-in',
    format: 1,
    student,
    lab: { id: lab.id, hash: lab.hash },
    madeAt: '2026-03-04T05:06:07.000Z',
    answers: {},
    attempts: {},
    runs: {},
  }
  const answer = (step: LabStep, given: LabAnswer): void => {
    const attempt = { count: 1, passedAt: isWrong(step) ? null : 1 }
    const figures = step.kind === 'observation' ? step.figures.map((_, i) => figureKey(step, i)) : []
    work = {
      ...work,
      answers: {
        ...work.answers,
        [step.id]: { first: step.kind === 'free-text' ? null : given, last: given },
      },
      attempts: {
        ...work.attempts,
        ...Object.fromEntries([step.id, ...figures].map((key) => [key, attempt])),
      },
    }
  }
  const submissions = [work]
  for (const step of lab.steps) {
    if (step.kind === 'prediction' || step.kind === 'question')
      answer(
        step,
        isWrong(step)
          ? step.options.find(({ id }) => !selectedIn(step.correct).includes(id))!.id
          : step.correct,
      )
    else if (step.kind === 'number') answer(step, isWrong(step) ? -7 : step.correct)
    else if (step.kind === 'estimate') answer(step, isWrong(step) ? 1e9 : (step.theoretical ?? 1000))
    else if (step.kind === 'free-text') answer(step, 'Any two majorities share a node.')
    else if (step.kind === 'history') {
      const history = await checkedHistory(step)
      const choices = [legalHistory, ...history.operations.keys()]
      answer(
        step,
        choices.find((choice) => isCorrectAnswer(step, history, choice) !== isWrong(step))!,
      )
    } else if (step.kind === 'observation') {
      const run = isWrong(step) ? undefined : runs.get(step.about)
      const figures = run && expectedFigures(step, factsOf(run, observedQuantities(step)))
      answer(step, answerOf(figures ?? step.figures.map(() => -7)))
    } else if (step.kind === 'puzzle') {
      const puzzle = studentPuzzle(step)
      const { solution: moves, correct } = puzzle
      const move = correct && !isWrong(step) ? correctReplay(puzzle, correct, moves).differsAt : null
      const play = { moves, best: moves, ...(move !== null && { prediction: { moves, move } }) }
      work = { ...work, plays: { ...work.plays, [step.id]: play } }
    } else if (isIncidentStep(step) && folder !== undefined) {
      const run = submittedRecording(simulateWay(step, wayWith(step, 'repaired').actions), step)
      work = { ...work, runs: { ...work.runs, [step.id]: run } }
    } else if (step.kind === 'experiment') {
      if (folder !== undefined) runs.set(step.id, await solvedRun(step, lab, folder))
      const other = { experiment: { ...step.experiment, deadlineMs: 12_345 }, fingerprint: '0' }
      const { experiment, fingerprint } = runs.get(step.id) ?? other
      const run = { id: step.id, appVersion: '0', protocolVersion: '0', fingerprint, experiment, file: null }
      work = { ...work, runs: { ...work.runs, [step.id]: run } }
    }
    submissions.push(work)
  }
  return submissions
}

/** The model solution. A live step is simulated, as in the web edition. */
async function solvedRun(step: ExperimentStep, lab: Lab, folder: string) {
  const text = readFileSync(join(folder, 'lab.json'), 'utf8')
  const unchanged = { experiment: step.experiment, faults: [], finishAtMs: null }
  const solution = solutionsOf(text, lab).get(step.id)!.solution ?? unchanged
  const experiment = { ...solution.experiment, seed: step.experiment.seed, driver: 'simulated' as const }
  await loadCode(experiment)
  const played =
    solution.faults.length === 0 ? experiment : simulateAttempt({ ...solution, experiment }).experiment
  return runExperiment(
    solution.finishAtMs === null ? played : { ...played, durationSeconds: solution.finishAtMs / 1000 },
  )
}
