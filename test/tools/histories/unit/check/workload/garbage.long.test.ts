import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Json } from '../../../../../../src/core/base/json.ts'
import { historyModels } from '../../../../../../src/tools/histories/core/check/history/history-models.ts'
import {
  findUnsupportedOperation,
  checkRecordedHistory,
} from '../../../../../../src/core/check/history/check-history.ts'
import type {
  RecordedHistory,
  RecordedOperation,
} from '../../../../../../src/core/history/recorded-history.ts'
import { sampled } from '../../../../../unit/sample.ts'

/** Every operation name that some model supports, and a few that none does. */
const names =
  'read write cas add remove append enqueue dequeue drain push pop len acquire release expire use increment decrement send poll txn assign subscribe generate transfer read-set r w'.split(
    ' ',
  )

const small = fc.constantFrom<Json>(null, 0, 1, 2, -1, 'x', 'y', true, false, [], {}, 1.5)
const step = fc.tuple(fc.constantFrom('r', 'w', 'append', 'read', 'write', 'send', 'poll'), small, small)
const value: fc.Arbitrary<Json> = fc.oneof(
  { weight: 4, arbitrary: small },
  fc.array(small, { maxLength: 4 }),
  fc.array(step, { maxLength: 3 }) as fc.Arbitrary<Json>,
  fc.dictionary(fc.constantFrom('0', '1', 'x', '__proto__', 'constructor'), small) as fc.Arbitrary<Json>,
  fc.jsonValue({ maxDepth: 4 }) as fc.Arbitrary<Json>,
  fc.constantFrom<Json>(NaN, Infinity, -0, Number.MAX_SAFE_INTEGER, 1e308),
)
const time = fc.oneof(fc.integer({ min: 0, max: 40 }), fc.constantFrom(NaN, Infinity, -Infinity, -1, 0.5))

const operation = (f: fc.Arbitrary<string>): fc.Arbitrary<Omit<RecordedOperation, 'index'>> =>
  fc.record({
    process: fc.constantFrom('p0', 'p1', 'p2', 'p3', 'p4', 'p5', 'p6', 'p7'),
    f,
    key: fc.oneof({ weight: 3, arbitrary: fc.constant(null) }, value),
    input: value,
    output: value,
    outputKnown: fc.boolean(),
    call: time,
    return: time,
    outcome: fc.constantFrom('ok', 'ok', 'fail', 'info'),
  })

const history = (functionNames: readonly string[]): fc.Arbitrary<RecordedHistory> =>
  fc.record({
    operations: fc
      .array(operation(fc.constantFrom(...functionNames)), { maxLength: 10 })
      .map((list) => list.map((op, index) => ({ index, ...op }))),
    clock: fc.constantFrom('us', 'index'),
    order: fc.constantFrom('realtime', 'completions', 'session'),
    initial: value,
    model: fc.constant(null),
  })

describe.each(historyModels.map((model) => [model.id, model] as const))(
  'arbitrary input for the %s model',
  (_, model) => {
    it('yields a verdict and never throws', async () => {
      // Use names that the model supports, so that most inputs reach its checkers.
      const supported = names.filter(
        (f) => !/^.*was expected$/.test(model.validateOperation(emptyOperation(f)) ?? ''),
      )
      const property = fc.property(history(supported.length > 0 ? supported : names), (generated) => {
        // Sort by call time, as every parser does, and drop operations that do not fit the model.
        const operations = generated.operations
          .filter((op) => findUnsupportedOperation({ ...generated, operations: [op] }, model) === null)
          .sort((a, b) => (a.call < b.call ? -1 : a.call > b.call ? 1 : 0))
          .map((op, index) => ({ ...op, index }))
        for (const verdict of checkRecordedHistory({ ...generated, operations }, model, {
          checks: Object.keys(model.checks),
          stepsMax: 20_000,
        }))
          expect(['ok', 'illegal', 'unknown']).toContain(verdict.answer)
        const wellTimed = operations.map((op, i) => ({ ...op, process: `p${i}`, call: i, return: i + 3 }))
        for (const verdict of checkRecordedHistory(
          { ...generated, operations: wellTimed, order: 'realtime' },
          model,
          {
            checks: Object.keys(model.checks),
            stepsMax: 20_000,
          },
        ))
          if (verdict.answer === 'illegal') expect(verdict.witness.operations).not.toEqual([])
      })
      await fc.assert(property, { numRuns: sampled(300) })
    })

    it('is rejected before checking when it is nested too deeply', () => {
      let deep: Json = 1
      for (let level = 0; level < 100_000; level++) deep = [deep]
      for (const f of names) {
        const operations = [{ ...emptyOperation(f), input: deep }]
        const unsupported = findUnsupportedOperation(
          { operations, clock: 'us', order: 'realtime', initial: null, model: null },
          model,
        )
        expect(unsupported).not.toBeNull()
      }
    })
  },
)

function emptyOperation(f: string): RecordedOperation {
  const noData = { key: null, input: null, output: null, outputKnown: false }
  return { index: 0, process: 'p0', f, ...noData, call: 0, return: 1, outcome: 'info' }
}
