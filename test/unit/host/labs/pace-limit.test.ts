import { expect, test } from 'vitest'
import { PaceLimit } from '../../../../src/host/labs/on-call/pace-limit.ts'

test('each stall halves the speed once, down to a sixteenth, and five calm real seconds double it', () => {
  const limit = new PaceLimit()
  const afterStall = (ms: number): number => {
    limit.observe({ kind: 'starved', node: 'n1', waitedUs: 80_000, seq: 1, timeUs: ms * 1000 })
    return limit.speed
  }
  const afterCalm = (ms: number): number => {
    limit.observe({ kind: 'resumed', node: 'n1', seq: 1, timeUs: ms * 1000 })
    return limit.speed
  }
  expect(afterCalm(50)).toBe(Infinity)
  expect([100, 110, 200, 300, 400, 500].map(afterStall)).toEqual([2, 2, 4, 8, 16, 16].map((n) => 1 / n))
  expect([812, 813, 1_438, 2_688, 5_188].map(afterCalm)).toEqual([1 / 16, 1 / 8, 1 / 4, 1 / 2, Infinity])
})
