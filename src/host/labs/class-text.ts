import type { AskingStep } from '../../core/lab/answers.ts'
import { answerText, questionName } from '../../core/lab/lab-names.ts'
import type { Lab } from '../../core/lab/lab.ts'
import { phrase, type Language, type Sentence } from '../../core/model/sentence.ts'
import { speak } from '../../core/i18n/speak.ts'
import type { ClassGrading } from './class-grading.ts'

/** For programs: all that was found, with sentences in that language. */
export function classJson({ grades, refused, questions }: ClassGrading, language: Language) {
  const said = grades.map((grade) => ({
    ...grade,
    remarks: grade.remarks.map((remark) => speak(remark, language)),
    steps: grade.steps.map((step) => ({
      ...step,
      items: step.items.map(({ passed, sentence }) => ({ passed, sentence: speak(sentence, language) })),
    })),
  }))
  const problems = refused.map(({ file, problem }) => ({ file, problem: speak(problem, language) }))
  return { grades: said, refused: problems, questions }
}

/** For people: the files that could not be graded, and why. */
export function refusedLines({ refused }: ClassGrading, language: Language): string[] {
  return refused.map(({ file, problem }) => `${file}: ${speak(problem, language)}`)
}

/** For people: what became of everybody, why, and what most got wrong. */
export function classLines(
  { grades, questions }: ClassGrading,
  labs: readonly Lab[],
  language: Language,
): string[] {
  const say = (said: Sentence): string => speak(said, language)
  const people = grades.flatMap((grade) => [
    `${resultText(grade.passed, language)} ${grade.student} (${titleOf(grade.lab, labs, language)})`,
    ...grade.steps.flatMap(({ items }) =>
      items.flatMap(({ passed, sentence }) => (passed ? [] : [`  - ${say(sentence)}`])),
    ),
    ...grade.remarks.map((remark) => `  ! ${say(remark)}`),
  ])
  const wrong = questions.flatMap(({ lab, step: id, count, rightCount, answers }) => {
    const step = askingStep(id, lab, labs)
    if (step === null || rightCount === null || rightCount === count) return []
    const said = answers.map((one) => `${one.count} × ${answerText(step, one.answer, language)}`).join('; ')
    const [title, question] = [titleOf(lab, labs, language), questionName(step, language)]
    return [
      say(
        phrase`${count - rightCount} of ${count} answered wrongly at first, ${title}, ${question}: ${said}`,
      ),
    ]
  })
  return [...people, ...wrong]
}

/** As long as the longest, so that names stand below each other. */
export function resultText(passed: boolean, language: Language): string {
  return speak(passed ? phrase`passed` : phrase`not passed`, language).padEnd(language === 'en' ? 10 : 0)
}

/** As its learners read it. */
export function titleOf(id: string, labs: readonly Lab[], language: Language): string {
  return labs.find((lab) => lab.id === id)?.title[language] ?? id
}

/** The step, when it asks something. */
export function askingStep(id: string, lab: string, labs: readonly Lab[]): AskingStep | null {
  const step = labs.flatMap((one) => (one.id === lab ? one.steps : [])).find((one) => one.id === id)
  return step !== undefined && 'question' in step ? step : null
}
