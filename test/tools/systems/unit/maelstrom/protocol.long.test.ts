import { expect, test } from 'vitest'
import type { Json } from '../../../../../src/core/base/json.ts'
import { fieldsOf } from '../../../../../src/core/model/display/message-fields.ts'
import type { MaelstromWorkload } from '../../../../../src/core/model/external/maelstrom-settings.ts'
import type { Operation } from '../../../../../src/core/model/operation.ts'
import { LineSplitter } from '../../../../../src/tools/systems/drivers/line-splitter.ts'
import { replyOf, rpcOf } from '../../../../../src/tools/systems/drivers/maelstrom/client-rpc.ts'
import { neighbours } from '../../../../../src/tools/systems/drivers/maelstrom/topology.ts'
import { payloadOf, traceMessage } from '../../../../../src/tools/systems/drivers/maelstrom/trace-message.ts'
import {
  formatLine,
  parseLine,
  type Body,
  type WireMessage,
} from '../../../../../src/tools/systems/drivers/maelstrom/wire-message.ts'

test('lines are reassembled across chunks, and an overlong line is truncated once', () => {
  const lines: unknown[] = []
  const splitter = new LineSplitter(4, (line, isCut) => lines.push(isCut ? { line } : line))
  for (const chunk of ['a', 'b\r\nc\n123', '456', '789\n\nd']) splitter.add(chunk)
  splitter.end()
  expect(lines).toEqual(['ab', 'c', { line: '1234' }, '', 'd'])
})

test('64-bit integers pass through unchanged, and digits in strings stay strings', () => {
  const rest =
    '"src":"n0","dest":"n1","body":{"at":[-9223372036854775807,9007199254740993,0.12345678901234566],"text":"\\"9007199254740993"}}'
  expect(formatLine(7, parseLine(`{${rest}`) as WireMessage)).toBe(`{"id":7,${rest}\n`)
})

test('a message nested too deeply for the recorder is rejected', () => {
  expect(
    parseLine(`{"src":"n0","dest":"n1","body":${'['.repeat(9_000)}${']'.repeat(9_000)}}`),
  ).toHaveProperty('problem')
})

test.each<Json>([
  { type: 'gossip', op: { f: 'put-if' }, other: { f: 'txn' }, message: { type: {} } },
  { type: 'Request' },
  { type: 'x'.repeat(101) },
  { type: 'a', '@body': 1 },
  { type: 3 },
  [1],
  null,
])('the body %j can be recorded, shown and delivered', (body) => {
  const message = traceMessage({ body })
  expect(message.type).toMatch(/^(gossip|a|message)$/)
  expect(Object.values(fieldsOf(message)).filter((field) => typeof field === 'object')).toEqual([])
  expect(payloadOf(message).body).toEqual(body)
})

test.each([
  ['line', ['1', '02', '13', '24', '3']],
  ['grid', ['13', '024', '1', '04', '13']],
  ['total', ['1234', '0234', '0134', '0124', '0123']],
  ['tree', ['12', '034', '0', '1', '1']],
  ['tree3', ['123', '04', '0', '0', '1']],
  ['tree4', ['1234', '0', '0', '0', '0']],
] as const)('the %s topology gives five nodes the expected neighbours', (topology, expected) => {
  expect(
    Object.values(neighbours(topology, ['0', '1', '2', '3', '4'])).map((names) => names.join('')),
  ).toEqual(expected)
})

const write: Operation = { f: 'write', key: '3', value: 1 }
const cas: Operation = { f: 'cas', key: '3', from: 1, to: 2 }
const read: Operation = { f: 'read', key: '3' }
const txn: Operation = {
  f: 'txn',
  steps: [
    ['r', '3', null],
    ['append', '3', 1],
  ],
}
const error = (code: number): Body => ({ type: 'error', code })

test.each<[MaelstromWorkload, Operation, Body, object | null]>([
  ['lin-kv', write, error(11), { kind: 'rejected' }],
  ['lin-kv', write, error(13), { kind: 'unknown' }],
  ['lin-kv', write, { type: 'error', text: 'timeout' }, { kind: 'unknown' }],
  ['lin-kv', write, error(1000), { kind: 'unknown' }],
  ['lin-kv', read, error(0), { kind: 'rejected' }],
  ['lin-kv', read, error(20), { kind: 'done', value: null }],
  ['lin-kv', cas, error(22), { kind: 'done', value: false }],
  ['lin-kv', write, { type: 'write_ok', extra: 1 }, { kind: 'done', value: null }],
  ['lin-kv', write, { type: 'read_ok' }, null],
  ['g-counter', read, { type: 'read_ok', value: '1' }, null],
  [
    'broadcast',
    { f: 'read-set', key: 's' },
    { type: 'read_ok', messages: null },
    { kind: 'done', value: [] },
  ],
  ['g-set', { f: 'read-set', key: 's' }, { type: 'read_ok', messages: [] }, null],
  ['kafka', { f: 'poll', offsets: {} }, { type: 'poll_ok', msgs: { a: [1] } }, null],
  [
    'txn-list-append',
    txn,
    {
      type: 'txn_ok',
      txn: [
        ['r', 3, [5]],
        ['append', 3, 1],
      ],
    },
    {
      value: [
        ['r', '3', [5]],
        ['append', '3', 1],
      ],
    },
  ],
  [
    'txn-list-append',
    txn,
    {
      type: 'txn_ok',
      txn: [
        ['r', 3, 5],
        ['append', 3, 1],
      ],
    },
    null,
  ],
  ['txn-list-append', txn, { type: 'txn_ok', txn: [['r', 3, null]] }, null],
])(
  'in %s, the operation %j with the response %j yields the reply %j',
  (workload, operation, body, expected) => {
    expect(replyOf(operation, rpcOf(operation, workload), body)).toEqual(
      expected && expect.objectContaining(expected),
    )
  },
)
