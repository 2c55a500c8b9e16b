import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { RecordedOperation } from '../../../../../../src/core/history/recorded-history.ts'
import { HistoryBuilder } from '../../../../../unit/check/workload/history-builder.ts'
import { runCheck, formatVerdict } from '../../../../../unit/check/workload/run-check.ts'
import { sampled } from '../../../../../unit/sample.ts'

const checkMutex = (script: HistoryBuilder): string =>
  formatVerdict(runCheck('mutex', 'mutual-exclusion', script.history()))
const checkFencing = (script: HistoryBuilder): string =>
  formatVerdict(runCheck('fenced-lock', 'mutual-exclusion', script.history()))

describe('the mutual exclusion check', () => {
  it('rejects a grant while another process holds the lock', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'acquire', null, null, 0, 1)
      .ok('p1', 'acquire', null, null, 2, 5)
      .ok('p0', 'release', null, null, 6, 7)
    expect(checkMutex(script)).toBe(
      'illegal [0 1 2]: Two processes held the lock at once: p1 acquired it at entry 5, but p0 had held it since entry 1 and began to release it only at entry 6.',
    )
  })

  it('rejects a grant after an acquire that was never released', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'acquire', null, null, 0, 1)
      .ok('p1', 'acquire', null, null, 2, 5)
      .ok('p1', 'release', null, null, 6, 7)
    expect(checkMutex(script)).toBe(
      'illegal [0 1 2]: Two processes held the lock at once: p1 acquired it at entry 5, but p0 had held it since entry 1 and never released it.',
    )
  })

  it('accepts a grant concurrent with an indeterminate release', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'acquire', null, null, 0, 1)
      .ok('p1', 'acquire', null, null, 2, 5)
      .open('p0', 'release', null, 4)
    expect(checkMutex(script)).toMatch(/^ok/)
  })

  it('ignores indeterminate acquires and repeated acquires by the holder', () => {
    const script = new HistoryBuilder()
      .open('p0', 'acquire', null, 0)
      .ok('p1', 'acquire', null, null, 2, 5)
      .ok('p1', 'acquire', null, null, 6, 7)
      .fail('p2', 'acquire', null, 6, 7)
    expect(checkMutex(script)).toMatch(/^ok/)
  })

  it('accepts a release by another process, since locks may have no owner', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'acquire', null, null, 0, 1)
      .ok('p1', 'release', null, null, 2, 3)
      .ok('p2', 'acquire', null, null, 4, 5)
    expect(checkMutex(script)).toMatch(/^ok/)
  })
})

describe('the fencing token check', () => {
  it('accepts overlapping holders and counts them', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'acquire', null, 1, 0, 1)
      .ok('p1', 'acquire', null, 2, 2, 3)
      .ok('p1', 'use', 2, true, 4, 5)
      .ok('p0', 'use', 1, false, 6, 7)
      .fail('p0', 'use', 1, 8, 9)
    expect(checkFencing(script)).toBe(
      'ok: Fencing held: 2 grants with increasing tokens, 1 use accepted in token order; 1 grant overlapped an earlier holder.',
    )
  })

  it('rejects an accepted use of a stale token', () => {
    const withStaleUse = (call: number): HistoryBuilder =>
      new HistoryBuilder().ok('p1', 'use', 2, true, 0, 5).ok('p0', 'use', 1, true, call, 9)
    expect(checkFencing(withStaleUse(6))).toBe(
      'illegal [0 1]: A stale fencing token was accepted for the lock: p0 used token 1 at entry 6, after the newer token 2 of p1 had been accepted by entry 5.',
    )
    expect(checkFencing(withStaleUse(5))).toMatch(/^ok/)
  })

  it('requires tokens to be increasing and unique', () => {
    const withSecondGrant = (token: number, call: number): HistoryBuilder =>
      new HistoryBuilder().ok('p0', 'acquire', null, 7, 0, 5).ok('p1', 'acquire', null, token, call, 9)
    expect(checkFencing(withSecondGrant(6, 6))).toMatch(
      /^illegal \[0 1\]: The tokens of the lock are not increasing: p1 requested the lock at entry 6/,
    )
    expect(checkFencing(withSecondGrant(6, 5))).toMatch(/^ok/)
    expect(checkFencing(withSecondGrant(7, 2))).toMatch(
      /^illegal \[0 1\]: Token 7 of the lock was issued twice/,
    )
  })
})

it('the mutual exclusion check matches a reference implementation', async () => {
  const processSteps = fc.array(
    fc.record({
      gap: fc.integer({ min: 0, max: 4 }),
      isOk: fc.integer({ min: 0, max: 5 }).map((n) => n > 0),
    }),
    { maxLength: 5 },
  )
  await fc.assert(
    fc.property(fc.array(processSteps, { maxLength: 4 }), (processes) => {
      const script = new HistoryBuilder()
      processes.forEach((steps, processId) => {
        let time = 0
        for (const [index, { gap, isOk }] of steps.entries()) {
          const f = index % 2 === 0 ? 'acquire' : 'release'
          if (!isOk) {
            script.open(`p${processId}`, f, null, time + gap)
            break
          }
          script.ok(`p${processId}`, f, null, null, time + gap, time + gap + 2)
          time += gap + 3
        }
      })
      const { operations } = script.history()
      expect(
        formatVerdict(runCheck('mutex', 'mutual-exclusion', script.history())).startsWith('illegal'),
      ).toBe(hasOverlappingHolds(operations))
    }),
    { numRuns: sampled(500) },
  )
})

function hasOverlappingHolds(operations: readonly RecordedOperation[]): boolean {
  const holds = operations
    .filter(({ f, outcome }) => f === 'acquire' && outcome === 'ok')
    .map((acquire) => {
      const release = operations.find(
        ({ f, process, call }) => f === 'release' && process === acquire.process && call > acquire.return,
      )
      return { who: acquire.process, from: acquire.return, until: release?.call ?? Infinity }
    })
  return holds.some((a) =>
    holds.some((b) => a.who !== b.who && Math.max(a.from, b.from) < Math.min(a.until, b.until)),
  )
}
