/** If several models fit a history, an *ok* never rests on Faultline's own choice of the weaker one. */
import type { ModelAnswer } from '../core/history/open-question.ts'
import { undecided } from '../../../core/model/results/finding.ts'
import { noWitness, type Verdict } from '../../../core/model/verdict.ts'
import { answerWith } from './other-readings.ts'

/** Returns the question to ask if the models that fit disagree; else null. */
export function modelQuestion(answers: readonly ModelAnswer[]): ((check: string) => Verdict) | null {
  if (answers.every(({ answer }) => answer === answers[0]!.answer)) return null
  const reason = undecided('ambiguous', 'logFormat.ambiguousModel')
  const reasons = answers.map((other) => answerWith(other.answer, `--model ${other.model}`))
  const models = answers.map((other) => ({ ...other }))
  return (check) => ({ check, ...reason, witness: { ...noWitness, reasons, data: { models } } })
}
