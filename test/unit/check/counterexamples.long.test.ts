import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { checkLog } from '../../tools/histories/unit/reading/check-log.ts'

const input = (name: string): string =>
  readFileSync(new URL(`../../inputs/counterexamples/${name}`, import.meta.url), 'utf8')
const outputOf = async (log: string): Promise<string> => (await checkLog(log)).text
const rowsOf = (text: string): string[] => text.match(/^T\d+/gm) ?? []
const table = (...rows: string[]): string =>
  ['process,node,f,value,output,call_s,return_s,final', ...rows].join('\n')

describe('a stale read of a value that a compare-and-set wrote', () => {
  test('is blamed on its reader, and is shown with the writes of both values', async () => {
    const text = await outputOf(input('stale-after-cas.csv'))
    expect(text).toContain('Stale read: the write of 14 to b was acknowledged at 0.005 s, but p3 got 5')
    expect(rowsOf(text)).toEqual(['T0', 'T1', 'T2', 'T4'])
  })

  test('is explained in the same way in a history of etcd', async () => {
    const text = await outputOf(input('etcd-stale-after-cas.jsonl'))
    expect(text).toMatch(/Stale read: the write of 14 .* but p2 got 5[^]*p5 changed 2 to 5/)
  })
})

test('a read of a write that MongoDB rolled back is shown with that write', async () => {
  expect(await outputOf(input('mongodb-read-local.jsonl'))).toMatch(
    /p0 had read the newer 12[^]*p1 invoked a write of 12/,
  )
})

test('of two overlapping writes, neither is called the newer', async () => {
  const reads = ['2,,read,,1,2,3,', '2,,read,,2,4,5,', '2,,read,,1,6,7,']
  const text = await outputOf(table('0,,write,1,,0,9,', '1,,write,2,,0,9,', ...reads))
  expect(text).toContain('p2 observed 1 in the object at 6.000 s or later, although p2 had read 2 by 5.000 s')
  expect(rowsOf(text)).toEqual(['T0', 'T1', 'T2', 'T3', 'T4'])
})

describe('a write is called lost', () => {
  test.each(['stale-last-read.csv', 'etcd-stale-last-read.jsonl'])(
    'not for the last read of %s',
    async (name) => {
      expect(await outputOf(input(name))).toContain(
        'linearizable: Stale read or lost write: the write of 4 to a',
      )
    },
  )

  test('if a register’s final read lacks it', async () => {
    const text = await outputOf(table('0,,write,1,,0,1,', '0,,write,2,,2,3,', '1,,read,,1,4,5,true'))
    expect(text).toContain('linearizable: Lost write: the write of 2')
  })

  test.each([
    ['Lost write', 'a final read', ['1,n2,read,,[],2,3,true']],
    ['Stale read or lost write', 'a read that is not marked as final', ['1,n2,read,,[],2,3,']],
    ['Stale read or lost write', 'a read during the additions', ['1,n2,read,,[],2,3,', '0,n1,add,2,,4,5,']],
    ['Stale read or lost write', 'a read during a fault', ['nemesis,,pause,n2,,1,9,', '1,n2,read,,[],2,3,']],
    ['Stale read or lost write', 'one of two nodes', ['2,n1,read,,[1],2,3,true', '1,n2,read,,[],4,5,true']],
  ])('“%s” if it is missing from a set at %s', async (name, _, rows) => {
    expect(await outputOf(table('0,n1,add,1,,0,1,', ...rows))).toContain(`set: ${name}: the addition of 1`)
  })

  test('possibly, if it was overwritten before anybody read it', async () => {
    const rows = [
      '0,,write,1,,0,1,',
      '0,,write,2,,2,3,',
      '1,,read,,1,4,5,',
      '0,,write,3,,6,7,',
      '1,,read,,3,8,9,true',
    ]
    expect(await outputOf(table(...rows))).toContain('linearizable: Stale read or lost write: the write of 2')
  })

  test('not if a counter’s last read is not marked as final', async () => {
    const log = table('0,,add,1,,0,1,', '1,,read,,0,2,3,')
    expect((await checkLog(log, { model: 'counter' })).text).toContain('counter: Stale read or lost write')
  })
})

describe('anomalies are grouped', () => {
  test('by node, in a history of Valkey', async () => {
    // The final read has 5 of the 38 elements.
    expect(await outputOf(input('valkey-lost.jsonl'))).toContain(
      'Found 33 missing writes, all acknowledged by n1',
    )
  })

  const record = (second: number, text: string): string => `{${text} :time ${second * 1e9}}`
  const add = (second: number, node: string): string[] =>
    ['invoke', 'ok'].map((type, i) =>
      record(second + i / 2, `:process 0 :type :${type} :f :add :value ${second} :node "${node}"`),
    )
  const fault = (second: number, f: string, value: string): string =>
    record(second, `:process :nemesis :type :info :f :${f} :value ${value}`)
  const jepsen = (start: string): string =>
    [
      ...add(1, 'n1'),
      fault(2, 'start-partition', ':one'),
      fault(3, 'start-partition', start),
      ...add(4, 'n1'),
      fault(5, 'stop-clock', 'nil'),
      ...add(6, 'n1'),
      ...add(7, 'n2'),
      fault(8, 'stop-partition', 'nil'),
      fault(9, 'stop-partition', ':network-healed'),
      record(10, ':process 1 :type :invoke :f :read :value nil'),
      record(11, ':process 1 :type :ok :f :read :value []'),
    ].join('\n')

  test('by the partition that cut their node off', async () => {
    const text = await outputOf(jepsen('[:isolated {"n1" #{"n2" "n3"} "n2" #{"n1"} "n3" #{"n1"}}]'))
    expect(text).toContain(
      'Of the 4 missing writes found, 3 were acknowledged by n1 from 1.500 s to 6.500 s; 2 of them while n1 was partitioned from n2, n3 (3.000 s to 8.000 s); 1 of them before',
    )
    expect(text).toContain(
      '1 was acknowledged by n2 at 7.500 s, while n2 was partitioned from n1 (3.000 s to 8.000 s).',
    )
    expect(text).toContain('after the nemesis’s last record, “stop-partition network-healed” at 9.000 s.')
  })

  test.each(['[["n1"] ["n2" "n3"]]', '"Cut off {:n1 #{:n2 :n3}, :n2 #{:n1}, :n3 #{:n1}}"'])(
    'by the partition %s',
    async (value) => {
      expect(await outputOf(jepsen(value))).toContain(
        '2 of them while n1 was partitioned from n2, n3 (3.000 s to 8.000 s)',
      )
    },
  )

  test('by every partition that cut their node off', async () => {
    const sides = '[["n1"] ["n2" "n3"]]'
    const again = [
      fault(9.1, 'start-partition', sides),
      ...add(9.25, 'n1'),
      fault(9.9, 'stop-partition', 'nil'),
    ]
    const log = jepsen(sides)
      .split('\n')
      .toSpliced(-2, 0, ...again)
    expect(await outputOf(log.join('\n'))).toContain(
      '4 were acknowledged by n1 from 1.500 s to 9.750 s; 3 of them while n1 was partitioned from n2, n3 (in 2 partitions); 1 of them before',
    )
  })

  test('by the nearest records if the links were cut one way only', async () => {
    expect(await outputOf(jepsen('[:isolated {"n1" #{"n2"}}]'))).toContain(
      'by n2 at 7.500 s, between the nemesis’s “stop-clock” at 5.000 s and its “stop-partition” at 8.000 s.',
    )
  })
})

describe('in a history of PostgreSQL', () => {
  test('at read committed, a lost update and a non-repeatable read have their SQL names and their steps', async () => {
    const text = await outputOf(input('postgres-read-committed.jsonl'))
    expect(text).toContain('transactions: Lost update: T37 (p2) and T39 (p4) both read k5 as null')
    expect(text).toContain('Non-repeatable read: T10 (p1) read k1 as 6 and later as 8')
    expect(text).toContain('READ COMMITTED is the strongest that is not ruled out')
    expect(text).not.toMatch(/write skew|Internal inconsistency/)
    expect(rowsOf(text)).toEqual(['T5', 'T6', 'T10', 'T37', 'T39'])
  })

  test('at repeatable read, write skew is shown whole, and the level is told from Adya’s', async () => {
    const text = await outputOf(input('postgres-repeatable-read.jsonl'))
    expect(text).toMatch(/^T29 .* append k3 44, r k3 \[20 25 35 44\], r k4 \[33 38\] /m)
    expect(text).toContain('PostgreSQL’s REPEATABLE READ is snapshot isolation, which is not ruled out.')
  })
})

test('a transaction that misses its own write violates every level', async () => {
  const text = await outputOf(input('own-write.jsonl'))
  expect(text).toContain('Own write missed: T0 (p0) wrote 1 to x, but then read it as null.')
  expect(text).toContain('Ruled out: read-uncommitted, and therefore every level.')
})
