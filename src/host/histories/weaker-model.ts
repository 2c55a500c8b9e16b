/** A weaker guarantee is used only on request, so an *ok* never rests on Faultline's own choice of the weaker model. */
import type { ModelAnswer } from '../../core/history/open-question.ts'
import { undecided } from '../../core/model/results/finding.ts'
import { noWitness, type Verdict } from '../../core/model/verdict.ts'
import { answerWith } from './other-readings.ts'

/** For each model whose reads may lag, the linearizable model of the same data type. */
const strongerModels = new Map([
  ['pn-counter', 'counter'],
  ['set-full', 'set'],
  ['total-queue', 'queue'],
])

/** Returns the question to ask if the models that fit disagree, or if only a weaker one fits and passes; else null. */
export function modelQuestion(
  answers: readonly ModelAnswer[],
  isCheckRequested: boolean,
): ((check: string) => Verdict) | null {
  const { model, answer } = answers[0]!
  const stronger = strongerModels.get(model)
  const isDisputed = answers.some((other) => other.answer !== answer)
  const isWeaker =
    stronger !== undefined && !isCheckRequested && answers.every((other) => other.model !== stronger)
  if (!isDisputed && !(isWeaker && answer === 'ok')) return null
  const reason = isDisputed
    ? undecided('ambiguous', 'logFormat.ambiguousModel')
    : undecided('ambiguous', 'logFormat.onlyWeakerModel', { model, stronger: stronger! })
  const reasons = answers.map((other) => answerWith(other.answer, `--model ${other.model}`))
  const models = answers.map((other) => ({ ...other }))
  return (check) => ({ check, ...reason, witness: { ...noWitness, reasons, data: { models } } })
}
