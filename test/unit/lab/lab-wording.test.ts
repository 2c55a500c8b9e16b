import { describe, expect, test } from 'vitest'
import type { Lab, LocalizedText } from '../../../src/core/lab/lab.ts'
import { isLiveStep } from '../../../src/core/lab/checks/restart-check.ts'
import type { Language } from '../../../src/core/text/language.ts'
import { readLabs } from '../../../src/host/labs/labs.ts'
import { messagesOf } from '../../catalogue.ts'
import { isIncidentStep } from '../../../src/core/lab/incident/incident.ts'

const labs = readLabs((problem) => expect.fail(problem))

function labelsOf(language: Language): Set<string> {
  return new Set(Object.values(messagesOf(language)))
}

/** Returns the teaching texts: introductions, explanations and history steps. */
function lessonsOf({ steps }: Lab): LocalizedText[] {
  return steps.flatMap((step) => {
    if (isIncidentStep(step)) return step.incident.why
    if (step.kind === 'history') return [step.question, step.why ?? []].flat()
    return step.kind === 'story' || step.kind === 'explanation' ? step.text : []
  })
}

/** Returns the instruction texts, in which bold type is reserved for UI labels. */
function instructionsOf({ steps }: Lab): LocalizedText[] {
  return steps.flatMap((step) => {
    if (step.kind === 'observation') return [step.question, step.hint]
    return step.kind === 'experiment' || step.kind === 'programming' ? [step.text, step.hint] : []
  })
}

describe.each(['en', 'zh-CN'] as const)('the shipped labs in %s', (language) => {
  const labels = labelsOf(language)

  describe.each(labs.map((lab) => [lab.id, lab] as const))('%s', (_id, lab) => {
    test('quotes only UI labels that exist', () => {
      const quoted = instructionsOf(lab).flatMap((text) =>
        [...text[language].matchAll(/\*\*(.+?)\*\*/g)].map((match) => match[1]!),
      )
      if (lab.steps.some((step) => ['experiment', 'programming'].includes(step.kind) && !isLiveStep(step)))
        expect(quoted).not.toEqual([])
      expect(quoted.filter((label) => !labels.has(label))).toEqual([])
    })

    test('has a subtitle and a system model, and introduces every term that it lists', () => {
      expect(lab).toHaveProperty('subtitle')
      expect(lab).toHaveProperty('systemModel')
      const terms = (lab.terms ?? []).map(({ term }) => term[language].toLowerCase())
      const taught = lessonsOf(lab).map((text) => text[language].toLowerCase())
      // An incident applies what earlier labs have taught.
      if (!lab.steps.some(isIncidentStep)) expect(terms.length).toBeGreaterThanOrEqual(4)
      expect(terms.filter((term) => !taught.some((text) => text.includes(term)))).toEqual([])
    })
  })

  test('the longest option is right no more often than chance predicts', () => {
    const questions = labs.flatMap(({ steps }) => steps.flatMap((step) => ('options' in step ? step : [])))
    const expectedAtRandom = questions.reduce((sum, { options }) => sum + 1 / options.length, 0)
    const longestIsCorrect = questions.filter(({ options, correct }) => {
      const [longest] = options.toSorted((a, b) => b.text[language].length - a.text[language].length)
      return longest!.id === correct
    })
    expect(longestIsCorrect.length).toBeLessThanOrEqual(Math.ceil(expectedAtRandom))
  })
})
