import { describe, expect, it } from 'vitest'
import type { Json } from '../../../../src/core/base/json.ts'
import { HistoryBuilder } from './history-builder.ts'
import { runCheck, formatVerdict } from './run-check.ts'

/** Builds a sequential history of sends and polls of topic `t`. */
class LogBuilder {
  readonly recorded = new HistoryBuilder()
  #time = 0

  send(process: string, value: Json, offset: number | null): this {
    return this.#ok(process, 'send', [['send', 't', value]], [['send', 't', [offset, value]]])
  }

  poll(process: string, ...messages: [number, Json][]): this {
    return this.#ok(process, 'poll', [['poll']], [['poll', { t: messages }]])
  }

  reassign(process: string, f: 'assign' | 'subscribe'): this {
    return this.#ok(process, f, ['t'], ['t'])
  }

  fail(process: string, value: Json): this {
    this.recorded.fail(process, 'send', [['send', 't', value]], this.#time, this.#time + 1)
    this.#time += 2
    return this
  }

  get verdictText(): string {
    return formatVerdict(runCheck('log', 'log', this.recorded.history()))
  }

  #ok(process: string, f: string, input: Json, output: Json): this {
    this.recorded.ok(process, f, input, output, this.#time, this.#time + 1)
    this.#time += 2
    return this
  }
}

const threeSent = (): LogBuilder => new LogBuilder().send('p0', 'a', 0).send('p0', 'b', 2).send('p0', 'c', 5)

describe('the offset log check', () => {
  it('passes when all messages are polled in order despite offset gaps, and is unknown until then', () => {
    expect(threeSent().poll('p1', [0, 'a'], [2, 'b']).verdictText).toBe(
      'unknown: Not decided: 1 of 3 acknowledged messages was never polled, such as "c" at the end of t.',
    )
    expect(
      new LogBuilder().send('p0', 'a', 0).send('p0', 'b', 2).poll('p1', [0, 'a'], [2, 'b']).verdictText,
    ).toBe('ok: The log is complete and was read in order: 1 topic, 2 messages acknowledged, 2 polled.')
  })

  it('reports a message as lost when only later ones were polled', () => {
    expect(threeSent().poll('p1', [2, 'b'], [5, 'c']).verdictText).toBe(
      'illegal [0 3]: "a" was lost from t: it was acknowledged to p0 at offset 0 but never polled, although p1 polled "c" at the later offset 5.',
    )
  })

  it('rejects two messages at one offset and one message at two offsets', () => {
    expect(threeSent().poll('p1', [0, 'a'], [2, 'x']).send('p2', 'x', null).verdictText).toMatch(
      /^illegal \[1 3\]: Offset 2 of t holds two messages: "b" for p0 and "x" for p1\./,
    )
    expect(threeSent().poll('p1', [0, 'a'], [2, 'b'], [3, 'b']).verdictText).toMatch(
      /^illegal \[1 3\]: "b" appears twice in t: at offset 2 for p0 and at offset 3 for p1\./,
    )
  })

  it('rejects a polled message that was never sent or whose send failed', () => {
    expect(new LogBuilder().poll('p1', [0, 'x']).verdictText).toMatch(/^illegal \[0\]: p1 polled "x" from t/)
    expect(new LogBuilder().fail('p0', 'x').poll('p1', [0, 'x']).verdictText).toMatch(/^illegal \[0 1\]/)
    expect(new LogBuilder().fail('p0', 'x').send('p0', 'x', 0).poll('p1', [0, 'x']).verdictText).toMatch(
      /^ok/,
    )
  })

  it('rejects non-monotonic and skipping polls, both across polls and within one', () => {
    const fullyPolled = (): LogBuilder => threeSent().poll('p9', [0, 'a'], [2, 'b'], [5, 'c'])
    expect(fullyPolled().poll('p1', [2, 'b']).poll('p1', [0, 'a']).verdictText).toBe(
      'illegal [4 5]: Non-monotonic poll of t: p1 polled "a" at offset 0 after "b" at offset 2.',
    )
    expect(fullyPolled().poll('p1', [0, 'a']).poll('p1', [5, 'c']).verdictText).toBe(
      'illegal [1 4 5]: p1 skipped messages of t: after "a" at offset 0 it polled "c" at offset 5, missing "b" at offset 2.',
    )
    expect(fullyPolled().poll('p1', [2, 'b'], [2, 'b']).verdictText).toMatch(
      /^illegal \[4\]: Non-monotonic poll of t: p1/,
    )
    expect(fullyPolled().poll('p1', [0, 'a'], [5, 'c']).verdictText).toMatch(/^illegal \[1 4\]: p1 skipped/)
  })

  it('allows any start offset after an assign, and jumps between polls after a subscribe', () => {
    const fullyPolled = (): LogBuilder => threeSent().poll('p9', [0, 'a'], [2, 'b'], [5, 'c'])
    expect(
      fullyPolled().poll('p1', [5, 'c']).reassign('p1', 'assign').poll('p1', [0, 'a']).verdictText,
    ).toMatch(/^ok/)
    expect(
      fullyPolled().reassign('p1', 'subscribe').poll('p1', [5, 'c']).poll('p1', [0, 'a']).verdictText,
    ).toMatch(/^ok/)
    expect(fullyPolled().reassign('p1', 'subscribe').poll('p1', [0, 'a'], [5, 'c']).verdictText).toMatch(
      /^illegal/,
    )
  })

  it("rejects offsets that contradict a process's send order", () => {
    expect(new LogBuilder().send('p0', 'a', 3).send('p0', 'b', 1).verdictText).toBe(
      'illegal [0 1]: The messages of p0 are out of order in t: "b" was sent after "a", but its offset 1 is not greater than 3.',
    )
    expect(
      new LogBuilder().send('p0', 'a', 3).send('p1', 'b', 1).poll('p2', [1, 'b'], [3, 'a']).verdictText,
    ).toMatch(/^ok/)
  })

  it('supports transactions that both send and poll', () => {
    const recorded = new HistoryBuilder().ok(
      'p0',
      'txn',
      [['send', 1, 7], ['poll'], ['send', 1, 8]],
      [
        ['send', 1, [4, 7]],
        ['poll', { 1: [] }],
        ['send', 1, [2, 8]],
      ],
      0,
      1,
    )
    expect(formatVerdict(runCheck('log', 'log', recorded.history()))).toMatch(
      /^illegal \[0\]: The messages of p0 are out of order in 1/,
    )
  })
})

describe('the log check with full reads', () => {
  const checkFullRead = (...seen: Json[]): string => {
    const recorded = new HistoryBuilder().ok('p0', 'append', 1, null, 0, 1).ok('p0', 'append', 2, null, 2, 3)
    return formatVerdict(runCheck('log', 'log', recorded.ok('p1', 'read', null, seen, 4, 5).history()))
  }

  it('requires each acknowledged append exactly once, in per-process order', () => {
    expect(checkFullRead(1, 2)).toBe(
      'ok: The topics are complete and in order: 2 appends acknowledged, 1 final reads.',
    )
    expect(checkFullRead(2)).toMatch(/^illegal \[0 2\]: Lost write: p0 appended 1 to the log/)
    expect(checkFullRead(2, 1)).toMatch(/^illegal \[0 1 2\]: p1 found 1 in the log after a later append/)
    expect(checkFullRead(1, 2, 2)).toMatch(/^illegal \[1 2\]: p1 found 2 twice/)
    expect(checkFullRead(1, 2, 3)).toMatch(
      /^illegal \[2\]: p1 found 3 in the log, but it had not been appended/,
    )
  })
})
