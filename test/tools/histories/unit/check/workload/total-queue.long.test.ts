import { describe, expect, it } from 'vitest'
import { HistoryBuilder } from '../../../../../unit/check/workload/history-builder.ts'
import { runCheck, formatVerdict } from '../../../../../unit/check/workload/run-check.ts'

const checkQueue = (script: HistoryBuilder, check = 'total-queue'): string =>
  formatVerdict(runCheck('total-queue', check, script.history()))

const twoEnqueuedOneDequeued = (): HistoryBuilder =>
  new HistoryBuilder()
    .ok('p0', 'enqueue', 1, null, 0, 1)
    .ok('p0', 'enqueue', 2, null, 2, 3)
    .ok('p1', 'dequeue', null, 2, 4, 5)

describe('the total-queue check', () => {
  it('reports an item as lost when it was never dequeued and the queue was later empty', () => {
    expect(checkQueue(twoEnqueuedOneDequeued().ok('p1', 'dequeue', null, null, 6, 7))).toBe(
      'illegal [0 3]: 1 was lost from the queue: its enqueue was acknowledged to p0 at entry 1, it was never dequeued, and p1 found the queue empty at entry 6.',
    )
    expect(checkQueue(twoEnqueuedOneDequeued().ok('p1', 'drain', null, [], 6, 7))).toMatch(/^illegal \[0 3\]/)
  })

  it('accepts an item that remains in the queue or is returned by a drain', () => {
    expect(checkQueue(twoEnqueuedOneDequeued())).toMatch(/^ok: .* 1 never dequeued/)
    expect(checkQueue(twoEnqueuedOneDequeued().ok('p1', 'drain', null, [1], 6, 7))).toMatch(
      /^ok: .* 0 never dequeued/,
    )
  })

  it('is unknown when the last dequeue failed', () => {
    expect(checkQueue(twoEnqueuedOneDequeued().fail('p1', 'dequeue', null, 6, 7))).toBe(
      'unknown: Not decided: 1 acknowledged element was never dequeued, and the queue may not have been drained.',
    )
  })

  it('lets an indeterminate dequeue account for one missing item but not two', () => {
    const open = (): HistoryBuilder => twoEnqueuedOneDequeued().open('p2', 'dequeue', null, 6)
    expect(checkQueue(open().ok('p1', 'dequeue', null, null, 8, 9))).toMatch(/^unknown/)
    const third = open().ok('p0', 'enqueue', 3, null, 6, 7).ok('p1', 'dequeue', null, null, 8, 9)
    expect(checkQueue(third)).toMatch(/^illegal \[0 3 4 5\]: 1 was lost/)
    expect(
      checkQueue(twoEnqueuedOneDequeued().open('p2', 'drain', null, 6).ok('p1', 'dequeue', null, null, 8, 9)),
    ).toMatch(/^unknown/)
  })

  it('accepts an indeterminate enqueue whether or not it is dequeued', () => {
    const open = new HistoryBuilder().open('p0', 'enqueue', 1, 0).ok('p1', 'dequeue', null, null, 2, 3)
    expect(checkQueue(open)).toMatch(/^ok/)
    expect(checkQueue(open.ok('p1', 'dequeue', null, 1, 4, 5))).toMatch(
      /1 from enqueues with unknown outcome/,
    )
  })

  it('rejects a dequeue of an item that had not been enqueued', () => {
    const early = new HistoryBuilder().ok('p1', 'dequeue', null, 1, 0, 1).ok('p0', 'enqueue', 1, null, 2, 3)
    expect(checkQueue(early)).toBe(
      'illegal [0]: p1 dequeued 1 from the queue by entry 1, but it had not been enqueued by then.',
    )
    const failed = new HistoryBuilder().fail('p0', 'enqueue', 1, 0, 1).ok('p1', 'dequeue', null, 1, 2, 3)
    expect(checkQueue(failed)).toMatch(/^illegal \[0 1\]/)
  })

  it('rejects a duplicate dequeue only in the exactly-once check', () => {
    const twice = twoEnqueuedOneDequeued().ok('p1', 'dequeue', null, 2, 6, 7)
    expect(checkQueue(twice)).toMatch(/^ok: .* 1 duplicated/)
    expect(checkQueue(twice, 'exactly-once')).toBe(
      'illegal [1 2 3]: 2 was dequeued 2 times from the queue, but enqueued 1 time.',
    )
    const enqueuedTwice = twoEnqueuedOneDequeued()
      .ok('p0', 'enqueue', 2, null, 4, 5)
      .ok('p1', 'dequeue', null, 2, 6, 7)
    expect(checkQueue(enqueuedTwice, 'exactly-once')).toMatch(/^ok/)
  })
})

describe('the unique-ids check', () => {
  it('rejects a duplicate id, comparing JSON values structurally', () => {
    const script = new HistoryBuilder()
      .ok('p0', 'generate', null, { a: 1, b: [2] }, 0, 1)
      .ok('p1', 'generate', null, '{"a":1,"b":[2]}', 2, 3)
      .open('p3', 'generate', null, 3)
    expect(formatVerdict(runCheck('unique-ids', 'unique-ids', script.history()))).toBe(
      'ok: All 2 identifiers are unique.',
    )
    script.ok('p2', 'generate', null, { b: [2], a: 1 }, 4, 5)
    expect(formatVerdict(runCheck('unique-ids', 'unique-ids', script.history()))).toBe(
      'illegal [0 3]: {"a":1,"b":[2]} was issued twice: to p0 at entry 1 and to p2 at entry 5.',
    )
  })
})
