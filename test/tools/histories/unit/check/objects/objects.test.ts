import { describe, expect, it } from 'vitest'
import type { Json } from '../../../../../../src/core/base/json.ts'
import { historyModels } from '../../../../../../src/tools/histories/core/check/history/history-models.ts'
import {
  findUnsupportedOperation,
  checkRecordedHistory,
} from '../../../../../../src/core/check/history/check-history.ts'
import type { Verdict } from '../../../../../../src/core/model/verdict.ts'
import { formatText } from '../../../../../../src/core/text/format.ts'
import { english } from '../../../../../unit/check/history-script.ts'
import { HistoryBuilder } from '../../../../../unit/check/workload/history-builder.ts'

function verdictOf(id: string, script: HistoryBuilder, initial: Json = null): Verdict {
  const history = script.history(initial)
  const model = historyModels.find((candidate) => candidate.id === id)!
  expect(findUnsupportedOperation(history, model)).toBeNull()
  return checkRecordedHistory(history, model)[0]!
}

function violationMessage(id: string, script: HistoryBuilder, initial: Json = null): string {
  const { answer, sentence } = verdictOf(id, script, initial)
  expect(answer).toBe('illegal')
  return english(sentence)
}

describe('built-in object models', () => {
  it('have stable ids', () => {
    expect(historyModels.map((candidate) => candidate.id)).toEqual(
      expect.arrayContaining([
        'register',
        'cas-register',
        'kv',
        'multi-register',
        'set',
        'queue',
        'stack',
        'counter',
        'append',
        'mutex',
        'fenced-lock',
      ]),
    )
  })

  it('kv: a read shorter than an earlier read is illegal even with repeated appends', () => {
    const script = new HistoryBuilder()
      .ok('a', 'write', 'w', null, 0, 1, 'k')
      .ok('a', 'append', 'x', null, 2, 3, 'k')
      .ok('b', 'append', 'x', null, 2, 3, 'k')
      .ok('c', 'read', null, 'wx', 4, 5, 'k')
      .ok('d', 'read', null, 'w', 6, 7, 'k')
    const { answer, sentence, witness } = verdictOf('kv', script)
    expect([answer, english(sentence)]).toEqual([
      'illegal',
      'k shrank: d read a shorter value at entry 6 than c had read by entry 5.',
    ])
    // The two reads, and the updates that wrote the ends of their results.
    expect(witness.operations).toEqual([0, 2, 3, 4])
    expect(witness.data).toMatchObject({ isMinimal: true })
  })

  it('kv: a numeric key is labelled as a key in messages', () => {
    const script = new HistoryBuilder()
      .ok('a', 'write', 1, null, 0, 1, '7')
      .ok('b', 'read', null, null, 2, 3, '7')
    const { sentence } = verdictOf('kv', script)
    expect(formatText(sentence, 'en')).toContain('the write of 1 to key 7 was')
    expect(formatText(sentence, 'zh-CN')).toContain('键 7')
  })

  it('mutex: an operation without an argument is described without one', () => {
    const script = new HistoryBuilder()
      .ok('a', 'acquire', null, null, 0, 1)
      .ok('b', 'acquire', null, null, 2, 3)
    expect(formatText(verdictOf('mutex', script).witness.reasons[0]!, 'en')).toBe(
      'a: acquire, invoked at entry 0, returned at entry 1.',
    )
  })

  it('queue: out-of-order dequeues are illegal', () => {
    const script = new HistoryBuilder()
      .ok('a', 'enqueue', 1, null, 0, 1, 'q')
      .ok('a', 'enqueue', 2, null, 2, 3, 'q')
      .ok('b', 'dequeue', null, 2, 4, 5, 'q')
      .ok('b', 'dequeue', null, 1, 6, 7, 'q')
    expect(violationMessage('queue', script)).toBe(
      'FIFO order violated in q: 1 was enqueued by entry 1, before the enqueue of 2 began at entry 2, but b dequeued 2 by entry 5, and b began to dequeue 1 only at entry 6.',
    )
  })

  it('queue: a lost, duplicated, never enqueued or prematurely dequeued element is illegal', () => {
    const twoEnqueues = (): HistoryBuilder =>
      new HistoryBuilder().ok('a', 'enqueue', 1, null, 0, 1, 'q').ok('a', 'enqueue', 2, null, 2, 3, 'q')
    expect(violationMessage('queue', twoEnqueues().ok('b', 'dequeue', null, 2, 4, 5, 'q'))).toContain(
      '1 was lost from q',
    )
    expect(
      violationMessage(
        'queue',
        twoEnqueues().ok('b', 'dequeue', null, 1, 4, 5, 'q').ok('c', 'dequeue', null, 1, 6, 7, 'q'),
      ),
    ).toContain('1 was dequeued from q twice')
    expect(violationMessage('queue', twoEnqueues().ok('b', 'dequeue', null, 3, 4, 5, 'q'))).toContain(
      'it was never enqueued',
    )
    expect(violationMessage('queue', twoEnqueues().ok('b', 'dequeue', null, 2, 0, 1, 'q'))).toContain(
      'before a invoked its enqueue',
    )
  })

  it('queue: an empty result is illegal when the queue was never empty', () => {
    const script = new HistoryBuilder()
      .ok('a', 'enqueue', 1, null, 0, 1, 'q')
      .ok('a', 'enqueue', 2, null, 4, 5, 'q')
      .ok('b', 'dequeue', null, 1, 7, 8, 'q')
      .ok('c', 'dequeue', null, null, 3, 9, 'q')
    expect(violationMessage('queue', script)).toBe(
      'c found q empty between entry 3 and entry 9, although it held at least one of these throughout: 1, 2.',
    )
  })

  it('queue: an indeterminate dequeue may explain a missing element', () => {
    const script = new HistoryBuilder()
      .ok('a', 'enqueue', 1, null, 0, 1)
      .ok('a', 'enqueue', 2, null, 2, 3)
      .open('c', 'dequeue', null, 4)
      .fail('d', 'dequeue', null, 4, 5)
      .ok('b', 'dequeue', null, 2, 6, 7)
    expect(verdictOf('queue', script).answer).toBe('ok')
  })

  it('append: a read that misses an acknowledged element is illegal', () => {
    const script = new HistoryBuilder()
      .ok('a', 'append', 1, null, 0, 1, 'l')
      .ok('b', 'read', null, [], 2, 3, 'l')
      .ok('b', 'read', null, [1], 4, 5, 'l')
    expect(violationMessage('append', script)).toBe(
      'b read l at entry 2 without 1, whose append had been acknowledged to a at entry 1.',
    )
  })

  it('append: incompatible reads of lists and strings are illegal', () => {
    const lists = new HistoryBuilder()
      .ok('a', 'append', 1, null, 0, 9, 'l')
      .ok('b', 'append', 2, null, 0, 9, 'l')
      .ok('c', 'read', null, [1, 2], 1, 3, 'l')
      .ok('d', 'read', null, [2, 1], 1, 3, 'l')
    expect(violationMessage('append', lists)).toContain('neither is a prefix of the other')
    const texts = new HistoryBuilder()
      .ok('a', 'append', 'x ', null, 0, 9, 'l')
      .ok('c', 'read', null, 'x ', 1, 3, 'l')
      .ok('c', 'read', null, '', 4, 5, 'l')
    expect(violationMessage('append', texts, '')).toBe(
      'l shrank: c read a shorter value at entry 4 than c had read by entry 3.',
    )
    expect(verdictOf('kv', texts, '').answer).toBe('illegal')
  })

  it('mutex: acquiring a held lock is illegal', () => {
    const script = new HistoryBuilder()
      .ok('a', 'acquire', null, null, 0, 1, 'm')
      .ok('a', 'release', null, null, 2, 3, 'm')
      .ok('b', 'acquire', null, null, 4, 5, 'm')
      .ok('c', 'acquire', null, null, 6, 7, 'm')
    expect(violationMessage('mutex', script)).toContain(
      'c acquired m by entry 7 while it was still held: b had acquired',
    )
    const { witness } = verdictOf('mutex', script)
    expect(witness.operations).toEqual([2, 3])
    expect(verdictOf('mutex', script.open('b', 'release', null, 6, 'm')).answer).toBe('ok')
  })

  it('mutex: releasing a free lock is illegal', () => {
    const script = new HistoryBuilder()
      .ok('a', 'acquire', null, null, 0, 1, 'm')
      .ok('a', 'release', null, null, 2, 3, 'm')
      .ok('b', 'release', null, null, 4, 5, 'm')
    expect(violationMessage('mutex', script)).toContain('b released m by entry 5, but it was not held')
  })

  it('fenced-lock: a non-increasing token or an accepted stale token is illegal', () => {
    const script = (token: number, answer: boolean): HistoryBuilder =>
      new HistoryBuilder()
        .ok('a', 'acquire', null, 33, 0, 1)
        .ok('x', 'expire', null, null, 2, 3)
        .ok('b', 'acquire', null, token, 4, 5)
        .ok('b', 'use', token, true, 6, 7)
        .ok('a', 'use', 33, answer, 8, 9)
    expect(verdictOf('fenced-lock', script(34, false)).answer).toBe('ok')
    expect(verdictOf('fenced-lock', script(34, true)).answer).toBe('illegal')
    expect(verdictOf('fenced-lock', script(33, true)).answer).toBe('illegal')
  })

  it('set, stack, counter and multi-register accept correct reads and reject wrong ones', () => {
    const set = new HistoryBuilder().ok('a', 'add', 1, null, 0, 1).ok('a', 'remove', 1, true, 2, 3)
    expect(verdictOf('set', set.ok('b', 'read', null, [], 4, 5)).answer).toBe('ok')
    expect(verdictOf('set', set.ok('b', 'read', null, [1], 6, 7)).answer).toBe('illegal')
    const stack = new HistoryBuilder().ok('a', 'push', 1, null, 0, 1).ok('a', 'push', 2, null, 2, 3)
    expect(verdictOf('stack', stack.ok('b', 'len', null, 2, 4, 5)).answer).toBe('ok')
    expect(verdictOf('stack', stack.ok('b', 'pop', null, 1, 6, 7)).answer).toBe('illegal')
    const counter = new HistoryBuilder().ok('a', 'increment', null, null, 0, 1).ok('a', 'add', 4, null, 2, 3)
    expect(verdictOf('counter', counter.ok('b', 'read', null, 5, 4, 5)).answer).toBe('ok')
    expect(verdictOf('counter', counter.ok('b', 'read', null, 4, 6, 7)).answer).toBe('illegal')
    const writeTxn = [['write', 'x', 1]]
    const registers = new HistoryBuilder().ok('a', 'txn', writeTxn, writeTxn, 0, 1)
    const read = (value: Json): Json => [['read', 'x', value]]
    expect(verdictOf('multi-register', registers.ok('b', 'txn', read(null), read(1), 2, 3)).answer).toBe('ok')
    expect(verdictOf('multi-register', registers.ok('b', 'txn', read(null), read(0), 4, 5), 0).answer).toBe(
      'illegal',
    )
  })

  it.each([
    ['queue', 'enqueue', null, null, 'enqueue takes a value other than null'],
    ['set', 'read', null, 5, 'read returns a list or null'],
    ['counter', 'read', null, 'five', 'read returns a whole number or null'],
    ['multi-register', 'txn', [['swap', 'x', 1]], [], 'txn takes a list of [read or write, key, value]'],
    ['mutex', 'write', 1, null, 'acquire, try-acquire or release was expected'],
    ['fenced-lock', 'acquire', null, 'a', 'acquire returns a whole number'],
    ['append', 'read', null, 7, 'read returns a list or a string or null'],
  ])('%s: a malformed %s is reported with the expected form', (id, f, input, output, expected) => {
    const model = historyModels.find((candidate) => candidate.id === id)!
    const history = new HistoryBuilder().ok('a', f, input, output, 0, 1).history()
    expect(findUnsupportedOperation(history, model)).toEqual({ index: 0, expected })
  })
})
