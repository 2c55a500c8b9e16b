import { describe, expect, it } from 'vitest'
import {
  findUnsupportedOperation,
  checkRecordedHistory,
} from '../../../src/core/check/history/check-history.ts'
import { kvModel } from '../../../src/tools/histories/core/check/linearizable/register/register-history.ts'
import { generatedHistory } from '../../bench/generated-history.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { RecordedHistory, RecordedOperation } from '../../../src/core/history/recorded-history.ts'

function operation(index: number, overrides: Partial<RecordedOperation>): RecordedOperation {
  const base = { index, process: 'p0', f: 'read', key: 'x', input: null, output: null, outputKnown: true }
  return { ...base, call: index * 2, return: index * 2 + 1, outcome: 'ok', ...overrides }
}

function history(...operations: RecordedOperation[]): RecordedHistory {
  return { operations, clock: 'index', order: 'realtime', initial: null, model: null }
}

describe('checking an imported history', () => {
  it('finds a stale read and reports the operations involved', () => {
    const stale = history(
      operation(0, { f: 'write', input: 1 }),
      operation(1, { output: 1 }),
      operation(2, { key: 'y', output: null }),
      operation(3, { output: null }),
    )
    const [verdict] = checkRecordedHistory(stale, kvModel)
    expect(verdict).toMatchObject({ check: 'linearizable', answer: 'illegal' })
    expect(verdict?.witness.operations).toEqual([0, 3])
  })

  it('returns unknown when the verdict depends on an unspecified initial value, and suggests one', () => {
    const early = history(operation(0, { output: 0 }), operation(1, { f: 'write', input: 5 }))
    const verdict = (overrides: Partial<RecordedHistory>): string => {
      const { answer, sentence } = checkRecordedHistory({ ...early, ...overrides }, kvModel)[0]!
      return `${answer} ${formatText(sentence, 'en')}`
    }
    expect(verdict({ isInitialGuessed: true })).toMatch(/^unknown .*With 0 instead of null/)
    expect(verdict({ initial: 0 })).toMatch(/^ok/)
    expect(verdict({ initial: null })).toMatch(/^illegal/)
    // No initial value explains a read that follows a completed write.
    const operations = [operation(0, { f: 'write', input: 5 }), operation(1, { output: 0 })]
    expect(verdict({ operations, isInitialGuessed: true })).toMatch(/^illegal/)
  })

  it('reports which limit was reached', () => {
    const long = history(
      ...Array.from({ length: 5000 }, (_, i) => operation(i, { f: 'write', input: i % 2 })),
    )
    const [verdict] = checkRecordedHistory(long, kvModel, { pollLimits: () => 'time' })
    expect(verdict).toMatchObject({ answer: 'unknown', sentence: { key: 'check.bound.time' } })
  })

  it('reports times as entry numbers for an index-based clock, in both languages', () => {
    const { sentence } = checkRecordedHistory(history(operation(6, { output: 7 })), kvModel)[0]!
    expect(formatText(sentence, 'en')).toBe(
      'p0 observed 7 in x at entry 13, but that value was never written.',
    )
    expect(formatText(sentence, 'zh-CN')).toBe('p0 在第 13 条从 x 读到 7，但该值从未被写入。')
    const keyless = checkRecordedHistory(history(operation(6, { output: 7, key: null })), kvModel)[0]!
    expect(formatText(keyless.sentence, 'en')).toContain('observed 7 in the object')
  })

  it.each([
    ['two operations with the same index', [{}, { index: 0 }], 'two operations have the index 0'],
    ['an invocation without a timestamp', [{}, { call: NaN }], 'operation 1 has no invocation time'],
    [
      'a completion without a timestamp',
      [{}, { return: NaN }],
      'operation 1 is acknowledged but has no completion time',
    ],
    [
      'an acknowledged operation that never returned',
      [{ return: Infinity }],
      'operation 0 is acknowledged but has no',
    ],
    [
      'an operation that returns before it is invoked',
      [{}, { return: 1 }],
      'operation 1 returned at entry 1, before its invocation at entry 2',
    ],
    [
      'a process with two overlapping operations',
      [{ return: 5 }, {}],
      'p0 invoked operation 1 at entry 2 while',
    ],
  ])('returns unknown for %s', (_, changes, expected) => {
    const malformed = history(...changes.map((overrides, index) => operation(index, overrides)))
    const [verdict] = checkRecordedHistory(malformed, kvModel)
    expect(verdict).toMatchObject({ check: 'linearizable', answer: 'unknown' })
    expect(formatText(verdict!.sentence, 'en')).toContain(expected)
  })

  it.each([
    { operations: 2000, clients: 10, unknown: 0, seed: 2 },
    { operations: 500, clients: 5, unknown: 0.05, seed: 1 },
  ])('finds a late violation among repeated values within the step limit: %o', (plan) => {
    const long = generatedHistory({ ...plan, keys: 1, values: 5, cas: 0.3, violation: true })
    const [verdict] = checkRecordedHistory(long, kvModel, { stepsMax: 400_000 })
    expect(verdict).toMatchObject({ answer: 'illegal', witness: { data: { isMinimal: true } } })
    expect(verdict!.witness.operations.length).toBeLessThan(10)
    expect(verdict!.witness.operations).toContain(verdict!.witness.blocked)
  })

  it('reports the first operation that the model does not support', () => {
    const unsupported = history(operation(0, {}), operation(1, { f: 'push', input: 1 }))
    expect(findUnsupportedOperation(unsupported, kvModel)).toEqual({
      index: 1,
      expected: 'read, write, cas, delete, get-and-set or append was expected',
    })
    expect(findUnsupportedOperation(history(operation(0, {})), kvModel)).toBeNull()
  })
})
