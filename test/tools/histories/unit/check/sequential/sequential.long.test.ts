import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Json } from '../../../../../../src/core/base/json.ts'
import { CheckBudget } from '../../../../../../src/core/check/check-budget.ts'
import { historyModels } from '../../../../../../src/tools/histories/core/check/history/history-models.ts'
import { checkRecordedHistory } from '../../../../../../src/core/check/history/check-history.ts'
import { modelOf } from '../../../../../../src/core/check/linearizable/model-of.ts'
import type { SequentialObject } from '../../../../../../src/core/check/linearizable/sequential-object.ts'
import type { TimedOperation } from '../../../../../../src/core/check/linearizable/timed-operation.ts'
import { checkSequential } from '../../../../../../src/tools/histories/core/check/sequential/sequential.ts'
import type { Verdict } from '../../../../../../src/core/model/verdict.ts'
import { english } from '../../../../../unit/check/history-script.ts'
import { HistoryBuilder } from '../../../../../unit/check/workload/history-builder.ts'
import { canInterleave } from './interleaving.ts'
import { sampled } from '../../../../../unit/sample.ts'

const largeBudget = (): CheckBudget => new CheckBudget(1_000_000)

function verdictOf(script: HistoryBuilder, id = 'kv', stepsMax = 1_000_000): Verdict {
  const model = historyModels.find((item) => item.id === id)!
  return checkRecordedHistory(script.history(), model, { checks: ['sequential'], stepsMax })[0]!
}

interface Draft {
  readonly f: string
  readonly who: number
  readonly key: string
  readonly value: number
  readonly next: number
  readonly certain: boolean
  readonly known: boolean
}

const draft = (operationNames: readonly string[]): fc.Arbitrary<Draft> =>
  fc.record({
    f: fc.constantFrom(...operationNames),
    who: fc.nat(2),
    key: fc.constantFrom('x', 'y'),
    value: fc.nat(3),
    next: fc.integer({ min: 1, max: 3 }),
    certain: fc.integer({ min: 0, max: 7 }).map((roll) => roll > 0),
    known: fc.integer({ min: 0, max: 9 }).map((roll) => roll > 0),
  })

/** Generates small histories grouped by key. The operations either run one after another or are all concurrent. */
function histories(
  operationNames: readonly string[],
  size: number,
  options: { readonly unique: boolean; readonly apart: boolean },
): fc.Arbitrary<Map<string, TimedOperation[]>> {
  return fc.array(draft(operationNames), { minLength: 2, maxLength: size }).map((drafts) => {
    const keys = new Map<string, TimedOperation[]>()
    const written = new Map([
      ['x', 1],
      ['y', 1],
    ])
    const valueFor = ({ key, next }: Draft): number => {
      if (!options.unique) return next
      const value = written.get(key)!
      written.set(key, value + 1)
      return value
    }
    drafts.forEach((item, index) => {
      const timed = toTimedOperation(item, index, valueFor, options.apart)
      keys.set(item.key, [...(keys.get(item.key) ?? []), timed])
    })
    return keys
  })
}

function toTimedOperation(
  item: Draft,
  index: number,
  valueFor: (item: Draft) => number,
  apart: boolean,
): TimedOperation {
  const { f, who, value, certain, known } = item
  const seen: Json = value === 0 ? null : value
  const inputs: { readonly [f: string]: () => Json } = {
    write: () => valueFor(item),
    cas: () => [seen, valueFor(item)],
    append: () => valueFor(item),
  }
  const answers: { readonly [f: string]: Json } = { read: seen, cas: item.next > 1 }
  return {
    index,
    processName: `p${who}`,
    f,
    input: inputs[f]?.() ?? null,
    output: certain ? (answers[f] ?? null) : null,
    outputKnown: certain && known,
    call: apart ? 2 * index : 0,
    return: certain ? (apart ? 2 * index + 1 : 1_000) : Infinity,
    certain,
  }
}

function selectOperations(
  keys: ReadonlyMap<string, readonly TimedOperation[]>,
  indexes: readonly number[],
): Map<string, TimedOperation[]> {
  return new Map([...keys].map(([key, list]) => [key, list.filter(({ index }) => indexes.includes(index))]))
}

describe('the sequential consistency checker agrees with brute force', () => {
  const register: SequentialObject = { kind: 'register', initial: null }
  it.each([
    ['unique values', { unique: true, apart: true }],
    ['unique values and fully concurrent operations', { unique: true, apart: false }],
    ['repeated values', { unique: false, apart: true }],
  ] as const)('on registers with %s', async (_, options) => {
    const tally = { ok: 0, illegal: 0, unknown: 0 }
    const operationNames = ['read', 'read', 'write', 'write', 'cas']
    await fc.assert(
      fc.property(histories(operationNames, 8, options), (keys) => {
        const verdict = checkSequential(register, keys, { budget: largeBudget(), order: 'realtime' })
        expect(verdict.answer).toBe(canInterleave(modelOf(register), keys) ? 'ok' : 'illegal')
        tally[verdict.answer]++
        if (verdict.answer === 'illegal')
          expect(canInterleave(modelOf(register), selectOperations(keys, verdict.witness.operations))).toBe(
            false,
          )
        for (const [i, edge] of (verdict.witness.cycle ?? []).entries())
          expect(edge.to).toBe(verdict.witness.cycle![(i + 1) % verdict.witness.cycle!.length]!.from)
      }),
      { numRuns: sampled(2_000) },
    )
    expect(Math.min(tally.ok, tally.illegal)).toBeGreaterThan(sampled(200) / 2)
  })

  it('on locks', async () => {
    const mutex: SequentialObject = { kind: 'mutex' }
    await fc.assert(
      fc.property(histories(['acquire', 'release'], 8, { unique: false, apart: false }), (keys) => {
        const verdict = checkSequential(mutex, keys, { budget: largeBudget(), order: 'session' })
        expect(verdict.answer).toBe(canInterleave(modelOf(mutex), keys) ? 'ok' : 'illegal')
      }),
      { numRuns: sampled(1_000) },
    )
  })
})

describe('the sequential consistency checker', () => {
  it('accepts a stale read that linearizability rejects', () => {
    const stale = new HistoryBuilder()
      .ok('a', 'write', 1, null, 0, 1, 'x')
      .ok('b', 'read', null, null, 2, 3, 'x')
      .ok('b', 'read', null, 1, 4, 5, 'x')
    const verdict = verdictOf(stale)
    expect(verdict.answer).toBe('ok')
    expect(verdict.witness.order).toEqual([1, 0, 2])
    const model = historyModels.find((item) => item.id === 'kv')!
    expect(checkRecordedHistory(stale.history(), model)[0]?.answer).toBe('illegal')
  })

  it('finds a cycle across keys that are each consistent alone', () => {
    const script = new HistoryBuilder()
      .ok('a', 'write', 1, null, 0, 1, 'x')
      .ok('a', 'read', null, null, 2, 3, 'y')
      .ok('b', 'write', 1, null, 0, 1, 'y')
      .ok('b', 'read', null, null, 2, 3, 'x')
    const verdict = verdictOf(script)
    expect(verdict.answer).toBe('illegal')
    expect(english(verdict.sentence)).toBe(
      'Not sequentially consistent: 4 operations form a dependency cycle.',
    )
    expect(verdict.witness.cycle?.map((edge) => edge.kind).sort()).toEqual(['process', 'process', 'rw', 'rw'])
    expect(verdict.witness.reasons.map(english)).toContain('a executed “write x 1” before “read y → null”.')
    expect(verdict.witness.reasons.map(english)).toContain(
      '“read y → null” by a precedes “write y 1” by b, which overwrote the value it observed.',
    )
  })

  it('reports only the relevant operations when two processes see two writes in opposite orders', () => {
    const opposite = new HistoryBuilder()
      .ok('a', 'write', 1, null, 0, 1, 'x')
      .ok('b', 'write', 2, null, 0, 1, 'x')
      .ok('c', 'read', null, 1, 2, 3, 'x')
      .ok('d', 'read', null, 2, 2, 3, 'x')
      .ok('c', 'write', 3, null, 4, 5, 'y')
      .ok('c', 'read', null, 2, 6, 7, 'x')
      .ok('d', 'read', null, 1, 6, 7, 'x')
    expect(verdictOf(opposite).witness.operations).toEqual([0, 1, 2, 3, 5, 6])
  })

  it('names the write that a read of the cycle observed', () => {
    const script = new HistoryBuilder()
      .ok('a', 'write', 1, null, 0, 1, 'x')
      .ok('a', 'write', 2, null, 2, 3, 'x')
      .ok('b', 'read', null, 2, 4, 5, 'x')
      .ok('b', 'read', null, 1, 6, 7, 'x')
    expect(verdictOf(script).witness.operations).toEqual([0, 1, 2, 3])
  })

  it('accepts a large history because it is linearizable', () => {
    const script = new HistoryBuilder()
    for (let i = 0; i < 2_000; i++) {
      script.ok('a', 'write', i, null, 4 * i, 4 * i + 1, `k${i % 5}`)
      script.ok('b', 'read', null, i, 4 * i + 2, 4 * i + 3, `k${i % 5}`)
    }
    expect(english(verdictOf(script).sentence)).toContain('linearizable')
  })

  it('reports a value that was never written, and returns unknown at the step limit', () => {
    const script = new HistoryBuilder().ok('a', 'read', null, 7, 0, 1, 'x')
    expect(english(verdictOf(script).sentence)).toBe(
      'Not sequentially consistent: a observed a value that was never written (read x → 7).',
    )
    expect(verdictOf(script, 'kv', 0).answer).toBe('unknown')
  })

  it('checks a history without real-time order, for which linearizability is unknown', () => {
    const history = new HistoryBuilder().ok('a', 'write', 1, null, 0, 1, 'x').history(null, 'session')
    const model = historyModels.find((item) => item.id === 'kv')!
    const [linearizable, sequential] = checkRecordedHistory(history, model, {
      checks: ['linearizable', 'sequential'],
    })
    expect(linearizable?.answer).toBe('unknown')
    expect(english(linearizable!.sentence)).toContain('no real-time order')
    expect(sequential?.answer).toBe('ok')
  })
})
