import { expect, test } from 'vitest'
import type { StepGoal } from '../../../src/core/lab/display/step-goals.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { localizedGoal } from '../../../src/renderer/screens/course/steps/goal.ts'

test.each([
  ['u2', /^Your client invoked/],
  ['c2', /^c2 invoked/],
])('a goal’s evidence names the client %s as the screen does', (client, expected) => {
  const evidence = textFor('labStep.evidence.read', {
    client,
    request: 'read x',
    called: 2,
    result: 101,
    missed: 1,
  })
  expect(localizedGoal({ state: 'met', title: evidence, evidence } as StepGoal).detail).toMatch(expected)
})
