import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { RecordedHistory } from '../../../../src/core/history/recorded-history.ts'
import { HistoryBuilder } from './history-builder.ts'
import { runCheck, formatVerdict } from './run-check.ts'

const checkSet = (script: HistoryBuilder, check = 'set'): string =>
  formatVerdict(runCheck('set-full', check, script.history()))
const statistics = (script: HistoryBuilder): unknown =>
  runCheck('set-full', 'set', script.history()).witness.data

describe('the set-full check', () => {
  it('reports an acknowledged element as lost when the last read omits it', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'add', 1, null, 0, 1)
      .ok('p1', 'read', null, [1], 2, 3)
      .ok('p1', 'read', null, [], 4, 5)
      .ok('p1', 'read', null, [], 6, 7)
    expect(checkSet(script)).toBe(
      'illegal [0 2]: Stale read or lost write: the addition of 1 to the set was acknowledged to p0 at entry 1, but is missing from the read by p1 at entry 4 and from every later read.',
    )
  })

  it('counts a stale read but fails on it only in the fresh check', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'add', 1, null, 0, 1)
      .ok('p1', 'read', null, [], 10, 13)
      .ok('p1', 'read', null, [1], 14, 15)
    expect(checkSet(script)).toBe(
      'ok: No acknowledged addition was lost: 1 acknowledged, 0 of them never read afterwards; 1 were missing from a stale read and appeared later.',
    )
    expect(checkSet(script, 'fresh')).toBe(
      'illegal [0 1]: Stale read: p1 read the set at entry 10 without 1, which had been acknowledged to p0 at entry 1.',
    )
    expect(statistics(script)).toMatchObject({ stale: 1, stable: 1, stableLatency: { p50: 9, max: 9 } })
  })

  it('treats an element as present once any read has returned it', () => {
    const open = new HistoryBuilder().open('p0', 'add', 1, 0).ok('p1', 'read', null, [1], 2, 3)
    expect(checkSet(open.ok('p2', 'read', null, [], 4, 5))).toBe(
      'illegal [0 1 2]: 1 vanished from the set: p1 had read it by entry 3, but p2 no longer found it at entry 4.',
    )
    expect(checkSet(open.ok('p2', 'read', null, [1], 6, 7), 'fresh')).toBe(
      'illegal [0 1 2]: Non-monotonic read: p2 read the set at entry 4 without 1, which p1 had already read by entry 3.',
    )
  })

  it('allows a read that starts before or at the acknowledgement to miss the element', () => {
    const script = new HistoryBuilder().ok('p0', 'add', 1, null, 0, 5).ok('p1', 'read', null, [], 5, 9)
    expect(checkSet(script, 'fresh')).toMatch(/^ok/)
    expect(statistics(script)).toMatchObject({ neverRead: 1, lost: 0 })
  })

  it('reports elements that were never added and duplicates', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'add', 'a', null, 0, 1)
      .fail('p0', 'add', 'b', 2, 3)
      .ok('p1', 'read', null, ['a', 'a', 'b'], 4, 5)
    expect(checkSet(script)).toBe(
      'illegal [1 2]: p1 found "b" in the set at entry 5, but it had not been added by then. p1 found "a" 2 times in the set at entry 5.',
    )
  })

  it('accepts a possibly removed element and initial elements', () => {
    const removed = new HistoryBuilder()
      .ok('p0', 'add', 1, null, 0, 1)
      .open('p0', 'remove', 1, 2)
      .ok('p1', 'read', null, [7], 4, 5)
    expect(formatVerdict(runCheck('set-full', 'set', removed.history([7])))).toMatch(/^ok/)
  })

  it('is unknown without a read, and finds no losses without real-time order', () => {
    expect(checkSet(new HistoryBuilder().ok('p0', 'add', 1, null, 0, 1))).toBe(
      'unknown: Not decided: the set was never read.',
    )
    const lost = new HistoryBuilder().ok('p0', 'add', 1, null, 0, 1).ok('p1', 'read', null, [], 2, 3)
    expect(formatVerdict(runCheck('set-full', 'set', lost.history(null, 'session')))).toMatch(
      /^unknown: Not decided: no order-independent anomaly/,
    )
    const unexpected = new HistoryBuilder().ok('p1', 'read', null, [9], 2, 3)
    expect(formatVerdict(runCheck('set-full', 'set', unexpected.history(null, 'session')))).toMatch(
      /^illegal \[0\]: p1 found 9/,
    )
  })

  it('treats a broadcast as an add', () => {
    const script = new HistoryBuilder().ok('p0', 'broadcast', 5, null, 0, 1).ok('p1', 'read', null, [], 2, 3)
    expect(checkSet(script)).toMatch(/^illegal \[0 1\]: Stale read or lost write: the addition of 5 /)
  })

  it("compares each process's final read in the converged check", () => {
    const script = new HistoryBuilder()
      .ok('p0', 'add', 1, null, 0, 1)
      .ok('p1', 'read', null, [1], 2, 3)
      .ok('p2', 'read', null, [], 2, 3)
    expect(checkSet(script, 'converged')).toBe(
      'illegal [1 2]: The replicas of the object did not converge: p1 read 1 element that p2 did not (1).',
    )
    expect(checkSet(new HistoryBuilder().ok('p0', 'add', 1, null, 0, 1), 'converged')).toMatch(/^unknown/)
  })
})

it('the set-full check matches a reference implementation', async () => {
  const operationArbitrary = fc.record({
    f: fc.constantFrom('add', 'add', 'read', 'read', 'read'),
    value: fc.integer({ min: 0, max: 3 }),
    seen: fc.subarray([0, 1, 2, 3]),
    call: fc.integer({ min: 0, max: 30 }),
    length: fc.integer({ min: 0, max: 8 }),
    outcome: fc.constantFrom('ok', 'ok', 'ok', 'info', 'fail'),
  })
  await fc.assert(
    fc.property(fc.array(operationArbitrary, { maxLength: 14 }), (drafts) => {
      const script = new HistoryBuilder()
      drafts.forEach(({ f, value, seen, call, length, outcome }, i) => {
        const input = f === 'add' ? value : null
        if (outcome === 'ok') script.ok(`p${i}`, f, input, f === 'add' ? null : seen, call, call + length)
        else if (outcome === 'fail') script.fail(`p${i}`, f, input, call, call + length)
        else script.open(`p${i}`, f, input, call)
      })
      const history = script.history()
      expect(runCheck('set-full', 'set', history).witness.data).toMatchObject(referenceCounts(history))
    }),
    { numRuns: 500 },
  )
})

/** A direct, quadratic implementation of the definition. */
function referenceCounts({ operations }: RecordedHistory): { [name: string]: number } {
  const counts = { lost: 0, stale: 0, stable: 0, neverRead: 0, unexpected: 0 }
  const reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok')
  for (const value of [0, 1, 2, 3]) {
    const adds = operations.filter(({ f, input }) => f === 'add' && input === value)
    const attempted = adds.filter(({ outcome }) => outcome !== 'fail')
    const containing = reads.filter(({ output }) => (output as number[]).includes(value))
    if (containing.some((read) => !attempted.some((add) => add.call <= read.return))) counts.unexpected++
    if (attempted.length === 0) continue
    const acknowledged = attempted.filter(({ outcome }) => outcome === 'ok')
    const firstKnownAt = Math.min(...[...acknowledged, ...containing].map((op) => op.return))
    if (firstKnownAt === Infinity) continue
    const missing = reads.filter((read) => read.call > firstKnownAt && !containing.includes(read))
    const last = missing.at(-1)
    // Reads invoked at the same time are ordered as in the history.
    const hasReappeared =
      last !== undefined && containing.some((read) => reads.indexOf(read) > reads.indexOf(last))
    if (last === undefined && containing.length === 0) counts.neverRead++
    else if (last === undefined || hasReappeared) counts.stable++
    else counts.lost++
    if (hasReappeared) counts.stale++
  }
  return counts
}
