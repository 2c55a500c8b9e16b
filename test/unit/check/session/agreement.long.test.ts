import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { kvModel } from '../../../../src/tools/histories/core/check/linearizable/register/register-history.ts'
import { checkRecordedHistory } from '../../../../src/core/check/history/check-history.ts'
import type { RecordedHistory } from '../../../../src/core/history/recorded-history.ts'
import { satisfiesLevel as holdsIsolation } from '../isolation/brute-force.ts'
import { satisfiesGuarantee, type Guarantee, type SmallOperation } from './brute-force.ts'
import { sampled } from '../../sample.ts'

const runs = { numRuns: sampled(2_000) }

/** Histories of at most six operations. Every read sees some write of its key, or the initial value. */
const histories = fc
  .array(
    fc.record({
      session: fc.nat({ max: 2 }),
      f: fc.constantFrom(
        'read' as const,
        'read' as const,
        'write' as const,
        'write' as const,
        'cas' as const,
      ),
      key: fc.nat({ max: 1 }),
      pick: fc.nat({ max: 30 }),
    }),
    { minLength: 2, maxLength: 6 },
  )
  .map((drafts) =>
    drafts.map(({ session, f, key, pick }, t): SmallOperation => {
      const writers = drafts.flatMap((candidate, other) =>
        other !== t && candidate.key === key && candidate.f !== 'read' ? [other] : [],
      )
      const from = f === 'write' || pick % 6 === 0 ? -1 : (writers[pick % Math.max(1, writers.length)] ?? -1)
      return { session, f, key, from }
    }),
  )

function toRecordedHistory(operations: readonly SmallOperation[]): RecordedHistory {
  return {
    operations: operations.map(({ session, f, key, from }, index) => {
      const seen = from === -1 ? null : from + 1
      return {
        ...{ index, process: `p${session}`, f, key: `k${key}`, outputKnown: true, outcome: 'ok' },
        input: f === 'write' ? index + 1 : f === 'cas' ? [seen, index + 1] : null,
        output: f === 'read' ? seen : f === 'cas' ? true : null,
        ...{ call: 2 * index, return: 2 * index + 1 },
      }
    }),
    ...{ clock: 'index', order: 'session', initial: null, model: 'kv' },
  }
}

function answer(operations: readonly SmallOperation[], check: string): string {
  return checkRecordedHistory(toRecordedHistory(operations), kvModel, { checks: [check] })[0]!.answer
}

/** The guarantees that must hold before each guarantee can be decided. */
const prerequisites: { readonly [guarantee in Guarantee]: readonly Guarantee[] } = {
  'read-your-writes': [],
  'monotonic-reads': [],
  'monotonic-writes': ['monotonic-reads'],
  'writes-follow-reads': ['monotonic-reads', 'monotonic-writes'],
}

describe('the session guarantee checkers agree with brute force on small histories', () => {
  it.each(Object.keys(prerequisites) as Guarantee[])('%s', async (guarantee) => {
    let illegalCount = 0
    await fc.assert(
      fc.property(histories, (operations) => {
        const actual = answer(operations, guarantee)
        illegalCount += actual === 'illegal' ? 1 : 0
        const prerequisitesHold = prerequisites[guarantee].every((candidate) =>
          satisfiesGuarantee(operations, candidate),
        )
        expect(actual).toBe(
          !prerequisitesHold ? 'unknown' : satisfiesGuarantee(operations, guarantee) ? 'ok' : 'illegal',
        )
      }),
      runs,
    )
    expect(illegalCount).toBeGreaterThan(0)
  })

  it('causal convergence equals causal isolation of single-operation transactions', async () => {
    await fc.assert(
      fc.property(histories, (operations) => {
        const transactions = operations.map(({ session, f, key, from }, t) => ({
          session,
          steps: [
            ...(f === 'write' ? [] : [{ f: 'r' as const, key, from }]),
            ...(f === 'read' ? [] : [{ f: 'w' as const, key, from: t }]),
          ],
        }))
        expect(answer(operations, 'causal')).toBe(holdsIsolation(transactions, 'causal') ? 'ok' : 'illegal')
      }),
      runs,
    )
  })

  it('a violation of any session guarantee also violates causal consistency', async () => {
    await fc.assert(
      fc.property(histories, (operations) => {
        const isViolated = [
          'read-your-writes',
          'monotonic-reads',
          'monotonic-writes',
          'writes-follow-reads',
        ].some((candidate) => answer(operations, candidate) === 'illegal')
        if (isViolated) expect(answer(operations, 'causal')).toBe('illegal')
      }),
      runs,
    )
  })
})
