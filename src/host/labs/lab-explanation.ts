/** Prepares a lab's explanations for display. */
import type { LabProgress } from '../../contract/lab.ts'
import type { LabAnswer } from '../../core/lab/grading/answers.ts'
import {
  fillPlaceholders,
  measuredFor,
  parseFactReference,
  placeholdersIn,
  type Facts,
  type TextFormatter,
} from '../../core/lab/run/facts.ts'
import type { Lab, LabStep, LocalizedText } from '../../core/lab/lab.ts'
import { inAllLanguages } from '../../core/text/language.ts'
import { formatText } from '../../core/text/format.ts'

/**
 * The lab with its placeholders filled from the learner's own runs (step → facts). The placeholder of a missing run
 * stays.
 */
export function withFactsFilledIn(
  lab: Lab,
  facts: { readonly [step: string]: Facts },
  answers: LabProgress['answers'] = {},
): Lab {
  return { ...lab, steps: lab.steps.map((step) => fillStep(step, facts, answers[step.id]?.first ?? null)) }
}

/** Returns the lab without the `secret` markers that hide its injected bugs. Used once the student has found them. */
export function withoutSecrets(lab: Lab): Lab {
  const steps = lab.steps.map((step) => {
    if (step.kind !== 'experiment') return step
    const { secret: _, ...experiment } = step.experiment
    return { ...step, experiment }
  })
  if (lab.yourWay === undefined) return { ...lab, steps }
  const { secret: _, ...yourWay } = lab.yourWay
  return { ...lab, steps, yourWay }
}

const formatShort: TextFormatter = (sentence, language) =>
  formatText(sentence, language, { shortTimes: true })

function fillStep(
  step: LabStep,
  factsByStep: { readonly [step: string]: Facts },
  guess: LabAnswer | null,
): LabStep {
  const text = (source: LocalizedText, stepId: string | null): LocalizedText => {
    const context = {
      facts: stepId === null ? null : (factsByStep[stepId] ?? null),
      others: factsByStep,
      format: formatShort,
    }
    return inAllLanguages((language) => fillPlaceholders(source[language], language, context))
  }
  switch (step.kind) {
    case 'explanation': {
      const lacking = Object.values(step.text)
        .flatMap(placeholdersIn)
        .map(parseFactReference)
        .map(([stepId, fact]) => [stepId ?? step.about, fact] as const)
        .filter(([stepId, fact]) => factsByStep[stepId]?.[fact] === null)
      const lackingRuns = [...new Set(lacking.map(([stepId]) => stepId))]
      return { ...step, text: text(step.text, step.about), ...(lackingRuns.length > 0 && { lackingRuns }) }
    }
    case 'prediction':
    case 'question': {
      const options = step.options.map((option) => {
        return option.why === null ? option : { ...option, why: text(option.why, null) }
      })
      return { ...step, options }
    }
    case 'estimate': {
      const [stepId] = parseFactReference(step.fact)
      const measured = measuredFor(step, guess, factsByStep[stepId!] ?? {})
      return measured === null ? step : { ...step, measured }
    }
    case 'puzzle':
      return { ...step, solution: [] }
    default:
      return step
  }
}
