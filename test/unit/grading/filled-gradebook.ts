/** Makes up grades and enters them into a gradebook. */
import type { SubmissionGrade } from '../../../src/core/lab/grading/submission.ts'
import { fillGradebook, type FillOptions } from '../../../src/core/report/gradebook/fill-gradebook.ts'
import { readGradebook } from '../../../src/core/report/gradebook/gradebook.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { lab } from './generated-submissions.ts'

let clock = 10
export function grade(
  student: string,
  studentId: string | null,
  points: number,
  overrides: Partial<SubmissionGrade> = {},
): SubmissionGrade {
  const madeAt = new Date(clock++).toISOString()
  const score = { points, pointsMax: 10, pointsPending: 0 }
  return {
    file: `f${points}`,
    student,
    studentId,
    lab: lab.id,
    revision: lab.hash,
    madeAt,
    passed: true,
    ...score,
    steps: [],
    remarks: [],
    ...overrides,
  }
}

export function fill(text: string, ...grades: SubmissionGrade[]) {
  return fillWith({}, text, ...grades)
}

export function fillWith(options: FillOptions, text: string, ...grades: SubmissionGrade[]) {
  const gradebook = readGradebook(text)
  if ('problem' in gradebook) throw new Error(formatText(gradebook.problem, 'en'))
  const filled = fillGradebook(gradebook, grades, [lab], 'en', options)
  const [problems, notes] = [filled.problems, filled.notes].map((list) =>
    list.map((message) => formatText(message, 'en')),
  )
  return { text: filled.text, problems: problems!, notes: notes! }
}
