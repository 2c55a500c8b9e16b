import { expect, test } from 'vitest'
import { expectedOutcomes, outcomesOf } from './expected-outcomes.ts'

// Under a split, 2PC fails 90 to 97 % of its requests. That is close to the limit of "down", so it needs the app's 20 runs.
test.each(Object.keys(expectedOutcomes))(
  'The ready faults do to %s what theory says, with 3, 6 and 12 clients',
  (system) => {
    expect(
      [3, 6, 12].map((clients) => outcomesOf(system, clients, system === 'two-phase-commit' ? 20 : 5)),
    ).toEqual(Array(3).fill(expectedOutcomes[system]))
  },
)
