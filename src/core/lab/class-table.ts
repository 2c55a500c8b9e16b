import { sentence, type Sentence } from '../model/sentence.ts'
import type { LabAnswer } from './answers.ts'
import type { ClassQuestion, SubmissionGrade } from './submission.ts'

/** The same hand-ins, each with what only a look at all of them shows: runs that are in several, and people who handed in twice. */
export function comparedGrades(grades: readonly SubmissionGrade[]): SubmissionGrade[] {
  const runs = grouped(grades.flatMap((grade) => runMarks(grade).map((mark) => [mark, grade] as const)))
  const newest = newestOfEach(grades)
  return grades.map((grade) => {
    const others = new Set(runMarks(grade).flatMap((mark) => runs.get(mark)!))
    const copied = [...others]
      .filter((other) => nameOf(other) !== nameOf(grade))
      .map((other) => sentence('lab.hand-in.copied', { file: other.file }))
    const newer = newest.get(nameOf(grade))!
    const replaced: Sentence[] = newer === grade ? [] : [sentence('lab.hand-in.newer', { file: newer.file })]
    return { ...grade, remarks: [...grade.remarks, ...copied, ...replaced] }
  })
}

/**
 * By what a run is known again: its name, and where somebody did something by hand the hash of what happened. Without a hand in it
 * the run of a simulated lab is the same for everybody.
 */
function runMarks({ steps }: SubmissionGrade): string[] {
  return steps.flatMap(({ run }) => {
    if (run === null) return []
    return [run.id, ...(run.isHandmade ? [run.fingerprint] : [])]
  })
}

/** Who it is of: a person hands in a lab once. */
function nameOf({ student, lab }: SubmissionGrade): string {
  return `${lab} ${student.trim().toLowerCase()}`
}

/** Of files that were made at the same moment, as two copies of one are, the last counts. */
function newestOfEach(grades: readonly SubmissionGrade[]): Map<string, SubmissionGrade> {
  const inOrder = grades.toSorted((a, b) => Number(a.madeAt > b.madeAt) - Number(a.madeAt < b.madeAt))
  return new Map(inOrder.map((grade) => [nameOf(grade), grade]))
}

function grouped<T>(pairs: readonly (readonly [string, T])[]): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const [name, value] of pairs) groups.set(name, [...(groups.get(name) ?? []), value])
  return groups
}

/** What the class believed before the lab told them anything: the question that most got wrong first. */
export function classQuestions(grades: readonly SubmissionGrade[]): ClassQuestion[] {
  const given = grouped(
    [...newestOfEach(grades).values()].flatMap(({ lab, steps }) =>
      steps.flatMap((step) => {
        const first = step.answer?.first ?? null
        return first === null ? [] : [[`${lab} ${step.step}`, { lab, step, first }] as const]
      }),
    ),
  )
  const questions = [...given.values()].map((answers) => {
    const { lab, step } = answers[0]!
    const right = answers.filter((one) => one.step.wasRight === true).length
    const rightCount = step.wasRight === null ? null : right
    const said = counted(answers.map(({ first }) => first))
    return { lab, step: step.step, count: answers.length, rightCount, answers: said }
  })
  return questions.sort((a, b) => wrongShare(b) - wrongShare(a))
}

function wrongShare({ count, rightCount }: ClassQuestion): number {
  return rightCount === null ? -1 : (count - rightCount) / count
}

function counted(given: readonly LabAnswer[]): ClassQuestion['answers'] {
  return [...grouped(given.map((answer) => [String(answer), answer] as const)).values()]
    .map((same) => ({ answer: same[0]!, count: same.length }))
    .sort((a, b) => b.count - a.count)
}
