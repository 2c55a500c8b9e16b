import type { GivenAnswer } from '../../core/lab/answers.ts'
import type { GradedStep, SubmissionGrade } from '../../core/lab/submission.ts'
import { answerText, questionName, stepName } from '../../core/lab/lab-names.ts'
import type { Lab } from '../../core/lab/lab.ts'
import { phrase, type Language, type Sentence } from '../../core/model/sentence.ts'
import { csvText, withoutFormula } from '../../core/report/csv.ts'
import { speak } from '../../core/i18n/speak.ts'
import type { ClassGrading } from './class-grading.ts'
import { askingStep, titleOf } from './class-text.ts'

/** A row for every file. The columns of the steps are those of all labs that were handed in. */
export function classCsv(
  { grades, refused }: ClassGrading,
  labs: readonly Lab[],
  language: Language,
): string {
  const table = new ClassTable(labs, language)
  const steps = [
    ...new Set(grades.flatMap((grade) => grade.steps.flatMap((step) => table.columns(step, grade)))),
  ]
  const rows = grades.map((grade) => {
    const cells = new Map(grade.steps.flatMap((step) => table.cells(step, grade)))
    return [...table.head(grade), ...steps.map((column) => cells.get(column) ?? '')]
  })
  const problems = refused.map(({ file, problem }) => {
    return [file, '', '', '', table.yesOrNo(false), '', speak(problem, language), ...steps.map(() => '')]
  })
  // Without this mark Excel takes Chinese names for something else.
  return `\uFEFF${csvText([[...table.header, ...steps], ...[...rows, ...problems].map((row) => row.map(withoutFormula))])}`
}

/** What stands in the cells, in one language. */
class ClassTable {
  readonly #labs: readonly Lab[]
  readonly #language: Language

  constructor(labs: readonly Lab[], language: Language) {
    this.#labs = labs
    this.#language = language
  }

  /** Scripts match these names, so they stay as released. */
  get header(): string[] {
    const names = [phrase`file`, phrase`student`, phrase`lab`, phrase`handed in`, phrase`passed`]
    return [...names, phrase`steps passed`, phrase`remarks`].map((name) => this.#say(name))
  }

  head({ file, student, lab, madeAt, passed, steps, remarks }: SubmissionGrade): string[] {
    const done = phrase`${steps.filter((step) => step.passed).length} of ${steps.length}`
    const said = remarks.map((remark) => this.#say(remark)).join(' ')
    const title = titleOf(lab, this.#labs, this.#language)
    return [file, student, title, madeAt, this.yesOrNo(passed), this.#say(done), said]
  }

  columns({ step: id }: GradedStep, { lab: labId }: SubmissionGrade): string[] {
    const lab = this.#labs.find((one) => one.id === labId && one.steps.some((step) => step.id === id))!
    const title = lab.title[this.#language]
    const step = askingStep(id, labId, this.#labs)
    if (step === null) return [this.#say(phrase`${title}: ${stepName(lab, id)}`)]
    const question = questionName(step, this.#language)
    return [phrase`${title}: ${question}, first answer`, phrase`${title}: ${question}, last answer`].map(
      (name) => this.#say(name),
    )
  }

  cells(step: GradedStep, grade: SubmissionGrade): [column: string, cell: string][] {
    const [first, last] = this.columns(step, grade)
    if (last === undefined) return [[first!, this.yesOrNo(step.passed)]]
    const asked = askingStep(step.step, grade.lab, this.#labs)!
    const shown = (answer: GivenAnswer['first'] | undefined): string =>
      answer === null || answer === undefined ? '' : answerText(asked, answer, this.#language)
    return [
      [first!, shown(step.answer?.first)],
      [last, shown(step.answer?.last)],
    ]
  }

  yesOrNo(isSo: boolean): string {
    return this.#say(isSo ? phrase`yes` : phrase`no`)
  }

  #say(said: Sentence): string {
    return speak(said, this.#language)
  }
}
