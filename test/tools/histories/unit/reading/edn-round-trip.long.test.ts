import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Json } from '../../../../../src/core/base/json.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../../src/core/history/recorded-history.ts'
import { collectionHistory } from '../../../../../src/tools/histories/core/report/collection-history.ts'
import { ednHistory } from '../../../../../src/core/report/edn-history.ts'
import { parseHistory } from './read.ts'

test('history/1 output preserves whole nanoseconds', () => {
  const text = [2108734689, 21087346891]
    .map((time, i) => `{:process 0, :type :${i === 0 ? 'invoke' : 'ok'}, :f :write, :value 1, :time ${time}}`)
    .join('\n')
  const [, line] = collectionHistory(parseHistory(text).history)
  expect(JSON.parse(line!)).toMatchObject({ call: 2108734689, return: 21087346891 })
})

const value: fc.Arbitrary<Json> = fc.letrec<{ value: Json }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom(null, true, false),
    fc.integer(),
    fc.double({ noNaN: true, min: -1e15, max: 1e15 }).map((number) => (number === 0 ? 0 : number)),
    fc.string({ unit: 'grapheme' }),
    fc.constantFrom('a longer text than thirteen', '"}]{#_;', ':key', '\\n', '__proto__'),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom('from', 'to', '0', '17', 'a b', '', 'x/y'), tie('value'), { maxKeys: 3 }),
  ),
})).value

const draft = fc.record({
  process: fc.integer({ min: 0, max: 4 }),
  f: fc.constantFrom('read', 'write', 'cas', 'dequeue', 'add', 'txn', 'strange name'),
  value,
  other: value,
  pause: fc.integer({ min: 0, max: 3 }),
  length: fc.integer({ min: 0, max: 9 }),
  outcome: fc.constantFrom('ok', 'ok', 'ok', 'fail', 'info'),
  key: fc.oneof(fc.integer(), fc.string({ minLength: 1 })),
} as const)

/**
 * Generates histories as Jepsen records them: a process has one pending operation, and is retired after an
 * indeterminate one.
 */
function histories(clock: 'us' | 'index'): fc.Arbitrary<RecordedHistory> {
  return fc.tuple(fc.array(draft, { minLength: 1, maxLength: 12 }), fc.boolean()).map(([drafts, isKeyed]) => {
    const nextFreeTime = new Map<number, number>()
    const timeoutCounts = new Map<number, number>()
    const operations = drafts.map(
      ({ process, f, value, other, pause, length, outcome, key }): RecordedOperation => {
        const call = (nextFreeTime.get(process) ?? 0) + pause
        nextFreeTime.set(process, call + length)
        const incarnation = timeoutCounts.get(process) ?? 0
        if (outcome === 'info') timeoutCounts.set(process, incarnation + 1)
        const input = inputOf(f, value)
        return {
          index: 0,
          process: `p${process + 5 * incarnation}`,
          f,
          key: isKeyed ? key : null,
          input,
          output: outcome === 'ok' ? outputOf(f, input, other) : null,
          outputKnown: outcome === 'ok',
          call,
          return: outcome === 'info' ? Infinity : call + length,
          outcome,
        }
      },
    )
    operations.sort((a, b) => a.call - b.call)
    return {
      operations: operations.map((item, index) => ({ ...item, index })),
      clock,
      order: 'realtime',
      initial: null,
      model: null,
    }
  })
}

function inputOf(f: string, value: Json): Json {
  if (f === 'read' || f === 'dequeue') return null
  if (f === 'cas') return [value, value]
  return f === 'txn'
    ? [
        ['append', 'x', value],
        ['r', 'y', null],
      ]
    : value
}

function outputOf(f: string, input: Json, other: Json): Json {
  if (f === 'read' || f === 'dequeue') return other
  if (f === 'cas') return true
  return f === 'txn' ? [(input as readonly Json[])[0]!, ['r', 'y', [other]]] : null
}

const keyedOption = ({ operations }: RecordedHistory) => ({
  keyed: operations[0]!.key === null ? ('no' as const) : ('yes' as const),
})

/** Strips source metadata from the operations and normalises negative zero. */
function normalise(history: RecordedHistory): Json {
  return JSON.parse(
    JSON.stringify(history.operations, (name, item: unknown) =>
      name === 'line' || name === 'isImplied' ? undefined : item === Infinity ? 'never' : item,
    ),
  ) as Json
}

test('a timed history round-trips through EDN', async () => {
  await fc.assert(
    fc.property(histories('us'), (history) => {
      const reparsed = parseHistory([...ednHistory(history)].join(''), keyedOption(history))
      expect(normalise(reparsed.history)).toEqual(normalise(history))
      expect(reparsed.history.clock).toBe('us')
    }),
  )
})

test('an untimed history keeps its precedence order through EDN', async () => {
  await fc.assert(
    fc.property(histories('index'), (history) => {
      const reparsed = parseHistory([...ednHistory(history)].join(''), keyedOption(history)).history
      const [before, after] = [history.operations, reparsed.operations]
      expect(after.length).toBe(before.length)
      for (const a of before)
        for (const b of before)
          if (a.return < b.call) expect(after[a.index]!.return).toBeLessThan(after[b.index]!.call)
    }),
  )
})

test('a history round-trips through history/1', async () => {
  await fc.assert(
    fc.property(histories('us'), (history) => {
      const reparsed = parseHistory([...collectionHistory(history)].join(''))
      expect(normalise(reparsed.history)).toEqual(normalise(history))
    }),
  )
})
