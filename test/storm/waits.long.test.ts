import { describe, expect, test } from 'vitest'
import type { RunSetup } from '../../src/core/driver/setup.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import { breadth, isSoak } from '../soak.ts'
import { checkAnswers } from './waits/answer-law.ts'
import { expectLaws, seedsFrom, waitingProtocols } from './waits/laws.ts'
import { checkObstacles } from './waits/obstacle-law.ts'
import { lateTimeOf } from './waits/stated-share.ts'
import { variantOf } from './waits/variants.ts'
import { withOtherNodesNamed, withSourceLeftOut } from './waits/wrong-waits.ts'

const [first = 2, count = breadth(1, 300)] = process.env.FAULTLINE_WAITS?.split(':').map(Number) ?? []
const seedsPerTest = 50

describe.each(waitingProtocols.map((protocol) => [protocol.id, protocol] as const))('%s', (_, protocol) => {
  const variants = (seeds: number[]) => seeds.map((seed) => variantOf(protocol, seed))

  for (let from = first; from < first + count; from += seedsPerTest) {
    const seeds = seedsFrom(from, Math.min(seedsPerTest, first + count - from))
    test(`obeys both laws in the seeds from ${from}`, () => expectLaws(protocol, seeds))
  }

  test.runIf(isSoak)('breaks each law with waits that are wrong on purpose', ({ skip }) => {
    const holdsRequests = seedsFrom(0, 20).some((seed) => checkAnswers(variantOf(protocol, seed)).answers > 0)
    skip(!holdsRequests, 'Its nodes answer in the step that takes the request.')
    const inSomeSeed = (breaks: (setup: RunSetup) => boolean) =>
      seedsFrom(0, 200).some((seed) => breaks(variantOf(protocol, seed)))
    expect(inSomeSeed((setup) => checkAnswers(withSourceLeftOut(setup)).breaches.length > 0)).toBe(true)
    expect(inSomeSeed((setup) => checkObstacles(withOtherNodesNamed(setup)).breach !== null)).toBe(true)
  })

  test('has the same fingerprint if its waits are asked for at every step', () => {
    const setup = { ...variantOf(protocol, 0), fingerprinted: true }
    const simulation = new Simulation(setup, () => {})
    simulation.advance(setup.durationUs)
    expect(checkAnswers(setup).fingerprint).toBe(simulation.fingerprint)
  })

  test('states a wait for 90 % of the time that requests are late', async ({ annotate }) => {
    const { byNode, byClient, unstated } = lateTimeOf(variants(seedsFrom(0, breadth(6, 100))))
    await annotate(`samples: ${byNode} by a node, ${byClient} by the client, ${unstated} unstated`)
    expect(byNode + byClient).toBeGreaterThanOrEqual(9 * unstated)
  })
})
