import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { RecordedOperation } from '../../../../src/core/history/recorded-history.ts'
import { HistoryBuilder } from './history-builder.ts'
import { runCheck, formatVerdict } from './run-check.ts'
import { sampled } from '../../sample.ts'

const checkBounds = (script: HistoryBuilder, initial: number | null = null): string =>
  formatVerdict(runCheck('counter', 'counter', script.history(initial)))

describe('the counter check', () => {
  it('rejects a read below the acknowledged sum and reports the missing increments', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'add', 1, null, 0, 1)
      .ok('p0', 'add', 5, null, 2, 3)
      .ok('p1', 'read', null, 1, 4, 5)
    expect(checkBounds(script)).toBe(
      'illegal [1 2]: Stale read or lost write: given the increments acknowledged by entry 4, the counter is at least 6, but p1 read 1: 5 is missing.',
    )
    expect(checkBounds(script.ok('p1', 'read', null, 6, 6, 7))).toMatch(/^illegal \[1 2\]: Stale read: /)
  })

  it('does not call a value that no subset of the updates gives a lost write or a stale read', () => {
    const after = (amount: number, value: number): string =>
      checkBounds(
        new HistoryBuilder().ok('p0', 'add', amount, null, 0, 1).ok('p1', 'read', null, value, 2, 3),
      )
    expect(after(-2, -4)).toBe(
      'illegal [0 1]: p1 read -4 from the counter at entry 3, 2 below the possible range (-2 to -2). No subset of the updates gives -4: one was applied too often, or the value is corrupt.',
    )
    expect(after(5, 3)).toContain('No subset of the updates gives 3')
    expect(after(5, 0)).toContain('lost write')
  })

  it('names both causes if a missing increment and a repeated decrement give the same value', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'add', 2, null, 0, 1)
      .ok('p0', 'add', -2, null, 2, 3)
      .ok('p1', 'read', null, -2, 4, 5)
    expect(checkBounds(script)).toBe(
      'illegal [0 1 2]: p1 read -2 from the counter at entry 5, 2 below the possible range (0 to 0): an increment is missing or a decrement was applied too often.',
    )
  })

  it('rejects a read above the sum of all increments invoked before it returned', () => {
    const script = new HistoryBuilder()
      .ok('p1', 'read', null, 3, 0, 1)
      .ok('p0', 'add', 3, null, 2, 3)
      .ok('p1', 'read', null, 4, 4, 5)
    expect(checkBounds(script)).toBe(
      'illegal [0]: p1 read 3 from the counter at entry 1, 3 above the possible range (0 to 0): a decrement is missing or an increment was applied too often. ' +
        'p1 read 4 from the counter at entry 5, 1 above the possible range (3 to 3): a decrement is missing or an increment was applied too often.',
    )
  })

  it('accepts a read that includes any subset of concurrent increments and decrements', () => {
    for (const value of [-2, 0, 1, 3]) {
      const script = new HistoryBuilder()
        .ok('p0', 'add', 3, null, 0, 9)
        .ok('p1', 'decrement', 2, null, 0, 9)
        .ok('p2', 'read', null, value, 4, 5)
      expect(checkBounds(script)).toMatch(/^ok/)
    }
  })

  it('starts from the initial value and ignores failed updates', () => {
    const script = new HistoryBuilder().fail('p0', 'add', 3, 0, 1).ok('p1', 'read', null, 10, 2, 3)
    expect(checkBounds(script, 10)).toMatch(/^ok/)
    expect(checkBounds(script)).toMatch(/^illegal \[1\]/)
  })

  it('requires a final read to match some subset of the indeterminate updates', () => {
    const script = (value: number): HistoryBuilder =>
      new HistoryBuilder()
        .ok('p0', 'add', 10, null, 0, 1)
        .open('p1', 'add', 4, 2)
        .open('p2', 'add', -3, 3)
        .ok('p3', 'read', null, value, 6, 7)
    for (const value of [7, 10, 11, 14]) expect(checkBounds(script(value))).toMatch(/^ok/)
    expect(checkBounds(script(12))).toBe(
      'illegal [1 2 3]: p3 read 12 from the counter at entry 6, after all updates: the acknowledged ones add up to 10, and no subset of the 2 with unknown outcome gives 12.',
    )
  })

  it('allows a pn-counter replica to lag until the final reads', () => {
    const script = new HistoryBuilder().ok('p0', 'add', 1, null, 0, 1).ok('p1', 'read', null, 0, 2, 3)
    expect(formatVerdict(runCheck('pn-counter', 'counter', script.history()))).toMatch(/^illegal/)
    script.ok('p1', 'read', null, 1, 4, 5)
    expect(formatVerdict(runCheck('pn-counter', 'counter', script.history()))).toMatch(/^ok/)
    expect(checkBounds(script)).toMatch(/^illegal/)
  })

  it('is unknown when the sum exceeds the safe integer range', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'add', Number.MAX_SAFE_INTEGER, null, 0, 1)
      .ok('p0', 'add', 2, null, 2, 3)
      .ok('p1', 'read', null, 1, 4, 5)
    expect(checkBounds(script)).toMatch(/^unknown: Not decided: the amounts add up to/)
  })
})

it('the counter check matches a reference implementation, and its counterexample fails on its own', async () => {
  const operationArbitrary = fc.record({
    isRead: fc.boolean(),
    amount: fc.integer({ min: -4, max: 4 }),
    call: fc.integer({ min: 0, max: 20 }),
    length: fc.integer({ min: 0, max: 8 }),
    outcome: fc.constantFrom('ok', 'ok', 'info', 'fail'),
  })
  await fc.assert(
    fc.property(fc.array(operationArbitrary, { maxLength: 12 }), (drafts) => {
      const script = new HistoryBuilder()
      drafts.forEach(({ isRead, amount, call, length, outcome }, i) => {
        const [f, input, output] = isRead
          ? (['read', null, amount] as const)
          : (['add', amount, null] as const)
        if (outcome === 'ok') script.ok(`p${i}`, f, input, output, call, call + length)
        else if (outcome === 'fail') script.fail(`p${i}`, f, input, call, call + length)
        else script.open(`p${i}`, f, input, call)
      })
      const history = script.history()
      const verdict = runCheck('counter', 'counter', history)
      const invalidReads = history.operations.filter((read) => isInvalidRead(read, history.operations))
      expect(verdict.answer === 'illegal').toBe(invalidReads.length > 0)
      if (invalidReads.length === 0) return
      expect(verdict.witness.data).toMatchObject({ outOfBounds: invalidReads.length })
      const operations = verdict.witness.operations.map((index) => history.operations[index]!)
      // Only too-low reads fail in isolation; a too-high read depends on the absence of other increments.
      if (
        ['counter.lost', 'counter.stale', 'counter.below', 'counter.no-subset'].includes(verdict.sentence.key)
      )
        expect(formatVerdict(runCheck('counter', 'counter', { ...history, operations }))).toMatch(/^illegal/)
    }),
    { numRuns: sampled(500) },
  )
})

function isInvalidRead(read: RecordedOperation, operations: readonly RecordedOperation[]): boolean {
  if (read.f !== 'read' || read.outcome !== 'ok') return false
  const adds = operations.filter(({ f, outcome }) => f === 'add' && outcome !== 'fail')
  const sum = (list: readonly RecordedOperation[]): number =>
    list.reduce((total, add) => total + (add.input as number), 0)
  const acknowledged = adds.filter((add) => add.outcome === 'ok' && add.return < read.call)
  const pending = adds.filter((add) => !acknowledged.includes(add) && add.call <= read.return)
  const low = sum(acknowledged) + sum(pending.filter((add) => (add.input as number) < 0))
  const high = sum(acknowledged) + sum(pending.filter((add) => (add.input as number) > 0))
  const found = read.output as number
  if (found < low || found > high) return true
  return isLastRead(read, operations) && !possibleSums(sum(acknowledged), pending).includes(found)
}

function isLastRead(read: RecordedOperation, operations: readonly RecordedOperation[]): boolean {
  const changes = operations.filter(({ f }) => f !== 'read')
  return changes.every((update) => (Number.isFinite(update.return) ? update.return : update.call) < read.call)
}

function possibleSums(sum: number, pending: readonly RecordedOperation[]): number[] {
  let sums = [sum]
  for (const add of pending) sums = sums.flatMap((total) => [total, total + (add.input as number)])
  return sums
}

describe('counter convergence', () => {
  const converged = (last: number): string =>
    formatVerdict(
      runCheck(
        'pn-counter',
        'converged',
        new HistoryBuilder()
          .ok('p0', 'add', 1, null, 0, 1)
          .open('p1', 'add', -1, 2)
          .ok('p2', 'read', null, 1, 4, 5)
          .ok('p3', 'read', null, last, 6, 7)
          .history(),
      ),
    )

  it('is unknown when an indeterminate update may have taken effect between the final reads', () => {
    expect(converged(0)).toMatch(/^unknown: Not decided: the final reads of the object by p2 and p3 differ/)
    expect(converged(1)).toMatch(/^ok/)
    expect(converged(3)).toMatch(/^illegal/)
  })
})
