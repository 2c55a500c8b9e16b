import { describe, expect, test } from 'vitest'
import { formatText } from '../../../src/core/text/format.ts'
import { solutionsOf } from '../../../src/host/labs/verification/lab-solutions.ts'
import { verifyExperiments } from '../../../src/host/labs/verification/lab-verification.ts'
import { crashStep, labOf, labText, text } from './small-lab.ts'

/** Verifies the step with up to two seeds. */
function verify(change: object, ...laterSteps: object[]) {
  const steps = [{ ...crashStep, free: ['faults'], solution: {}, ...change }, ...laterSteps]
  const lab = labOf(...steps)
  const [result] = verifyExperiments(lab, solutionsOf(labText(...steps), lab), {
    solution: 2,
    wrongAttempt: 0,
  })
  expect(result!.problems).toEqual([])
  return { seeds: result!.seeds, warnings: result!.warnings.map((warning) => formatText(warning, 'en')) }
}

describe('the check of a teacher’s lab', () => {
  test('tries further seeds only if students can get another seed', () => {
    expect(verify({}).seeds).toEqual([3])
    expect(verify({ perStudent: true }).seeds).toEqual([3, 1])
  })

  test('warns of a quoted fact that has no value, and of no other', () => {
    const facts = { never: { note: 'role', node: 'n2', where: { epoch: 99 }, take: 'firstAtSeconds' } }
    const explanation = { kind: 'explanation', id: 'end', about: 'run', text: { en: '{nodes} {never}' } }
    expect(verify({ facts }, explanation).warnings).toEqual([
      expect.stringContaining('the fact never has no value'),
    ])
  })

  test('warns that figures can be shared, unless each student has an own run', () => {
    const figures = [{ label: text, value: { measure: 'operations' } }]
    const observation = {
      kind: 'observation',
      id: 'count',
      about: 'run',
      question: text,
      hint: text,
      figures,
    }
    const sharedIn = (change: object) =>
      verify(change, observation).warnings.filter((warning) => warning.includes('can share'))
    expect(sharedIn({})).toHaveLength(1)
    expect(sharedIn({ perStudent: true })).toEqual([])
  })
})
