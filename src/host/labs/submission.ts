import type { FileContent } from '../../contract/api.ts'
import type { LabProgress } from '../../contract/lab.ts'
import { UserError } from '../../contract/user-error.ts'
import { submissionExtension, submissionKind } from '../../contract/submission-file.ts'
import type { SubmittedRun, Submission } from '../../core/lab/submission.ts'
import type { Lab } from '../../core/lab/lab.ts'
import { tasksOf } from '../../core/lab/tasks.ts'
import { winProblem } from '../../core/puzzle/puzzle-result.ts'
import { studentPuzzle } from '../../core/puzzle/student-puzzle.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import type { LibraryThread } from '../run-store/library-thread.ts'
import { safeFileName } from '../run-store/safe-file-name.ts'
import { isShipped } from './labs.ts'

interface Student {
  readonly student: string
  /** It is left out if it is empty. */
  readonly studentId: string
}

/** A student's answers, runs and code for a lab, as one file. */
export async function submissionFile(
  lab: Lab,
  progress: LabProgress,
  student: Student,
  library: LibraryThread,
): Promise<FileContent> {
  const submission = await submissionOf(lab, progress, student, library)
  const { answers, runs, programs, plays } = submission
  if (Object.keys({ ...answers, ...runs, ...programs, ...plays }).length === 0)
    throw new UserError(problemAt(lab.id, textFor('lab.nothingToSubmit')))
  return {
    name: submissionName(submission) + submissionExtension,
    mediaType: 'application/json',
    encoding: 'utf8',
    content: `${JSON.stringify(submission)}\n`,
  }
}

/** The name of its file, without an extension. */
export function submissionName({ lab, student, studentId = '' }: Submission): string {
  return `${lab.id}-${safeFileName(`${student} ${studentId}`.trim(), 'student')}`
}

/** The work so far, which may be none. Refuses runs and wins that would not count under this name. */
export async function submissionOf(
  lab: Lab,
  progress: LabProgress,
  { student, studentId }: Student,
  { call }: LibraryThread,
): Promise<Submission> {
  const { answers, attempts, runs, plays } = progress
  const programs = submittedPrograms(lab, progress)
  const submitted: { [step: string]: SubmittedRun } = {}
  for (const step of lab.steps) {
    const { id } = step
    const run = runs[id]
    if (step.kind !== 'experiment' || run === undefined) continue
    try {
      submitted[id] = await call('submittedRun', run)
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      throw new UserError(problemAt(id, textFor('lab.rerunBeforeSubmitting', { problem: error.sentence })))
    }
    if (
      step.perStudent &&
      !step.free.includes('seed') &&
      submitted[id].experiment.seed !== step.experiment.seed
    )
      throw new UserError(textFor('lab.runOfOtherName', { number: lab.steps.indexOf(step) + 1, student }))
  }
  for (const [index, step] of lab.steps.entries()) {
    const best = plays?.[step.id]?.best
    if (step.kind === 'puzzle' && best !== undefined && winProblem(studentPuzzle(step), best) !== null)
      throw new UserError(textFor('puzzle.wonUnderOtherName', { number: index + 1, student }))
  }
  return {
    kind: submissionKind,
    format: 1,
    student,
    ...(studentId === '' ? {} : { studentId }),
    lab: { id: lab.id, hash: lab.hash },
    ...(isShipped(lab.id) ? {} : { tasks: tasksOf(lab) }),
    madeAt: new Date().toISOString(),
    answers,
    ...(attempts === undefined ? {} : { attempts }),
    runs: submitted,
    ...(Object.keys(programs).length === 0 ? {} : { programs }),
    ...(plays === undefined ? {} : { plays }),
  }
}

/** For each programming step, the source that passed it, or else the text in the editor. */
function submittedPrograms(
  { steps }: Lab,
  { passed, programs, drafts }: LabProgress,
): { [step: string]: string } {
  return Object.fromEntries(
    steps.flatMap((step) => {
      if (step.kind !== 'programming') return []
      const source = passed.includes(step.id) ? programs?.[step.id] : drafts?.[step.skeleton.file]
      return source === undefined ? [] : [[step.id, source] as const]
    }),
  )
}
