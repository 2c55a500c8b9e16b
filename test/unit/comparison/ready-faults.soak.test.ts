import { expect, test } from 'vitest'
import { expectedOutcomes, outcomesOf } from './expected-outcomes.ts'

test.each(Object.keys(expectedOutcomes))(
  'The ready faults do to %s what theory says, with 3, 6 and 12 clients',
  (system) => {
    expect([3, 6, 12].map((clients) => outcomesOf(system, clients, 5))).toEqual(
      Array(3).fill(expectedOutcomes[system]),
    )
  },
)
