import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Json } from '../../../../../../src/core/base/json.ts'
import {
  fittingModels,
  defaultModelOf,
} from '../../../../../../src/tools/histories/core/check/history/model-choice.ts'
import { HistoryBuilder } from '../../../../../unit/check/workload/history-builder.ts'
import { runCheck, formatVerdict } from '../../../../../unit/check/workload/run-check.ts'

describe('the bank check', () => {
  const checkBankReads = (reads: readonly Json[], initial: Json = null): string => {
    const script = new HistoryBuilder()
    reads.forEach((balances, i) => script.ok('p0', 'read', null, balances, 2 * i, 2 * i + 1))
    return formatVerdict(runCheck('bank', 'bank', script.history(initial)))
  }

  it('requires the same total in every read', () => {
    expect(
      checkBankReads([
        { a: 5, b: 5 },
        { a: 10, b: 0 },
      ]),
    ).toBe('ok: All 2 reads show the same 2 accounts with a total of 10 and no negative balance.')
    expect(
      checkBankReads([
        { a: 5, b: 5 },
        { a: 5, b: 4 },
      ]),
    ).toBe('illegal [0 1]: The balances that p0 read at entry 3 add up to 9 instead of 10.')
    expect(checkBankReads([{ a: 5, b: 5 }], { a: 1, b: 1 })).toMatch(/^illegal \[0\]/)
  })

  it('rejects negative balances, missing accounts and unknown accounts', () => {
    expect(
      checkBankReads([
        { a: 5, b: 5 },
        { a: 11, b: -1 },
      ]),
    ).toBe('illegal [1]: p0 read a negative balance of -1 for b at entry 3.')
    expect(checkBankReads([{ a: 5, b: 5 }, { a: 10 }])).toMatch(
      /^illegal \[0 1\]: The read by p0 at entry 3 has no balance for b/,
    )
    expect(
      checkBankReads([
        { a: 5, b: 5 },
        { a: 10, b: null },
      ]),
    ).toMatch(/^illegal \[0 1\]: The read by p0 at .* has no balance for b/)
    expect(
      checkBankReads([
        { a: 5, b: 5 },
        { a: 5, b: 5, c: 0 },
      ]),
    ).toMatch(/^illegal \[0 1\]: .* a balance for the unknown account c/)
  })

  it('is unknown without a read', () => {
    expect(checkBankReads([])).toMatch(/^unknown/)
  })
})

const addGroupRead = (
  script: HistoryBuilder,
  process: string,
  call: number,
  group: readonly [number, Json][],
): HistoryBuilder =>
  script.ok(
    process,
    'read',
    group.map(([key]) => ['r', key, null]),
    group.map(([key, value]) => ['r', key, value]),
    call,
    call + 1,
  )

describe('the long fork check', () => {
  it('rejects two reads of a group that each miss a write seen by the other', () => {
    const script = new HistoryBuilder()
    addGroupRead(script, 'p0', 0, [
      [0, 1],
      [1, null],
    ])
    addGroupRead(script, 'p1', 0, [
      [1, 1],
      [0, null],
    ])
    expect(formatVerdict(runCheck('long-fork', 'long-fork', script.history()))).toBe(
      'illegal [0 1]: Long fork: p0 observed the write to key 0 but not to key 1, and p1 observed the write to key 1 but not to key 0.',
    )
  })

  it('accepts reads of different groups and reads that can be ordered', () => {
    const script = new HistoryBuilder().ok('p2', 'write', [['w', 0, 1]], [['w', 0, 1]], 0, 1)
    const reads: [number, Json][][] = [
      [
        [0, 1],
        [1, null],
      ],
      [
        [1, 1],
        [2, null],
      ],
      [
        [0, 1],
        [1, 1],
      ],
    ]
    reads.forEach((read, i) => addGroupRead(script, `p${i}`, i, read))
    expect(formatVerdict(runCheck('long-fork', 'long-fork', script.history()))).toMatch(
      /^ok: .* the 3 reads of 2 groups/,
    )
  })

  it('is unknown when a key was written twice', () => {
    const script = new HistoryBuilder()
    addGroupRead(script, 'p0', 0, [
      [0, 1],
      [1, null],
    ])
    addGroupRead(script, 'p1', 0, [
      [0, 2],
      [1, 2],
    ])
    expect(formatVerdict(runCheck('long-fork', 'long-fork', script.history()))).toMatch(
      /^unknown: Not decided: p0 read 1 from key 0 and p1 read 2/,
    )
  })

  it('fails exactly when some pair of reads forms a long fork', async () => {
    const seen = fc.array(fc.subarray([0, 1, 2, 3]), { maxLength: 8 })
    await fc.assert(
      fc.property(seen, (reads) => {
        const script = new HistoryBuilder()
        reads.forEach((read, i) =>
          addGroupRead(
            script,
            `p${i}`,
            i,
            [0, 1, 2, 3].map((key) => [key, read.includes(key) ? 1 : null]),
          ),
        )
        const misses = (a: readonly number[], b: readonly number[]): boolean =>
          a.some((key) => !b.includes(key))
        const isForked = reads.some((a) => reads.some((b) => misses(a, b) && misses(b, a)))
        const verdict = runCheck('long-fork', 'long-fork', script.history())
        expect(verdict.answer).toBe(isForked ? 'illegal' : 'ok')
        const [firstRead, secondRead] = verdict.witness.operations.map((index) => reads[index]!)
        if (isForked) expect(misses(firstRead!, secondRead!) && misses(secondRead!, firstRead!)).toBe(true)
      }),
      { numRuns: 500 },
    )
  })
})

describe('the optional bank-order check', () => {
  const checkBankOrder = (script: HistoryBuilder, initial: Json = null): string =>
    formatVerdict(runCheck('bank', 'bank-order', script.history(initial)))
  const withTransfer = (): HistoryBuilder =>
    new HistoryBuilder().ok('p0', 'transfer', { from: 'a', to: 'b', amount: 3 }, null, 2, 3)

  it('finds an acknowledged transfer missing from a later read', () => {
    expect(checkBankOrder(withTransfer().ok('p1', 'read', null, { a: 5, b: 5 }, 4, 5), { a: 5, b: 5 })).toBe(
      'illegal [0 1]: The transfer a→b 3 was acknowledged to p0 at entry 3, but is missing from the read by p1 at entry 5, which returned 5 for a. The initial balance of a was 5. Between the two, 1 transfer on a must have taken effect, and 0 more may have. The read is consistent only without a→b 3, acknowledged to p0 at entry 3.',
    )
    expect(
      checkBankOrder(withTransfer().ok('p1', 'read', null, { a: 2, b: 8 }, 4, 5), { a: 5, b: 5 }),
    ).toMatch(/^ok/)
  })

  it('takes initial balances from a read before all transfers, and is unknown without one', () => {
    expect(checkBankOrder(withTransfer().ok('p1', 'read', null, { a: 2, b: 8 }, 4, 5))).toMatch(
      /^unknown: .* before the first transfer/,
    )
    const withInitialRead = withTransfer()
      .ok('p1', 'read', null, { a: 5, b: 5 }, 0, 1)
      .ok('p1', 'read', null, { a: 2, b: 8 }, 4, 5)
    expect(checkBankOrder(withInitialRead)).toMatch(/^ok/)
    expect(checkBankOrder(withInitialRead.ok('p2', 'transfer', ['a', 'b'], null, 6, 7))).toMatch(
      /^unknown: .* transfer 3/,
    )
  })
})

it('a history whose reads and writes are lists of steps is detected as long-fork, not register', () => {
  const history = new HistoryBuilder()
    .ok('p0', 'write', [['w', 0, 1]], null, 0, 1)
    .ok('p1', 'read', [['r', 0, null]], [['r', 0, 1]], 2, 3)
    .history()
  expect(defaultModelOf(history, fittingModels(history))).toBe('long-fork')
  expect(formatVerdict(runCheck('long-fork', 'long-fork', history))).toMatch(/^ok/)
})
