import { isPrediction, type GivenAnswer } from '../lab/grading/answers.ts'
import { parseFactReference } from '../lab/run/facts.ts'
import { answerText, plainText } from '../lab/lab-names.ts'
import type { Lab, LabStep } from '../lab/lab.ts'
import type { Language } from '../text/language.ts'
import { emptyRunAbout, type RunAbout } from './run-about.ts'

/** The description of a run that is checked for a lab: the predictions that it tests, and their questions. */
export function describeLabRun(
  lab: Lab,
  experiment: string,
  answers: { readonly [step: string]: GivenAnswer },
  author: string,
  language: Language,
): RunAbout {
  const predictions = lab.steps.flatMap((step) => {
    if (step.kind !== 'prediction' && step.kind !== 'estimate') return []
    const answer = answers[step.id]?.first ?? null
    if (answer === null || experimentTesting(lab, step) !== experiment) return []
    return [{ question: plainText(step.question[language]), answer: answerText(step, answer, language) }]
  })
  return {
    ...emptyRunAbout,
    author,
    question: predictions.map(({ question }) => question).join('\n'),
    prediction: predictions.map(({ answer }) => answer).join('\n'),
  }
}

/**
 * The id of the experiment that tests a prediction or an estimate; null if the lab does not say. An estimate names it.
 * For a prediction it is the only experiment before the next prediction or explanation, or the first of several if the
 * explanation is about that one. A prediction that is followed by a puzzle is about that puzzle.
 */
export function experimentTesting({ steps }: Pick<Lab, 'steps'>, step: LabStep): string | null {
  if (step.kind === 'estimate') return parseFactReference(step.fact)[0]
  const later = steps.slice(steps.findIndex(({ id }) => id === step.id) + 1)
  const start = later.findIndex(({ kind }) => kind === 'experiment' || kind === 'puzzle')
  if (later[start]?.kind === 'puzzle') return null
  const end = later.findIndex(
    (other, index) => other.kind === 'explanation' || (index > start && isPrediction(other)),
  )
  const [first, ...others] = later
    .slice(0, end === -1 ? undefined : end)
    .filter(({ kind }) => kind === 'experiment')
  const explanation = later[end]
  const isExplained = explanation?.kind === 'explanation' && explanation.about === first?.id
  return first !== undefined && (others.length === 0 || isExplained) ? first.id : null
}
