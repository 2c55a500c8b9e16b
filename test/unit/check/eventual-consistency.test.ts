import { describe, expect, it, test } from 'vitest'
import type { Json } from '../../../src/core/base/json.ts'
import { prng } from '../../../src/core/base/prng.ts'
import { checkAgreement } from '../../../src/core/check/run/agreement.ts'
import { CheckBudget } from '../../../src/core/check/check-budget.ts'
import { checkConverged } from '../../../src/core/check/run/converged.ts'
import { checkCounter, checkLog } from '../../../src/core/check/run/workload-checks.ts'
import { checkOrSet } from '../../../src/core/check/run/or-set.ts'
import { checkSiblings } from '../../../src/core/check/run/siblings.ts'
import type { Operation, Outcome } from '../../../src/core/model/operation.ts'
import type { Verdict } from '../../../src/core/model/verdict.ts'
import { hasMessage } from '../../../src/core/text/catalogue.ts'
import type { HistoryOperation } from '../../../src/core/trace/history.ts'

type Line = [client: string, operation: Operation, outcome: Outcome, value?: Json]

/** Builds a sequential history in which each operation takes 10 microseconds. */
function historyOf(...lines: readonly Line[]): HistoryOperation[] {
  return lines.map(([client, operation, outcome, value = null], index) => ({
    index,
    client,
    process: index,
    operation,
    callUs: 20 * index,
    returnUs: outcome === 'info' ? null : 20 * index + 10,
    outcome,
    value,
    reason: null,
    events: [2 * index + 1, outcome === 'info' ? null : 2 * index + 2],
  }))
}

type Check = (history: readonly HistoryOperation[], budget: CheckBudget) => Verdict

function verdictSummary(check: Check, ...lines: readonly Line[]): string {
  const { answer, sentence, witness } = check(historyOf(...lines), new CheckBudget(1_000_000))
  if (!hasMessage(sentence.key)) return `no words for ${sentence.key}`
  if (answer === 'illegal') expect(witness.operations.length).toBeGreaterThan(0)
  return `${answer} ${sentence.key}`
}

const increment = (by: number): Operation => ({ f: 'increment', key: 'c', by })
const read: Operation = { f: 'read', key: 'c' }
const add = (element: number): Operation => ({ f: 'add', key: 's', element })
const remove = (element: number): Operation => ({ f: 'remove', key: 's', element })
const readSet: Operation = { f: 'read-set', key: 's' }
const append = (value: number): Operation => ({ f: 'append', key: 't', value })
const readLog: Operation = { f: 'read-log', key: 't' }
const put = (value: number, ...over: number[]): Operation => ({
  f: 'put',
  key: 'k',
  value,
  context: null,
  over,
})
const readSiblings: Operation = { f: 'read-siblings', key: 'k' }
const versions = (...values: number[]): Json => ({ values, context: null })
const propose = (value: number): Operation => ({ f: 'propose', key: 'd1', value })

describe('the counter checker', () => {
  it.each<[string, string, Line[]]>([
    [
      'accepts a read that equals the sum of the increments',
      'ok counter.ok',
      [
        ['c1', increment(2), 'ok'],
        ['c2', increment(-1), 'ok'],
        ['c1', read, 'ok', 1],
      ],
    ],
    [
      'accepts an indeterminate increment that took effect',
      'ok counter.ok',
      [
        ['c1', increment(2), 'info'],
        ['c2', read, 'ok', 2],
      ],
    ],
    [
      'accepts an indeterminate increment that did not take effect',
      'ok counter.ok',
      [
        ['c1', increment(2), 'info'],
        ['c2', read, 'ok', 0],
      ],
    ],
    [
      'allows replicas to lag while increments continue',
      'ok counter.ok',
      [
        ['c1', increment(2), 'ok'],
        ['c2', read, 'ok', 0],
        ['c1', increment(1), 'ok'],
        ['c2', read, 'ok', 3],
      ],
    ],
    [
      'rejects a lost increment',
      'illegal counter.lost',
      [
        ['c1', increment(2), 'ok'],
        ['c2', read, 'ok', 0],
      ],
    ],
    [
      'rejects an increment that was applied twice',
      'illegal counter.extra',
      [
        ['c1', increment(2), 'ok'],
        ['c2', read, 'ok', 4],
      ],
    ],
    [
      'returns unknown without a final read',
      'unknown check.no-last-reads',
      [
        ['c2', read, 'ok', 0],
        ['c1', increment(2), 'ok'],
      ],
    ],
  ])('%s', (_, expected, lines) => expect(verdictSummary(checkCounter, ...lines)).toBe(expected))
})

describe('the OR-set checker', () => {
  it.each<[string, string, Line[]]>([
    [
      'accepts a read of the elements that were not removed',
      'ok or-set.ok',
      [
        ['c1', add(1), 'ok'],
        ['c1', add(2), 'ok'],
        ['c1', remove(1), 'ok', true],
        ['c2', readSet, 'ok', [2]],
      ],
    ],
    [
      'accepts an element as present or absent after an indeterminate removal',
      'ok or-set.ok',
      [
        ['c1', add(1), 'ok'],
        ['c1', remove(1), 'info'],
        ['c2', readSet, 'ok', [1]],
        ['c3', readSet, 'ok', []],
      ],
    ],
    [
      'reports a stale read when another final read has the element',
      'illegal or-set.stale',
      [
        ['c1', add(1), 'ok'],
        ['c1', readSet, 'ok', [1]],
        ['c2', readSet, 'ok', []],
      ],
    ],
    [
      'rejects a lost element',
      'illegal or-set.lost',
      [
        ['c1', add(1), 'ok'],
        ['c2', readSet, 'ok', []],
      ],
    ],
    [
      'rejects a missing element whose removal returned false',
      'illegal or-set.lost',
      [
        ['c1', add(1), 'ok'],
        ['c1', remove(1), 'ok', false],
        ['c2', readSet, 'ok', []],
      ],
    ],
    [
      'rejects a removed element that reappears',
      'illegal or-set.resurrected',
      [
        ['c1', add(1), 'ok'],
        ['c1', remove(1), 'ok', true],
        ['c2', readSet, 'ok', [1]],
      ],
    ],
    [
      'rejects a value that was never successfully written',
      'illegal or-set.unexpected',
      [
        ['c1', add(1), 'fail'],
        ['c2', readSet, 'ok', [1]],
      ],
    ],
  ])('%s', (_, expected, lines) => expect(verdictSummary(checkOrSet, ...lines)).toBe(expected))
})

describe('the log checker', () => {
  it.each<[string, string, Line[]]>([
    [
      'accepts any order between clients',
      'ok log.ok',
      [
        ['c1', append(1), 'ok'],
        ['c2', append(2), 'ok'],
        ['c1', append(3), 'ok'],
        ['c1', readLog, 'ok', [2, 1, 3]],
        ['c2', readLog, 'ok', [1, 3, 2]],
      ],
    ],
    [
      'allows replicas to lag while appends continue',
      'ok log.ok',
      [
        ['c1', append(1), 'ok'],
        ['c2', readLog, 'ok', []],
        ['c1', append(3), 'ok'],
        ['c2', readLog, 'ok', [1, 3]],
      ],
    ],
    [
      'rejects a lost append',
      'illegal log.lost',
      [
        ['c1', append(1), 'ok'],
        ['c1', readLog, 'ok', []],
      ],
    ],
    [
      'rejects a duplicated append',
      'illegal log.duplicate',
      [
        ['c1', append(1), 'ok'],
        ['c1', readLog, 'ok', [1, 1]],
      ],
    ],
    [
      'rejects reordered appends from the same client',
      'illegal log.order',
      [
        ['c1', append(1), 'ok'],
        ['c1', append(3), 'ok'],
        ['c1', readLog, 'ok', [3, 1]],
      ],
    ],
    [
      'rejects a value that was never successfully written',
      'illegal log.unexpected',
      [
        ['c1', append(1), 'ok'],
        ['c1', readLog, 'ok', [1, 9]],
      ],
    ],
  ])('%s', (_, expected, lines) => expect(verdictSummary(checkLog, ...lines)).toBe(expected))
})

describe('the siblings checker', () => {
  it.each<[string, string, Line[]]>([
    [
      'accepts concurrent versions',
      'ok siblings.ok',
      [
        ['c1', put(1), 'ok'],
        ['c2', put(2), 'ok'],
        ['c1', readSiblings, 'ok', versions(2, 1)],
      ],
    ],
    [
      'accepts a read that omits a replaced version',
      'ok siblings.ok',
      [
        ['c1', put(1), 'ok'],
        ['c2', put(2, 1), 'ok'],
        ['c1', readSiblings, 'ok', versions(2)],
      ],
    ],
    [
      'accepts the old or the new version after an indeterminate replacement',
      'ok siblings.ok',
      [
        ['c1', put(1), 'ok'],
        ['c2', put(2, 1), 'info'],
        ['c1', readSiblings, 'ok', versions(2)],
        ['c3', readSiblings, 'ok', versions(1)],
      ],
    ],
    [
      'reports a stale read when another final read has the value',
      'illegal siblings.stale',
      [
        ['c1', put(1), 'ok'],
        ['c1', readSiblings, 'ok', versions(1)],
        ['c2', readSiblings, 'ok', versions()],
      ],
    ],
    [
      'rejects a lost update',
      'illegal siblings.lost',
      [
        ['c1', put(1), 'ok'],
        ['c2', put(2), 'ok'],
        ['c1', readSiblings, 'ok', versions(2)],
      ],
    ],
    [
      'rejects a replaced version that reappears',
      'illegal siblings.resurrected',
      [
        ['c1', put(1), 'ok'],
        ['c2', put(2, 1), 'ok'],
        ['c1', readSiblings, 'ok', versions(1, 2)],
      ],
    ],
    [
      'rejects a value that was never successfully written',
      'illegal siblings.unexpected',
      [
        ['c1', put(1), 'ok'],
        ['c1', readSiblings, 'ok', versions(1, 7)],
      ],
    ],
    [
      'returns unknown for a malformed read result',
      'unknown check.assumption.wrong-answer',
      [['c1', readSiblings, 'ok', [1]]],
    ],
  ])('%s', (_, expected, lines) => expect(verdictSummary(checkSiblings, ...lines)).toBe(expected))
})

describe('the agreement checker', () => {
  it.each<[string, string, Line[]]>([
    [
      'accepts the same decision for all clients',
      'ok agreement.ok',
      [
        ['c1', propose(1), 'ok', 1],
        ['c2', propose(2), 'ok', 1],
      ],
    ],
    [
      'accepts the value of an indeterminate proposal',
      'ok agreement.ok',
      [
        ['c1', propose(1), 'info'],
        ['c2', propose(2), 'ok', 1],
      ],
    ],
    [
      'rejects two different decisions',
      'illegal agreement.two',
      [
        ['c1', propose(1), 'ok', 1],
        ['c2', propose(2), 'ok', 2],
      ],
    ],
    ['rejects a value that was never proposed', 'illegal agreement.nobody', [['c1', propose(1), 'ok', 9]]],
  ])('%s', (_, expected, lines) => expect(verdictSummary(checkAgreement, ...lines)).toBe(expected))
})

test('a read that starts in the same microsecond as the last update ends counts as a final read', () => {
  const history = historyOf(['c1', increment(2), 'ok'], ['c1', read, 'ok', 2])
  const backToBack = history.map((op, i) => (i === 0 ? op : { ...op, callUs: 10 }))
  expect(checkCounter(backToBack, new CheckBudget(1_000)).answer).toBe('ok')
})

test("only each client's last read counts, because an earlier one may have hit a lagging replica", () => {
  expect(
    verdictSummary(
      checkLog,
      ['c1', append(1), 'ok'],
      ['c2', readLog, 'ok', []],
      ['c2', readLog, 'ok', [1]],
      ['c1', readLog, 'ok', [1]],
    ),
  ).toBe('ok log.ok')
})

describe('the convergence checker', () => {
  it.each<[string, string, Line[]]>([
    [
      'accepts replicas with the same elements in any order',
      'ok converged.ok',
      [
        ['c1', add(1), 'ok'],
        ['c1', readSet, 'ok', [1, 2]],
        ['c2', readSet, 'ok', [2, 1]],
      ],
    ],
    [
      'rejects replicas that differ',
      'illegal converged.lacksOne',
      [
        ['c1', add(1), 'ok'],
        ['c1', readSet, 'ok', [1]],
        ['c2', readSet, 'ok', []],
      ],
    ],
    [
      'returns unknown if only one client made final reads',
      'unknown converged.one-reader',
      [
        ['c1', add(1), 'ok'],
        ['c1', readSet, 'ok', [1]],
      ],
    ],
    [
      'ignores a key that was read only once',
      'ok converged.ok',
      [
        ['c1', increment(1), 'ok'],
        ['c1', read, 'ok', 1],
        ['c2', read, 'ok', 1],
        ['c2', readSet, 'ok', []],
      ],
    ],
  ])('%s', (_, expected, lines) => expect(verdictSummary(checkConverged, ...lines)).toBe(expected))
})

test('reads are final although an update, which had no effect, fails only after them', () => {
  const [acknowledged, failed, ...reads] = historyOf(
    ['c1', increment(2), 'ok'],
    ['c3', increment(1), 'fail'],
    ['c1', read, 'ok', 2],
    ['c2', read, 'ok', 2],
  )
  const history = [acknowledged, { ...failed, returnUs: 100, events: [3, 9] as const }, ...reads]
  expect(checkConverged(history, new CheckBudget(1_000)).answer).toBe('ok')
})

describe('a value that is written twice', () => {
  const ok = (operation: Operation, value: Json = null): Line => ['c1', operation, 'ok', value]
  it.each<[string, Check, string, Line[]]>([
    ['may be twice in a topic', checkLog, 'ok log.ok', [ok(append(1)), ok(append(1)), ok(readLog, [1, 1])]],
    [
      'must not be once in a topic',
      checkLog,
      'illegal log.too-few',
      [ok(append(1)), ok(append(1)), ok(readLog, [1])],
    ],
    [
      'must not be three times in a topic',
      checkLog,
      'illegal log.too-many',
      [ok(append(1)), ok(append(1)), ok(readLog, [1, 1, 1])],
    ],
    [
      'may be read before its second append',
      checkLog,
      'ok log.ok',
      [ok(append(1)), ok(readLog, [1]), ok(append(1)), ok(readLog, [1, 1])],
    ],
    [
      'may outlast a removal that saw one addition',
      checkOrSet,
      'ok or-set.ok',
      [ok(add(1)), ['c2', add(1), 'ok'], ok(remove(1), true), ok(readSet, [1])],
    ],
    [
      'must outlast a removal before its second addition',
      checkOrSet,
      'illegal or-set.lost',
      [ok(add(1)), ok(remove(1), true), ok(add(1)), ok(readSet, [])],
    ],
    [
      'is lost although its second addition is in doubt',
      checkOrSet,
      'illegal or-set.lost',
      [ok(add(1)), ['c2', add(1), 'info'], ok(readSet, [])],
    ],
    [
      'may be a sibling after its replacement',
      checkSiblings,
      'ok siblings.ok',
      [ok(put(1)), ok(put(2, 1)), ok(put(1)), ok(readSiblings, versions(1, 2))],
    ],
    [
      'must be a sibling if written after its replacement',
      checkSiblings,
      'illegal siblings.lost',
      [ok(put(1)), ok(put(2, 1)), ok(put(1)), ok(readSiblings, versions(2))],
    ],
  ])('%s', (_, check, expected, lines) => expect(verdictSummary(check, ...lines)).toBe(expected))

  it('leaves a final read of a topic legal exactly if it interleaves the appends of the clients', () => {
    const interleavings = (a: number[], b: number[]): string[] =>
      a.length === 0 || b.length === 0
        ? [[...a, ...b].join('')]
        : [
            ...interleavings(a.slice(1), b).map((rest) => a[0] + rest),
            ...interleavings(a, b.slice(1)).map((rest) => b[0] + rest),
          ]
    const random = prng(1, 'repeated appends')
    const answers = new Set<string>()
    for (let round = 0; round < 200; round++) {
      const values = Array.from({ length: 6 }, () => random.integer(1, 3))
      const found = random.shuffle([...values])
      const appends = values.map((value, i): Line => [i < 3 ? 'c1' : 'c2', append(value), 'ok'])
      const history = historyOf(...appends, ok(readLog, found)).map((item) => ({
        ...item,
        process: Number(item.client === 'c2'),
      }))
      const isLegal = interleavings(values.slice(0, 3), values.slice(3)).includes(found.join(''))
      const { answer } = checkLog(history, new CheckBudget(1_000_000))
      expect(answer, `${values.join()} read as ${found.join()}`).toBe(isLegal ? 'ok' : 'illegal')
      answers.add(answer)
    }
    expect(answers.size).toBe(2)
  })

  it('leaves the order of a topic unknown if there are too many ways to match it', () => {
    const appends = Array.from({ length: 16 }, (_, i): Line => [`c${i + 1}`, append(1), 'ok'])
    expect(verdictSummary(checkLog, ...appends, ok(readLog, Array(16).fill(1)))).toBe('unknown log.ambiguous')
  })
})

test('a counter with fractions is not decided, even if their sizes add up to a whole number', () => {
  const lines = [0.1, 0.2, 0.7].map((by): Line => ['c1', increment(by), 'ok'])
  expect(verdictSummary(checkCounter, ...lines, ['c1', read, 'ok', 0.7 + 0.2 + 0.1])).toBe(
    'unknown counter.fraction',
  )
})
