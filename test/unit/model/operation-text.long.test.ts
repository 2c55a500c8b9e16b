import { describe, expect, test } from 'vitest'
import type { Operation, WorkloadId } from '../../../src/core/model/operation.ts'
import { requestCells, operationText } from '../../../src/core/model/display/operation-text.ts'
import { typedOperation } from '../workload/typed-operation.ts'

describe('An operation typed as text', () => {
  const operations: readonly [WorkloadId, Operation][] = [
    ['register', { f: 'read', key: 'x' }],
    ['register', { f: 'write', key: 'x', value: 5 }],
    ['kv', { f: 'cas', key: 'k1', from: 3, to: 5 }],
    ['set', { f: 'add', key: 's', element: 7 }],
    ['bank', { f: 'transfer', from: 'a1', to: 'a2', amount: 10 }],
    ['bank', { f: 'read-balances' }],
    ['counter', { f: 'increment', key: 'c', by: 2 }],
    ['log', { f: 'append', key: 't', value: 1 }],
    ['log', { f: 'read-log', key: 't' }],
    ['decree', { f: 'propose', key: 'd', value: 'blue' }],
    ['members', { f: 'read-members' }],
    ['list-append', { f: 'txn', steps: [['append', 'x', 5], ['r', 'y', null]] }], // oxfmt-ignore
  ]

  test.each(operations)('round-trips through formatting and parsing: %s %o', (workload, operation) => {
    const text = operationText(operation).replace(' null', '')
    expect(typedOperation(text, workload)).toEqual(operation)
  })

  test.each(['', 'write', 'write x', 'read', 'cas x 1', 'add s blue', 'transfer a1 a2', 'drop table'])(
    'is rejected when incomplete or invalid: "%s"',
    (text) => expect(typedOperation(text, 'kv')).toBeNull(),
  )
})

test("A log row names its request's client and sequence number, whatever the value looks like", () => {
  expect(requestCells({ f: 'write', key: 'x', value: '(c1#2)' }, { client: 'c4', seq: 17 })).toEqual({
    text: 'write x "(c1#2)" (c4#17)',
    request: { client: 'c4', seq: 17, text: 'write x "(c1#2)"', brief: 'x="(c1#2)"' },
  })
})
