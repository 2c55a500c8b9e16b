/** A violation that is reported while a run goes on is never withdrawn. */
import { expect, test } from 'vitest'
import { checkTrace } from '../../../src/core/check/run/check-trace.ts'
import { InvariantFolds } from '../../../src/core/check/run/invariant.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'

type Step = readonly [operation: object, value: unknown, outcome?: string]

/** The operations follow each other. */
function answerOf(check: string, setup: object, steps: readonly Step[], isUnfinished: boolean) {
  const events = steps
    .flatMap(([operation, value, outcome = 'ok'], i) => [
      { kind: 'invoked', client: outcome === 'info' ? 'c2' : 'c1', op: i + 1, operation },
      {
        kind: 'completed',
        client: outcome === 'info' ? 'c2' : 'c1',
        op: i + 1,
        outcome,
        value,
        reason: null,
      },
    ])
    .map((event, i) => ({ ...event, seq: i + 1, timeUs: 1_000 * (i + 1) }))
  const cluster = { nodes: ['n1'], config: {}, tables: {}, invariants: [], durability: [] }
  const [verdict] = checkTrace({ ...cluster, workload: check, checks: [check], ...setup }, events, {
    isUnfinished,
  })
  return verdict.isPending ? 'pending' : verdict.answer
}

const increment = (by: number, outcome = 'ok'): Step => [{ f: 'increment', key: 'c', by }, null, outcome]
const read = (value: number): Step => [{ f: 'read', key: 'c' }, value]
const add: Step = [{ f: 'add', key: 's', element: 1 }, null]
const readSet = (...elements: number[]): Step => [{ f: 'read-set', key: 's' }, elements]
const append: Step = [{ f: 'append', key: 't', value: 1 }, null]
const readLog = (...values: number[]): Step => [{ f: 'read-log', key: 't' }, values]
const maelstrom = { okFractionMin: 0.5, finalReadsUs: 0, quietUs: 0, timeoutUs: 1e6 }

test.each([
  ['counter', {}, [increment(5), read(0)], [increment(1), read(6)]],
  [
    'counter',
    { consistency: 'strong' },
    [increment(1), increment(5, 'info'), read(3)],
    [increment(1), read(7)],
  ],
  ['log', {}, [append, readLog()], [readLog(1)]],
  ['set', { consistency: 'eventual' }, [add, readSet()], [readSet(1)]],
  ['set', { maelstrom }, [add, readSet()], [readSet(1)]],
  ['ok-fraction', { maelstrom, workload: 'counter' }, [increment(1, 'fail')], [increment(1), read(1)]],
])(
  '%s with %j reports only at the end what later operations could withdraw',
  (check, setup, steps, later) => {
    expect(answerOf(check, setup, steps, false)).toBe('illegal')
    expect(answerOf(check, setup, [...steps, ...later], false)).toBe('ok')
    expect(answerOf(check, setup, steps, true)).toBeOneOf(['pending', 'ok'])
  },
)

test.each([
  ['counter', { consistency: 'strong' }, [increment(5), read(0)], [increment(1), read(6)]],
  ['set', {}, [add, readSet()], [readSet(1)]],
])('%s with %j reports a stale read at once, and keeps to it', (check, setup, steps, later) => {
  expect(answerOf(check, setup, steps, true)).toBe('illegal')
  expect(answerOf(check, setup, [...steps, ...later], false)).toBe('illegal')
})

test('an invariant reports a missing delivery only at the end, and a wrong one at once', () => {
  const wrong = { sentence: verbatim('Violated.'), events: [] }
  const invariants = [{ ...wrong, omission: { node: 'n1', deadlineUs: 0 } }, wrong].map((found, i) => ({
    id: `B${i}`,
    rule: 'B',
    begin: () => ({ observe: () => null, end: () => found }),
  }))
  const folds = new InvariantFolds({ nodes: ['n1'], config: {} }, invariants)
  const answers = (isUnfinished: boolean) =>
    folds.verdicts(null, { isUnfinished }).map(({ answer }) => answer)
  expect(answers(true)).toEqual(['unknown', 'illegal'])
  expect(answers(false)).toEqual(['illegal', 'illegal'])
})
