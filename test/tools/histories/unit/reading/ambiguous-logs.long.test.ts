import { describe, expect, test } from 'vitest'
import { withMapping } from '../../../../../src/tools/histories/core/history/mapping/mapping.ts'
import { checkHistory } from '../../../../../src/library/index.ts'
import { parseSuggestedOptions, checkLog, inspectLog } from './check-log.ts'

/** Builds a CSV table of sequential operations. */
const table = (header: string, ...rows: string[]): string =>
  [`${header},start_ms,end_ms`, ...rows.map((row, at) => `${row},${10 * at},${10 * at + 4}`)].join('\n')
const kv = (...rows: string[]): string => table('client,op,key,value,result', ...rows)
const withColumn = (name: string, ...rows: string[]): string =>
  table(`client,op,key,value,result,${name}`, ...rows)
const jsonLines = (...records: object[]): string => records.map((record) => JSON.stringify(record)).join('\n')
const events = (time: string, ...operations: [number, string, number, number][]): string =>
  jsonLines(
    ...operations.flatMap(([process, f, value, at]) => [
      { process, type: 'invoke', f, value: f === 'read' ? null : value, [time]: at },
      { process, type: 'ok', f, value, [time]: at + 1 },
    ]),
  )
const stale = ['0,put,x,1,', '0,put,x,2,', '1,get,x,,1']
const fresh = ['0,put,x,1,', '0,put,x,2,', '1,get,x,,2']
const appendCells = (rows: string[], ...cells: string[]): string[] =>
  rows.map((row, at) => `${row},${cells[at]}`)

describe('an ambiguous log is unknown, and each offered interpretation gives its predicted answer', () => {
  test.each([
    [
      'an error text with quotes',
      withColumn('error', ...appendCells(fresh, '', `"can't: a=""$b"", c"`, '')),
      '"error"',
    ],
    [
      'status words in a column with an unknown name',
      withColumn('zustand', ...appendCells(stale, 'gut', 'kaputt', 'gut')),
      '"zustand"',
    ],
    [
      'a flag that may mean success or failure',
      withColumn('timed', ...appendCells(stale, 'no', 'yes', 'no')),
      '"timed"',
    ],
    [
      'a code beside a status that is always ok',
      withColumn('status,code', ...appendCells(stale, 'ok,0', 'ok,14', 'ok,0')),
      '"code"',
    ],
    [
      'a status column with unknown values',
      withColumn('status', ...appendCells(stale, 'done', 'lost', 'done')),
      '"status"',
    ],
    [
      'a 404 for a key that was written',
      withColumn('status', '0,put,x,1,,200', '1,get,x,,1,200', '1,get,x,,,404'),
      '"404"',
    ],
    [
      'an error message in place of a result',
      kv('0,put,x,1,', '1,get,x,,1', '1,get,x,,ErrNoLeader'),
      'ErrNoLeader',
    ],
    ['an exit status as the result', kv('0,put,x,a,0', '0,put,x,b,110', '1,get,x,,a'), '"110"'],
    [
      'an error message as the value of a return event',
      events('time', [0, 'write', 1, 0], [0, 'write', 2, 5], [1, 'read', 2, 9])
        .replaceAll('"ok"', '"return"')
        .replace('2,"time":6', '"ErrWrongLeader","time":6'),
      'ErrWrongLeader',
    ],

    [
      'status codes written as floats',
      withColumn('code', ...appendCells(fresh, '200.0', '409.0', '200.0')),
      '"409"',
    ],
    ['a zero for a deleted key', kv('0,put,x,1,', '0,del,x,,', '1,get,x,,0'), '"0"'],
    [
      'small numbers that a put returns',
      kv('0,put,x,1,', '0,put,x,2,1', '1,put,x,3,1', '1,get,x,,3'),
      'result of put',
    ],
    [
      'a column of previous values',
      withColumn('old', '0,put,x,a,,', '0,put,x,b,,a', '1,put,x,c,,a', '1,get,x,,c,'),
      '"old"',
    ],
    ['a failed attempt to acquire a free lock', kv('0,tryLock,L,,false', '1,tryLock,L,,true'), '"false"'],
    [
      'lock names in a column that is not recognized as the key',
      table('client,op,resource', '0,lock,a', '1,lock,b', '0,unlock,a'),
      '"resource"',
    ],
    [
      'map values that contain the key',
      kv('0,put,,"{""x"":1}",', '0,put,,"{""y"":2}",', '1,get,,x,"{""x"":1}"'),
      'name the key',
    ],
    [
      'decimals that exceed double precision',
      kv('0,put,x,0.10000000000000000001,', '0,put,x,0.1,', '1,get,x,,0.10000000000000000001'),
      'one value',
    ],
    [
      'concatenated logs with relative timestamps',
      events('time', [0, 'write', 1, 10], [0, 'write', 2, 50], [1, 'read', 1, 20]),
      'timestamps',
    ],
    [
      'concatenated logs with timestamps in an unknown field',
      events('t', [0, 'write', 1, 10], [0, 'write', 2, 50], [1, 'read', 1, 20]).replaceAll(
        'process',
        'client',
      ),
      '"t"',
    ],
    [
      'one timestamp and a duration',
      'client,op,value,ts_ms,latency_ms\n0,put,1,100,1\n0,put,2,200,50\n1,get,1,210,1',
      'start or the end',
    ],
  ])('%s', async (_, log, expectedText) => {
    const { answer, text, readings } = await inspectLog(log)
    expect(answer).toBe('unknown')
    expect(/^unknown .*/m.exec(text)![0]).toContain(expectedText)
    expect(readings.map((item) => item.answer)).toEqual(expect.arrayContaining(['ok', 'illegal']))
    for (const interpretation of readings)
      expect((await checkLog(log, interpretation.mapping)).answer).toBe(interpretation.answer)
  })
})

describe.each([
  ['ok', fresh],
  ['illegal', stale],
])('an irrelevant column leaves the answer %s', (answer, rows) => {
  test.each([
    ['host', 'n1', 'n2', 'n1'],
    ['server_id', '1', '2', '1'],
    ['latency', '4', '3', '4'],
    ['comment', '', 'second attempt', ''],
    ['request_id', 'a1', 'b2', 'c3'],
    ['bytes', '120', '134', '98'],
    ['http_method', 'PUT', 'PUT', 'GET'],
    ['run', 'nightly', 'nightly', 'nightly'],
    ['error', '', '', ''],
    ['status_code', '201', '201', '200'],
  ])('%s', async (name, ...cells) => {
    expect((await checkLog(withColumn(name, ...appendCells(rows, ...cells)))).answer).toBe(answer)
  })

  test('a column of any name is ignored when successful reads return values written under its other values', async () => {
    const earlier = [11, 12, 13, 14, 15, 16].flatMap((value) => [
      `0,put,x,${value},,z${value % 2}`,
      `1,get,x,,${value},z${1 - (value % 2)}`,
    ])
    expect(
      (await checkLog(withColumn('zone', ...earlier, ...appendCells(rows, 'z0', 'z1', 'z0')))).answer,
    ).toBe(answer)
  })
})

test.each([
  ['increments that return the new count', 'ok', kv('0,incr,x,,1', '1,incr,x,,2', '0,get,x,,2')],
  [
    'results under an unknown name',
    'ok',
    events('time', [0, 'write', 1, 0], [1, 'read', 1, 9]).replace('"value":1,"time":10', '"saw":1,"time":10'),
  ],
  ['increments that are never read', 'ok', kv('0,incr,x,,1', '1,incr,x,,2')],
  ['increments that return the old count', 'ok', kv('0,incr,x,,0', '1,incr,x,,1', '0,get,x,,2')],
  [
    'two increments that return the same count',
    'illegal',
    kv('0,incr,x,5,5', '1,incr,x,2,7', '0,incr,x,2,7'),
  ],
  ['puts that return the previous value', 'ok', kv('0,put,x,a,', '1,put,x,b,a', '0,put,x,c,b')],
  ['a put that returns an overwritten value', 'illegal', kv('0,put,x,a,', '1,put,x,b,a', '0,put,x,c,a')],
  [
    'an error inside the result',
    'ok',
    jsonLines(
      ...[
        { op: 'put', value: 1 },
        { op: 'put', value: 2, result: { error: 'NotLeader' } },
        { op: 'get', result: 1 },
      ].map((item, at) => ({ client: at, ...item, start: 2 * at, end: 2 * at + 1 })),
    ),
  ],
  [
    'a stale read and timestamps in Go format',
    'illegal',
    kv(...stale).replace(
      /,(\d+)(?=,\d+$|$)/gm,
      (_, ms: string) => `,2026-01-02 10:00:00.${ms.padStart(3, '0')} +0100 CET m=+0.1`,
    ),
  ],
  ['puts that return revisions', 'ok', kv('0,put,x,a,7', '1,put,x,b,8', '0,get,x,,b')],
  ['an empty read after a delete', 'ok', kv('0,put,x,a,OK', '1,delete,x,,1', '0,get,x,,')],
  [
    'a cas with its expected value in a column',
    'illegal',
    withColumn('expected', '0,put,x,1,,', '1,cas,x,2,true,1', '0,cas,x,3,true,1'),
  ],
  ['a client that continues after a timeout', 'ok', withColumn('error', '0,put,x,1,,timeout', '0,get,x,,1,')],
  [
    'a lost update between begin and commit',
    'illegal',
    kv(
      '0,begin,,,',
      '1,begin,,,',
      '0,get,x,,',
      '1,get,x,,',
      '0,put,x,1,',
      '1,put,x,2,',
      '0,commit,,,',
      '1,commit,,,',
    ),
  ],
  [
    'two conflicting transactions, of which one rolls back',
    'ok',
    kv(
      '0,begin,,,',
      '1,begin,,,',
      '0,get,x,,',
      '1,get,x,,',
      '0,put,x,1,',
      '1,put,x,2,',
      '0,commit,,,',
      '1,rollback,,,',
    ),
  ],
  ['keys that held different values at the start', 'unknown', kv('0,get,x,,1', '0,get,y,,2')],
  [
    'a stale read among keys with different initial values',
    'illegal',
    kv('0,get,x,,1', '0,get,y,,2', '0,put,y,3,', '1,get,y,,2'),
  ],
  [
    'concatenated files that use Unix times',
    'ok',
    events(
      'time_ms',
      [0, 'write', 1, 1766650000010],
      [0, 'write', 2, 1766650000050],
      [1, 'read', 1, 1766650000020],
    ),
  ],
  [
    'keys inside the value',
    'ok',
    jsonLines(
      ...[
        ['put', 'x', 1],
        ['put', 'y', 2],
        ['get', 'x', 1],
      ].map(([op, key, value], at) => ({
        client: 0,
        op,
        value: { key, value },
        start: 2 * at,
        end: 2 * at + 1,
      })),
    ),
  ],
])('a log with %s is %s', async (_, answer, log) => {
  expect((await checkLog(log)).answer).toBe(answer)
})

test('a value that differs only in type from the one written is pointed out', async () => {
  expect((await checkLog(kv('0,put,x,40,', '1,get,x,,"""40"""'), { numbers: 'value' })).text).toContain(
    'differ only in type',
  )
})

test('operations nested in a JSON document keep their line numbers', async () => {
  const record = (op: string, value: number, at: number): string =>
    JSON.stringify({ client: 0, op, value, start: at, end: at + 1 })
  const { text } = await checkLog(`{"ops": [\n${record('put', 1, 0)},\n${record('get', 2, 5)}\n], "n": 2}`, {
    map: { value: 'value' },
  })
  expect(text).toMatch(/^T1 +3 /m)
})

describe('a log that needs options gets its verdict from the data or from the first suggestion', () => {
  test.each([
    ['unknown columns', 'who,did,key,value,t0,t1\na,put,x,1,0,1\na,put,x,2,2,3\nb,get,x,1,4,5', {}],
    [
      'unknown fields',
      jsonLines(
        ...['put 1', 'put 2', 'get 1'].map((item, at) => ({
          who: 0,
          verb: item.slice(0, 3),
          value: Number(item[4]),
          t0: 2 * at,
          t1: 2 * at + 1,
        })),
      ),
      {},
    ],
    ['unknown operations', kv('0,store,x,1,', '0,store,x,2,', '1,fetch,x,,1'), {}],
    ['a cas in two columns', withColumn('old,new', '0,put,x,1,,,', '1,cas,x,,OK,1,2', '0,cas,x,,OK,1,3'), {}],
    ['numbered operations', kv('0,1,x,1,', '0,1,x,2,', '1,0,x,,1'), {}],
    [
      'unknown event types',
      events('time', [0, 'write', 1, 0], [0, 'write', 2, 5], [1, 'read', 1, 9])
        .replaceAll('invoke', 'send')
        .replaceAll('"ok"', '"recv"'),
      {},
    ],
    ['two columns for the process', withColumn('thread', ...appendCells(stale, '0', '0', '1')), {}],
    [
      'a value column with an unknown name',
      table('client,op,payload,result', '0,put,1,', '0,put,2,', '1,get,,1'),
      {},
    ],
    [
      'a duration without a unit',
      kv(...stale)
        .replace('end_ms', 'duration')
        .replace(/,\d+$/gm, ',4'),
      {},
    ],
    [
      'an unmapped value',
      withColumn('code', ...appendCells([...stale, '2,put,y,1,'], 'a', 'a', 'a', 'b')),
      { values: { code: { a: 'ok' } } },
    ],
    ['a clock skew for times without a unit', kv(...stale).replaceAll('_ms', ''), { clockSkewMs: 1 }],
    [
      'indexes that restart from zero',
      jsonLines(
        ...events('time', [0, 'write', 1, 0], [0, 'write', 2, 5], [1, 'read', 1, 9])
          .split('\n')
          .map((line, at) => ({ ...(JSON.parse(line) as object), index: at % 4 })),
      ),
      {},
    ],
  ])('%s', async (_, log, options) => {
    const { answer, text } = await checkLog(log, options)
    const [suggestion] = answer === 'refused' ? parseSuggestedOptions(text) : []
    expect((await checkLog(log, withMapping(options, suggestion ?? {}))).answer).toBe('illegal')
  })
})

test('checkHistory offers mappings for an ambiguous log and accepts each of them', async () => {
  const log = withColumn('code', ...appendCells(fresh, '200', '409', '200'))
  const { answer, readings = [] } = await checkHistory(log)
  expect([answer, ...readings.map((item) => item.answer)]).toEqual(['unknown', 'ok', 'illegal'])
  for (const item of readings) {
    // The answer to the question leaves the other columns to be accepted.
    const { provisional, mapping } = await checkHistory(log, { mapping: item.mapping })
    expect([provisional, (await checkHistory(log, { mapping })).answer]).toEqual([true, item.answer])
  }
})

describe('several files', () => {
  const writer = 'op,value,start_ms,end_ms\nput,1,0,4\nput,2,10,14'
  const reader = 'op,value,start_ms,end_ms\nget,1,20,24'

  test('are merged by time, each as a process, and the counterexample names them', async () => {
    const { answer, text } = await checkLog([reader, '', writer])
    expect(answer).toBe('illegal')
    expect(text).toMatch(/ c:3 +c +write[^]* a:2 +a +read/)
  })

  test('a clock skew excuses a read only if it exceeds the gap', async () => {
    expect((await checkLog([writer, reader], { clockSkewMs: 5 })).answer).toBe('illegal')
    expect((await checkLog([writer, reader], { clockSkewMs: 7 })).answer).toBe('ok')
  })

  test('a clock skew does not excuse a client that misses its own write', async () => {
    expect((await checkLog([`${writer}\nget,1,20,24`, reader], { clockSkewMs: 1000 })).answer).toBe('illegal')
  })

  test.each([
    [[writer, writer], {}, 'b: line 2, column 1: found the same operations as in a'],
    [
      [writer, jsonLines({ op: 'get', start_ms: 1, end_ms: 2 })],
      {},
      'b: line 1, column 1: found the format jsonl, expected csv',
    ],
    [[writer, reader.replaceAll('_ms', '_us')], {}, 'b: line 2, column 1: found two time units'],
    [
      [events('time', [0, 'write', 1, 1766650000]), events('time', [1, 'read', 1, 1766650000000])],
      {},
      'b: line 1, column 1: found times on another scale',
    ],
    [[writer, reader], { values: { state: { a: 'ok' } } }, 'a: line 1, column 1: found no column "state"'],
  ])('bad input %# is rejected with its position', async (files, mapping, message) => {
    expect(await checkLog(files, mapping)).toEqual({
      answer: 'refused',
      text: expect.stringContaining(message),
    })
  })
})
