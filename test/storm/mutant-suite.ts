import { describe, expect, it } from 'vitest'
import type { Mutant, Protocol } from '../../src/core/protocol/contract.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import { report, runStorm, stormSetup } from './storm.ts'

/** Most mistakes show within a few storms; the others are hunted in the long run, where all have their turn. */
const seedsMax = { quick: 5, long: 500 }

export function hunt(tier: 'quick' | 'long'): void {
  describe.each(protocols)('the checks catch every planted mistake in $id', (protocol) => {
    it.for(protocol.mutants)('$name ($id)', (mutant, { skip }) => {
      const seed = catchingSeed(protocol, mutant, seedsMax[tier])
      if (tier === 'quick')
        return skip(seed === null, `not within ${seedsMax.quick} storms: hunted in the long run`)
      expect(
        seed,
        `${mutant.name} is caught by ${mutant.caughtBy.join(' or ')} within ${seedsMax.long} seeds`,
      ).not.toBeNull()
      for (let same = 1; same <= (seed ?? 0); same++) {
        const setup = stormSetup(protocol, same, null, mutant.storm)
        const { findings } = runStorm({ ...setup, fingerprinted: false })
        const said = findings.map((finding) => report(setup, finding)).join('\n')
        if (findings.length > 0)
          expect.fail(`The right protocol raises an alarm in the storms for ${mutant.name}:\n${said}`)
      }
    })
  })
}

/** The first seed at which one of the mutant's own checks raises the alarm. */
function catchingSeed(protocol: Protocol, mutant: Mutant, seedsMax: number): number | null {
  for (let seed = 1; seed <= seedsMax; seed++) {
    const { findings } = runStorm({
      ...stormSetup(protocol, seed, mutant.name, mutant.storm),
      fingerprinted: false,
    })
    if (findings.some(({ check }) => mutant.caughtBy.includes(check))) return seed
  }
  return null
}
