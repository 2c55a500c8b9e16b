import { expect, test } from 'vitest'
import { detectingCheck, mutants, searchResult } from './mutant-seeds.ts'

for (const { title, protocol, mutant, seed } of mutants)
  test(`the injected bug ${title} is detected at seed ${seed}`, () => {
    const check = Number.isFinite(seed) ? detectingCheck(protocol, mutant, seed) : undefined
    expect(mutant.caughtBy, check ?? searchResult(protocol, mutant)).toContain(check)
  })
