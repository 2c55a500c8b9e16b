import { expect, test } from 'vitest'
import { detectingCheck, mutants, searchResult } from './mutant-seeds.ts'

/** Declares a test for the first injected bug of each protocol, or for all the others. */
export function mutantSuite(selection: 'first' | 'others'): void {
  for (const { title, protocol, mutant, seed } of mutants) {
    if ((mutant === protocol.mutants[0]) !== (selection === 'first')) continue
    test(`the injected bug ${title} is detected at seed ${seed}`, () => {
      const check = Number.isFinite(seed) ? detectingCheck(protocol, mutant, seed) : undefined
      expect(mutant.caughtBy, check ?? searchResult(protocol, mutant)).toContain(check)
    })
  }
}
