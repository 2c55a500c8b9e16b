import { describe, expect, test } from 'vitest'
import { checkRun } from '../../../../../src/core/experiment/run-checker.ts'
import type { Json } from '../../../../../src/core/base/json.ts'
import type { Operation, Outcome } from '../../../../../src/core/model/operation.ts'
import { resultText } from '../../../../../src/core/narrative/result/result-text.ts'
import { resultOf } from '../../../../../src/core/narrative/run-summary.ts'
import { maelstromFigures } from '../../../../../src/core/report/maelstrom-figures.ts'
import type { TraceEvent } from '../../../../../src/core/trace/event.ts'
import {
  maelstromExperiment,
  type MaelstromOptions,
} from '../../../../../src/tools/systems/host/maelstrom-experiment.ts'

type Call = readonly [atMs: number, operation: Operation, value?: Json, outcome?: Outcome]

/** Checks a run of 1 s with a quiet period of 1 s, in which each operation has its own client and takes 1 ms. */
function checkCalls(options: MaelstromOptions, calls: readonly Call[]) {
  const events = calls.flatMap(([atMs, operation, value = null, outcome = 'ok'], process): TraceEvent[] => {
    const caller = { client: `c${process + 1}`, process, op: 1 }
    return [
      { kind: 'invoked', ...caller, operation, seq: 2 * process + 1, timeUs: atMs * 1000 },
      {
        kind: 'completed',
        ...caller,
        outcome,
        value,
        reason: null,
        seq: 2 * process + 2,
        timeUs: (atMs + 1) * 1000,
      },
    ]
  })
  const experiment = maelstromExperiment({ timeLimit: 1, recoveryTime: 1, ...options })
  const run = checkRun(experiment, events)
  const result = resultOf({ ...run, experiment, moveRows: [], narratedEvents: [], endUs: 3_000_000 })
  return {
    run,
    data: resultText(result, 'en').data.text,
    answers: Object.fromEntries(run.verdicts.map(({ check, answer }) => [check, answer])),
  }
}

const add = (element: number): Operation => ({ f: 'add', key: 's', element })
const readSet: Operation = { f: 'read-set', key: 's' }
const increment: Operation = { f: 'increment', key: 'n', by: 1 }
const readCount: Operation = { f: 'read', key: 'n' }

test.each<['g-set' | 'g-counter', Operation, Operation, Json]>([
  ['g-set', add(1), readSet, []],
  ['g-counter', increment, readCount, 0],
])('in %s, only a final read proves that an update was lost', (workload, update, read, empty) => {
  const check = workload === 'g-set' ? 'set' : 'counter'
  expect(
    checkCalls({ workload }, [
      [10, update],
      [500, read, empty],
    ]).answers,
  ).toMatchObject({ [check]: 'unknown' })
  expect(
    checkCalls({ workload }, [
      [10, update],
      [2_000, read, empty],
    ]).answers,
  ).toMatchObject({ [check]: 'illegal' })
})

test('stable latency runs from the acknowledgement to the start of the last read that misses the element', () => {
  const { run, answers } = checkCalls({ workload: 'broadcast' }, [
    [9, add(1)],
    [99, add(2)],
    [200, readSet, [2]],
    [300, readSet, [1, 2]],
    [410, readSet, [2]],
    [2_000, readSet, [1, 2]],
  ])
  expect(answers['set']).toBe('ok')
  expect(maelstromFigures(run)?.stableLatencyMs).toMatchObject({ min: 0, max: 400 })
})

test('a program that rejects every update does not pass', () => {
  const calls: Call[] = [
    [10, add(1), null, 'fail'],
    [2_000, readSet, []],
  ]
  expect(checkCalls({ workload: 'g-set' }, calls).answers).toMatchObject({
    set: 'unknown',
    'ok-fraction': 'unknown',
  })
})

test('the availability option is a lower bound on the fraction of successful operations', () => {
  const calls: Call[] = [
    [1, { f: 'generate' }, 1],
    [3, { f: 'generate' }, null, 'info'],
  ]
  expect(
    checkCalls({ workload: 'unique-ids', nodeCount: 1, availability: 0.5 }, calls).answers,
  ).toMatchObject({
    'ok-fraction': 'ok',
  })
  expect(checkCalls({ workload: 'unique-ids', availability: 0.51 }, calls).answers).toMatchObject({
    'ok-fraction': 'illegal',
  })
})

test('an element that one node lacks at the end is a violation, whichever final read began last', () => {
  const { answers } = checkCalls({ workload: 'broadcast' }, [
    [10, add(1)],
    [2_000, readSet, []],
    [2_002, readSet, [1]],
  ])
  expect(answers['converged']).toBe('illegal')
})

const generate: Operation = { f: 'generate' }

test.each<[string, MaelstromOptions, Call[]]>([
  [
    'An identifier was issued twice.',
    { workload: 'unique-ids' },
    [
      [1, generate, 7],
      [3, generate, 7],
    ],
  ],
  [
    'No data is stored.',
    { workload: 'unique-ids', availability: 1 },
    [
      [1, generate, 7],
      [3, generate, null, 'fail'],
    ],
  ],
  ['A reply does not fit its request.', { workload: 'echo' }, [[1, { f: 'echo', value: 'a' }, 'b']]],
])('the answer about data is: %s', (text, options, calls) => {
  expect(checkCalls(options, calls).data).toContain(text)
})

describe('committed offsets', () => {
  const send = (atMs: number, offset: number): Call => [
    atMs,
    { f: 'send', key: 'k', value: offset },
    [['send', 'k', [offset, offset]]],
  ]
  const poll: Operation = { f: 'poll', offsets: { k: 0 } }
  const polled = (atMs: number, ...offsets: number[]): Call => [
    atMs,
    poll,
    [['poll', { k: offsets.map((offset) => [offset, offset]) }]],
  ]
  const listed = (atMs: number, offsets: Json): Call => [atMs, { f: 'assign', keys: ['k'] }, offsets]
  const log = [send(1, 0), send(3, 1), send(5, 10), send(7, 11)]

  test.each<[string, string, Call[]]>([
    ['the committed offset', 'ok', [polled(10, 0, 1), listed(20, { k: 1 })]],
    ['an offset below the committed offset', 'ok', [polled(10, 0, 1), listed(20, { k: 0 })]],
    ['no offset', 'ok', [polled(10, 0, 1), listed(20, {})]],
    ['the offset of the next message in a sparse log', 'ok', [polled(10, 0, 1), listed(20, { k: 10 })]],
    ['an offset that skips an uncommitted message', 'illegal', [polled(10, 0, 1), listed(20, { k: 11 })]],
    ['the first message before any commit', 'ok', [listed(20, { k: 0 })]],
    ['the second message before any commit', 'illegal', [listed(20, { k: 1 })]],
    ['the offset of a concurrent commit', 'ok', [listed(20, { k: 11 }), polled(20.5, 0, 1, 10, 11)]],
    ['the offset of a later commit', 'illegal', [listed(20, { k: 11 }), polled(30, 0, 1, 10, 11)]],
    [
      'an earlier committed offset that is higher than the latest commit',
      'ok',
      [polled(10, 0, 1, 10, 11), polled(15, 0), listed(20, { k: 11 })],
    ],
    ['any offset after an indeterminate poll', 'ok', [[10, poll, null, 'info'], listed(20, { k: 11 })]],
  ])('listing %s is %s', (_, answer, calls) => {
    expect(checkCalls({ workload: 'kafka' }, [...log, ...calls]).answers['committed-offsets']).toBe(answer)
  })

  test('the answer distinguishes a skipped offset from a lost message', () => {
    const data = (call: Call): string => checkCalls({ workload: 'kafka' }, [...log, call]).data
    expect(data(listed(20, { k: 1 }))).toContain('A message was skipped.')
    expect(data(polled(20, 1, 10, 11))).toContain('An acknowledged message was lost.')
  })

  test('the counterexample is the skipped send, the highest commit and the listing', () => {
    const { run } = checkCalls({ workload: 'kafka' }, [...log, polled(10, 0, 1), listed(20, { k: 11 })])
    const { witness, sentence } = run.verdicts.find(({ check }) => check === 'committed-offsets')!
    expect(witness.operations).toEqual([2, 4, 5])
    expect(sentence.values).toEqual({ client: 'c6', key: 'k', listed: 11, committed: 1, skipped: 10 })
  })
})
