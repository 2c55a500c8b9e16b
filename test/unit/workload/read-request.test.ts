import { expect, test } from 'vitest'
import type { Json } from '../../../src/core/base/json.ts'
import { workloadIds, type Operation, type WorkloadId } from '../../../src/core/model/operation.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { formsOf, requestUsages } from '../../../src/core/workload/typed/forms.ts'
import { readRequest } from '../../../src/core/workload/typed/read-request.ts'
import { typedOperation } from './typed-operation.ts'

// oxfmt-ignore
const spellings: readonly [WorkloadId, Operation, string[]][] = [
  ['register', { f: 'write', key: 'x', value: 5 }, [
    'x=5', 'x = 5;', 'x := 5', 'write x=5', 'set x = 5', 'set x= 5', 'SET x 5', 'put x 5', 'write x ５', 'ｘ＝５',
    'Ｗｒｉｔｅ\u3000ｘ\u3000５', 'write x, 5', 'write x，5', 'write x 5;', 'write(x, 5)', 'set "x" 5',
  ]],
  ['kv', { f: 'write', key: 'w', value: 'a b' }, ['w = "a b"', "w='a b'", 'set w “a b”', 'write w "a b";']],
  ['kv', { f: 'write', key: 'a=b', value: 1 }, ['write a=b 1', '"a=b"=1']],
  ['kv', { f: 'read', key: 'Apple' }, ['get Apple', 'READ Apple;', 'get(Apple)']],
  ['kv', { f: 'read', key: 'members' }, ['read members']],
  ['kv', { f: 'cas', key: 'x', from: 3, to: 5 }, ['x:3→5', 'cas x 3->5', 'CAS x 3 -> 5', 'cas x, 3, 5']],
  ['set', { f: 'add', key: 's', element: 7 }, ['s+7', 'Add s ７']],
  ['set', { f: 'read-set', key: 's' }, ['get s', 'read-set s']],
  ['counter', { f: 'increment', key: 'c', by: 1 }, ['increment c', 'increment c 1', 'INCREMENT c BY 1', 'c += 1']],
  ['bank', { f: 'read-balances' }, ['read a1', 'read-balances', 'Get Balances', 'read']],
  ['bank', { f: 'transfer', from: 'a1', to: 'a2', amount: 10 }, ['transfer A1 A2 １０', 'transfer a1->a2 10']],
  ['siblings', { f: 'put', key: 'k', value: 1, context: null, over: [] }, ['k=1', 'write k 1']],
  ['decree', { f: 'propose', key: 'd', value: 'blue' }, ['d=blue']],
  ['rw-register', { f: 'txn', steps: [['w', 'x', 1], ['r', 'y', null]] }, ['x=1;get y;', 'W x 1 · R y', 'x=1, r y']],
  ['list-append', { f: 'txn', steps: [['append', 'x', 'a;b']] }, ['append x a;b', 'append x "a;b";']],
  ['custom', { f: 'call', name: 'tryLock', args: { name: 'a b=c', ms: 5 } }, [
    'tryLock name="a b=c" ms=5', 'TRYLOCK MS ＝ ５ name=“a b=c”', 'trylock "a b=c" 5',
  ]],
]

test.each(spellings)('in %s, every spelling gives %j', (kind, operation, texts) => {
  const shapes = { tryLock: { args: { name: ['a'], ms: [1] }, readOnly: false } }
  for (const text of texts) expect(typedOperation(text, kind, shapes), text).toEqual(operation)
})

test.each([
  'Hello',
  '007',
  'a=b',
  '=SUM(A1)',
  '&amp;',
  '<b>hi</b>',
  "it's",
  '你好，世界！',
  '1,200',
  '10²',
  'a->b',
])('the value %s stays as it was written', (value) =>
  expect(typedOperation(`write x ${value}`, 'kv')).toEqual({ f: 'write', key: 'x', value }),
)

test.each<[string, Json]>([
  ['"５"', '５'],
  ['""', ''],
  ['null', null],
  ['－0。5', -0.5],
  ['[1, [2]]', [1, [2]]],
  ['{"a": "！ }"}', { a: '！ }' }],
])('the value %s is %j', (text, value) =>
  expect(typedOperation(`x=${text}`, 'kv')).toEqual({ f: 'write', key: 'x', value }),
)

test.each<[WorkloadId, string, string]>([
  ['kv', ' ', 'Type a request'],
  ['kv', 'cas x 1 2', 'does not take “cas”. It takes: write, read.'],
  ['kv', 'x=', 'missing. Type write KEY VALUE'],
  ['kv', 'set x=hello world', 'quotes'],
  ['kv', 'x==1', 'too many words'],
  ['kv', 'x-=1', 'does not take “x-=1”'],
  ['kv', 'x=1;y=2', 'too many words'],
  ['kv', 'write x hello world', 'quotes'],
  ['kv', 'x=12345678901234567891', 'too large'],
  ['kv', 'x=1e999', 'too large'],
  ['kv', 'read ""', 'empty'],
  ['set', 'add s 1,200', '“1,200” must be a number'],
  ['bank', 'x=1', 'It takes: transfer, read.'],
  ['bank', 'transfer a1 a4 10', 'no account “a4”. The accounts are a1 to a3.'],
  ['bank', 'transfer a1 a2 0.1', 'whole number above 0'],
  ['list-append', 'r x; w x 1', 'does not take “w”'],
  ['rw-register', 'x=null', 'cannot write null'],
])('in %s, "%s" is refused with its reason', (kind, text, reason) => {
  const reading = readRequest(text, { kind, accounts: 3, rejectsCas: true })
  expect('problem' in reading && formatText(reading.problem, 'en')).toContain(reason)
})

test.each([...workloadIds, 'lock', 'broadcast'] as const)(
  '%s takes each request that its help shows',
  (kind) => {
    const texts = requestUsages({ kind })
      .slice(0, formsOf({ kind }).length)
      .map(({ syntax }) =>
        formatText(verbatim(syntax), 'en')
          .replace('FROM TO', 'a1 a2')
          .replace(/[A-Z]+/g, '7'),
      )
    expect(texts).not.toEqual([])
    for (const text of texts) expect(typedOperation(text, kind), text).not.toBeNull()
  },
)
