import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { checkRecordedHistory } from '../../../src/core/check/history/check-history.ts'
import { findModel } from '../../../src/tools/histories/core/check/history/model-choice.ts'
import type { RecordedHistory } from '../../../src/core/history/recorded-history.ts'
import { breadth } from '../../soak.ts'
import { coarseHistories, isLinearizable, specifications } from './coarse-history.ts'

function answer(history: RecordedHistory, model: string, check: string, level: string | null = null): string {
  return checkRecordedHistory(history, findModel(model)!, { checks: [check], level })[0]!.answer
}

describe('on a coarse clock', () => {
  test.each(Object.entries(specifications))(
    'the verdict for %s matches brute force',
    async (model, specification) => {
      const check = model === 'rw-register' ? 'transactions' : 'linearizable'
      const seen = new Set<string>()
      await fc.assert(
        fc.property(coarseHistories(specification), (history) => {
          const expected = isLinearizable(specification, history) ? 'ok' : 'illegal'
          seen.add(expected)
          const [verdict] = checkRecordedHistory(history, findModel(model)!, { checks: [check] })
          // Blind writes alone give the transaction checker no dependency to check.
          if (verdict!.sentence.key !== 'transactions.no-order') expect(verdict!.answer).toBe(expected)
        }),
        { numRuns: breadth(450, 3_000) },
      )
      expect(seen.size).toBe(2)
    },
  )

  test.each([
    ['kv', 'linearizable', 'kv', ['sequential', 'causal', 'read-your-writes', 'monotonic-reads']],
    ['kv', 'sequential', 'kv', ['causal', 'monotonic-writes', 'writes-follow-reads']],
    ['cas-register', 'linearizable', 'cas-register', ['sequential']],
    ['set', 'linearizable', 'set-full', ['set', 'fresh']],
    ['queue', 'linearizable', 'total-queue', ['total-queue', 'exactly-once']],
    ['counter', 'linearizable', 'pn-counter', ['counter']],
    ['mutex', 'linearizable', 'mutex', ['sequential', 'mutual-exclusion']],
    [
      'rw-register',
      'transactions',
      'rw-register',
      ['serializable', 'snapshot-isolation', 'causal', 'read-committed'],
    ],
  ] as const)(
    'a %s history that passes %s fails no weaker check of the %s model',
    async (model, check, weakerModel, weakerChecks) => {
      await fc.assert(
        fc.property(coarseHistories(specifications[model]), (history) => {
          if (answer(history, model, check) !== 'ok') return
          for (const weaker of weakerChecks)
            expect(answer(history, weakerModel, weaker), weaker).not.toBe('illegal')
        }),
        { numRuns: breadth(150, 1_500) },
      )
    },
  )
})
