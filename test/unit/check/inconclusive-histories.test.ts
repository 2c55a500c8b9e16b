import { expect, test } from 'vitest'
import type { Json } from '../../../src/core/base/json.ts'
import { checkTrace } from '../../../src/core/check/run/check-trace.ts'
import { openingBalances } from '../../../src/core/model/clients/bank.ts'
import type { Operation, Outcome, WorkloadId } from '../../../src/core/model/operation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'

type Call = readonly [operation: Operation, value?: Json, outcome?: Outcome]

/** Checks sequential calls, each from its own client, against a three-node cluster. */
function verdictOf(workload: WorkloadId, check: string, calls: readonly Call[]) {
  const events = calls.flatMap(([operation, value = null, outcome = 'ok'], process): TraceEvent[] => {
    const caller = { client: `c${process + 1}`, process, op: 1 }
    const [seq, timeUs] = [2 * process, 10 * process]
    return [
      { kind: 'invoked', ...caller, operation, seq: seq + 1, timeUs },
      { kind: 'completed', ...caller, outcome, value, reason: null, seq: seq + 2, timeUs: timeUs + 1 },
    ]
  })
  const setup = { nodes: ['n1', 'n2', 'n3'], config: {}, tables: {}, invariants: [], durability: [] }
  return checkTrace({ ...setup, workload, copies: true, checks: [check] }, events)[0]!
}

const key = 'k'
const add: Operation = { f: 'add', key, element: 1 }
const readSet: Operation = { f: 'read-set', key }

test.each<[WorkloadId, string, update: Call, read: Operation, before: Json, after: Json]>([
  ['set', 'set', [add], readSet, [], [1]],
  ['or-set', 'or-set', [add], readSet, [], [1]],
  ['counter', 'counter', [{ f: 'increment', key, by: 1 }], { f: 'read', key }, 0, 1],
  ['log', 'log', [{ f: 'append', key, value: 1 }], { f: 'read-log', key }, [], [1]],
])(
  'the %s check passes only if an update and a read have succeeded',
  (workload, check, update, read, before, after) => {
    const answerOf = (...calls: Call[]) => verdictOf(workload, check, calls).answer
    expect(answerOf(update, [read, after])).toBe('ok')
    expect(answerOf(update, [read, null, 'fail'])).toBe('unknown')
    expect(answerOf([update[0], null, 'fail'], [read, before])).toBe('unknown')
  },
)

test('agreement is unknown while no value has been learned', () => {
  expect(verdictOf('decree', 'agreement', [[{ f: 'read', key }, null]]).answer).toBe('unknown')
})

test('the bank check is unknown when no balances were read', () => {
  const transfer: Call = [{ f: 'transfer', from: 'a1', to: 'a2', amount: 1 }, true]
  expect(verdictOf('bank', 'bank', [transfer]).answer).toBe('unknown')
  expect(verdictOf('bank', 'bank', [[{ f: 'read-balances' }, openingBalances()], transfer]).answer).toBe('ok')
})

test('the convergence verdict is unknown if a node was not read, and names that node', () => {
  const verdict = verdictOf('set', 'converged', [
    [add],
    [readSet, [1]],
    [readSet, null, 'fail'],
    [readSet, [1]],
  ])
  expect(verdict).toMatchObject({ answer: 'unknown', sentence: { values: { nodes: 'n3' } } })
})

test('replicas that differ only in a repeated element have not converged', () => {
  const verdict = verdictOf('set', 'converged', [[add], [readSet, [1]], [readSet, [1, 1]], [readSet, [1]]])
  expect(verdict).toMatchObject({ answer: 'illegal', sentence: { key: 'converged.differ' } })
})
