import { expect, test } from 'vitest'
import { checkRecordedHistory } from '../../../../src/core/check/history/check-history.ts'
import { findModel } from '../../../../src/tools/histories/core/check/history/model-choice.ts'
import { withStandardNames } from '../../../../src/tools/histories/core/history/mapping/standard-names.ts'
import { parseHistory } from '../../../tools/histories/unit/reading/read.ts'
import { jsonLinesOf, registerLog } from '../../../tools/histories/unit/reading/register-log.ts'

/** Few values, compare-and-set and timeouts on one register, as in Jepsen's usual test: the search cannot exhaust it. */
const workload = { count: 2000, keys: 1, clients: 10, values: 5, cas: 0.5, unknown: 0.05, isStale: true }

test.each([
  ['an overwritten value', 8, 'overwritten-value'],
  ['a value that nobody wrote', 7, 'unwritten-value'],
])('a read of %s is refuted without the full search', (_, output, kind) => {
  for (const seed of [1, 2, 3]) {
    const records = registerLog({ ...workload, seed })
    records.at(-1)!.output = output
    const { history } = withStandardNames(parseHistory(jsonLinesOf(records)).history)
    const [verdict] = checkRecordedHistory(history, findModel('kv')!, { stepsMax: 100_000 })
    expect(verdict).toMatchObject({ answer: 'illegal', kind })
    expect(verdict!.witness.operations).toContain(records.length - 1)
    expect(verdict!.witness.operations.length).toBeLessThanOrEqual(3)
  }
})
