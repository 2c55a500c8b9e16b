import { expect, test } from 'vitest'
import { expectedOutcomes, outcomesOf } from './expected-outcomes.ts'

const clientCounts = [3, 6, 12]

/** A client finds a dead node only by a timeout. Each of twelve asks so rarely that some find it after the recovery bound. */
function expectedWith(system: string, clients: number): string {
  const expected = expectedOutcomes[system]!
  return clients === 12 ? expected.replace('down-in-some', '(down-in-some|partly-down)') : expected
}

// Under a split, 2PC fails about 95 % of its requests, and 3PC 75 %. Five runs would not tell which is down.
test.each(Object.keys(expectedOutcomes))(
  'The ready faults do to %s what theory says, with 3, 6 and 12 clients',
  (system) => {
    for (const clients of clientCounts)
      expect
        .soft(outcomesOf(system, clients, system.endsWith('phase-commit') ? 10 : 5), `${clients} clients`)
        .toMatch(new RegExp(`^${expectedWith(system, clients)}$`))
  },
)
