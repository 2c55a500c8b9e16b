import { describe, expect, test } from 'vitest'
import {
  listDemonstrations,
  readDemonstration,
} from '../../../src/host/demonstrations/demonstration-files.ts'
import { simulated } from './simulated.ts'

for (const { protocol, rule } of listDemonstrations())
  describe(`${protocol}/${rule}`, () => {
    const demonstration = readDemonstration(protocol, rule)
    const { withRule, withoutRule } = demonstration.clusters
    const seeds = Array.from({ length: 20 }, (_, index) => withRule.seed + index)

    test('does its harm in 20 of 20 seeds without the rule', () => {
      for (const seed of seeds) {
        const { harm, vainMoves } = simulated(demonstration, { ...withoutRule, seed })
        expect({ seed, isHarmed: harm !== null, vainMoves }).toEqual({ seed, isHarmed: true, vainMoves: [] })
      }
    })

    test('violates nothing with the rule, and its node gives the reason', () => {
      for (const seed of seeds) {
        const { events: _, reasons: __, ...outcome } = simulated(demonstration, { ...withRule, seed })
        expect(outcome, `seed ${seed}`).toEqual({
          harm: null,
          violated: [],
          vainMoves: [],
          lacksReason: false,
        })
      }
    })

    test('has every sentence in Chinese', () => {
      for (const sentence of [demonstration.when, ...demonstration.steps.map(({ say }) => say)])
        expect(sentence['zh-CN']).toMatch(/\p{Script=Han}/u)
    })
  })
