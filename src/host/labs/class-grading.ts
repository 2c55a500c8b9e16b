import { Refusal } from '../../contract/refusal.ts'
import { classQuestions, comparedGrades } from '../../core/lab/class-table.ts'
import type { ClassQuestion, SubmissionGrade } from '../../core/lab/submission.ts'
import type { Lab } from '../../core/lab/lab.ts'
import type { Sentence } from '../../core/model/sentence.ts'
import { gradeSubmission } from './submission-grading.ts'

/** A hand-in that could not be graded, and why. */
export interface RefusedSubmission {
  readonly file: string
  readonly problem: Sentence
}

export interface ClassGrading {
  readonly grades: readonly SubmissionGrade[]
  readonly refused: readonly RefusedSubmission[]
  /** What most got wrong first. */
  readonly questions: readonly ClassQuestion[]
}

export interface GradingOptions {
  readonly signal?: AbortSignal | undefined
  /** Before each file, with how many are done. */
  readonly onProgress?: (file: string, done: number) => void
}

/** Grades what a class handed in, one after the other: of each only its grade stays in memory. */
export async function gradeClass(
  files: readonly { readonly file: string; readonly read: () => string }[],
  labs: readonly Lab[],
  { signal, onProgress }: GradingOptions = {},
): Promise<ClassGrading> {
  const grades: SubmissionGrade[] = []
  const refused: RefusedSubmission[] = []
  for (const [index, { file, read }] of files.entries()) {
    onProgress?.(file, index)
    try {
      grades.push(await gradeSubmission(file, read(), labs, signal))
    } catch (error) {
      if (!(error instanceof Refusal) || signal?.aborted === true) throw error
      refused.push({ file, problem: error.sentence })
    }
  }
  const compared = comparedGrades(grades)
  return { grades: compared, refused, questions: classQuestions(compared) }
}
