import { expect, test } from 'vitest'
import type { Lab } from '../../../src/core/lab/lab.ts'
import { describeLabRun, experimentTesting } from '../../../src/core/report/lab-about.ts'
import { readLab } from '../../../src/host/labs/labs.ts'

/** Each word is a step: its kind, its id and what it is about. */
function labOf(outline: string): Lab {
  const kinds = { p: 'prediction', e: 'experiment', x: 'explanation', z: 'puzzle', g: 'estimate' }
  const steps = outline.split(' ').map((word) => {
    const [id, about] = word.split('>')
    return { kind: kinds[id[0]], id, about, fact: `${about}.value` }
  })
  return { steps } as Lab
}

test.each([
  ['p e1 x>e1 e2', 'e1'],
  ['e1 p e2 z x>e1', 'e2'],
  ['p z e1 x>e1', null],
  ['p g>e1 e1 x>e1', 'e1'],
  ['p e1 p2 e2 x>e2', 'e1'],
  ['p z p2 e1 x>e1', null],
  ['p e1 e2 x>e1', 'e1'],
  ['p e1 e2 x>e2', null],
  ['e1 p z x>e1 e2', null],
])('in the lab “%s”, the prediction p is tested by %s', (outline, experiment) => {
  const lab = labOf(outline)
  expect(
    experimentTesting(
      lab,
      lab.steps.find(({ id }) => id === 'p')!,
    ),
  ).toBe(experiment)
})

test('a run is described by its own estimate, and not by that of an earlier run', () => {
  const lab = readLab('resources/lab-revisions/001e295a/labs/one-machine-more/lab.json')
  const answers = { 'remainder-guess': { first: 80, last: 80 }, 'least-guess': { first: 20, last: 25 } }
  const predictionOf = (step: string): string => describeLabRun(lab, step, answers, 'Ada', 'en').prediction
  expect([predictionOf('remainder'), predictionOf('better')]).toEqual(['80 %', '20 %'])
})
