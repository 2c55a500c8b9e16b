import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Json } from '../../../src/core/base/json.ts'
import { checkRecordedHistory } from '../../../src/core/check/history/check-history.ts'
import { registerModel as model } from '../../../src/core/check/linearizable/models/register.ts'
import { registerModel } from '../../../src/tools/histories/core/check/linearizable/register/register-history.ts'
import type { RecordedHistory } from '../../../src/core/history/recorded-history.ts'
import { sampled } from '../sample.ts'
import { bruteForce } from './linearizable/brute-force.ts'
import { objectHistory, type OperationSpec } from './linearizable/object-arbitrary.ts'

const values: readonly Json[] = [null, 1, 2, 3, 9]
const operationSpecs: readonly OperationSpec[] = [
  { f: 'write', input: (randomValue) => randomValue },
  { f: 'cas', input: (randomValue) => [randomValue, (randomValue % 3) + 1], outputs: [true, false] },
  { f: 'read', outputs: values },
]

it('the verdict for a register with an unknown initial value matches brute force over all initial values', async () => {
  const histories = objectHistory(operationSpecs, model(9), 6, false)
  await fc.assert(
    fc.property(histories, (drafts) => {
      const operations = drafts.toSorted((a, b) => a.call - b.call)
      const [isLegalFromNull, ...others] = values.map((initial) => bruteForce(model(initial), operations))
      const history: RecordedHistory = {
        operations: operations.map(({ processName, certain, ...rest }, index) => ({
          ...{ ...rest, index, process: processName, key: null },
          outcome: certain ? 'ok' : 'info',
        })),
        ...{ clock: 'index', order: 'realtime', initial: null, isInitialGuessed: true, model: null },
      }
      const [verdict] = checkRecordedHistory(history, registerModel, { checks: ['linearizable'] })
      const expected = isLegalFromNull === true ? 'ok' : others.includes(true) ? 'unknown' : 'illegal'
      expect(verdict!.answer).toBe(expected)
    }),
    { numRuns: sampled(3_000) },
  )
})
