import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { mappingJson } from '../../../../../src/tools/histories/core/history/mapping/mapping.ts'
import { checkHistory } from '../../../../../src/library/index.ts'
import { annotatedLog } from './annotated-log.ts'
import { applySuggestions, checkLog, inspectLog } from './check-log.ts'

const file = (name: string): string =>
  readFileSync(new URL(`../../../../inputs/client-logs/${name}`, import.meta.url), 'utf8')
/** Builds a CSV table of sequential operations. */
const table = (header: string, ...rows: string[]): string =>
  [`${header},start_ms,end_ms`, ...rows.map((row, at) => `${row},${10 * at},${10 * at + 4}`)].join('\n')
const kv = (...rows: string[]): string => table('client,op,key,value,result', ...rows)
const jsonLines = (...records: object[]): string => records.map((record) => JSON.stringify(record)).join('\n')
const times = <T>(count: number, create: (index: number) => T[]): T[] =>
  Array.from({ length: count }, (_, index) => create(index)).flat()

test.each([
  ['result-word.csv', 'ok', '2 reads checked'],
  ['result-word-stale.csv', 'illegal', 'result=outcome'],
  ['result-elsewhere.jsonl', 'ok', 'state=output'],
  ['text-and-number.jsonl', 'ok', '--numbers unquoted'],
  ['java-names.csv', 'illegal', 'threadName=process'],
  ['failed-timeout.csv', 'ok', 'request timed out=info'],
  ['empty-status.csv', 'ok', '""=info'],
  ['go-error.csv', 'ok', 'context deadline exceeded=info'],
  ['term-column.csv', 'ok', '3 reads checked'],
  ['fault-row.csv', 'illegal', 'chaos=nemesis'],
  ['logfmt.log', 'illegal', 'text, 3 operations'],
  ['tagged-enum.jsonl', 'illegal', '1 key'],
  ['stale.csv', 'illegal', '3 operations'],
])('%s is %s without options', async (name, answer, part) => {
  expect(await checkLog(file(name))).toEqual({ answer, text: expect.stringContaining(part) })
})

test.each([
  ['empty-queue.csv', '-1=null', 'ok'],
  ['not-found.jsonl', 'key not found=absent', 'illegal'],
  ['duration-unit.csv', 'duration=duration_us', 'illegal'],
])('%s is unknown, and with %s it is %s', async (name, part, answer) => {
  const reading = (await inspectLog(file(name))).readings.find(({ options }) => options.includes(part))
  expect(reading!.answer).toBe(answer)
  expect((await checkLog(file(name), reading!.mapping)).answer).toBe(answer)
})

describe('advice keeps the evidence', () => {
  test('operations with unknown names are not all called writes', async () => {
    expect((await checkLog(file('chinese-names.csv'))).text).toContain('写=write, 读=read')
    expect(await applySuggestions(file('chinese-names.csv'))).toMatchObject({
      answer: 'illegal',
      suggestionsApplied: 1,
    })
  })

  test('times with unknown names are used although the log has a status', async () => {
    const log = file('java-names.csv').replace('startNanos,endNanos', 't0,t1')
    expect((await checkLog(log, { map: { threadName: 'process' } })).answer).toBe('illegal')
  })

  test('an operation whose results were written is never skipped', async () => {
    const { text } = await checkLog(kv('1,put,x,a,', '1,put,x,b,', '2,get,x,,b', '2,peek,x,,a'))
    expect(text).toContain('peek=read')
    expect(text).not.toContain('skip')
  })
})

test('the columns of a Raft client raise no question', async () => {
  const { answer, text } = await checkLog(annotatedLog(1500))
  expect(answer).toBe('ok')
  expect(text).not.toContain('other plausible readings')
})

describe('an ok', () => {
  test('counts the reads that succeeded, and the results of other operations', async () => {
    const log = table(
      'client,op,value,result,status',
      '1,put,1,,ok',
      '2,get,,1,ok',
      '2,get,,,timeout',
      '3,cas,"[1,2]",true,ok',
    )
    expect((await checkLog(log)).text).toContain('1 read and 1 result of other operations checked.')
  })

  test.each([
    [kv('1,put,x,a,', '1,put,x,b,'), /has no read.* put, in line 2\./],
    [kv('1,put,x,a,', '1,get,x,,timeout'), /no read succeeded.* line 3\./],
  ])('needs a successful read (%#)', async (log, sentence) => {
    expect(await checkLog(log)).toEqual({ answer: 'unknown', text: expect.stringMatching(sentence) })
  })
})

describe('reads of values that nobody wrote', () => {
  const written = times(30, (index) => [`1,put,x,v${index},`, `2,get,x,,v${index}`])

  test.each([
    ['all different', (index: number) => `#${index}`],
    ['all the same', () => 'v99'],
    ['all empty', () => ''],
  ])('are unknown if they are %s, and illegal once the column is confirmed', async (_, garbage) => {
    const log = kv(...times(5, (index) => [`1,put,x,v${index},`, `2,get,x,,${garbage(index)}`]))
    const { answer, text, readings } = await inspectLog(log)
    expect(answer).toBe('unknown')
    expect(text).toMatch(/5 of 5 reads.*written in line 2 is "v0" and the value read in line 3 is/)
    expect(readings).toMatchObject([{ answer: 'illegal', mapping: { map: { result: 'output' } } }])
    expect((await checkLog(log, { map: { result: 'output' } })).answer).toBe('illegal')
  })

  test('are a violation among reads that are explained', async () => {
    expect((await checkLog(kv(...written, '2,get,x,,v99'))).answer).toBe('illegal')
  })

  test('are null if unwritten keys return the same, also as the initial value', async () => {
    const log = kv('2,get,x,,(nil)', '2,get,y,,(nil)', ...written)
    expect((await checkLog(log)).answer).toBe('ok')
    expect((await checkLog(log, { initial: '(nil)' })).answer).toBe('ok')
  })

  test("are left as they are for the user's own model", async () => {
    expect((await checkLog(kv('2,get,x,,0', ...written), { hasOwnModel: true })).text).not.toContain(
      'assumed',
    )
  })
})

describe('a failed write that is read', () => {
  const rows = (failure: string): string[] => ['1,write,1,ok,', `1,write,2,${failure}`, '2,read,2,ok,']

  test.each([
    ['process,f,value,outcome,error', 'fail,', 'illegal'],
    ['process,f,value,outcome,error', 'fail,timed out', 'illegal'],
    ['client,op,value,status,error', 'aborted,', 'illegal'],
    ['client,op,value,status,error', 'fail,', 'unknown'],
    ['client,op,value,status,error', 'failed,not the leader', 'unknown'],
    ['client,op,value,status,error', 'failed,connection reset by peer', 'ok'],
  ])('under %s with %s is %s', async (header, failure, answer) => {
    expect((await checkLog(table(header, ...rows(failure)))).answer).toBe(answer)
  })
})

test.each([
  ['ms', 1],
  ['us', 1000],
  ['ns', 1e6],
])('durations in %s are recognised by the gaps between calls', async (unit, perMs) => {
  const rows = times(12, (index) => [`put,${index + 1}`, `get,${index + 1}`])
  const log = [
    'client,op,value,start,duration',
    ...rows.map((row, at) => `1,${row},${1766770000000 + 10 * at},${8 * perMs}`),
  ]
  expect((await checkLog(log.join('\n'))).text).toMatch(
    new RegExp(`assumed --map duration=duration_${unit}$`, 'm'),
  )
})

describe('a column that reads never cross', () => {
  const rows = times(10, (index) => [
    `${index % 3},put,a,x,a${index},`,
    `1,put,b,x,b${index},`,
    `2,get,a,x,,a${index}`,
    `2,get,b,x,,b${index}`,
  ])

  test('is a part of the key if it stands between the operation and the key', async () => {
    expect(await checkLog(table('client,op,bucket,key,value,result', ...rows))).toEqual({
      answer: 'ok',
      text: expect.stringContaining('assumed --map bucket=key,key=key'),
    })
  })

  test('is not assumed to be one elsewhere, since replicas that share nothing look the same', async () => {
    const moved = rows.map((row) => row.replace(/^(\d,\w+),(\w)(.*)/, '$1$3,$2'))
    expect((await checkLog(table('client,op,key,value,result,replica', ...moved))).answer).toBe('unknown')
  })

  test('is not assumed to be one if each client has its own value, as in a split brain', async () => {
    const sides = rows.map((row) => (row.includes(',a,') ? '1' : '2') + row.slice(1))
    expect((await checkLog(table('client,op,side,key,value,result', ...sides))).answer).toBe('unknown')
  })
})

test('an error is an unknown outcome if its writes are read again and again', async () => {
  const log = (count: number): string =>
    table(
      'client,op,value,error',
      ...times(count, (index) => [`1,put,v${index},server hung up`, `2,get,v${index},`]),
    )
  expect((await checkLog(log(1))).answer).toBe('unknown')
  expect((await checkLog(log(3))).answer).toBe('ok')
})

test('the only status besides ok is no success, however many operations have it', async () => {
  const rows = times(3, (i) => [`1,put,k${i},a,ok`, `1,put,k${i},b,conflict`, `2,get,k${i},a,ok`])
  expect((await checkLog(table('client,op,key,value,status', ...rows))).answer).not.toBe('illegal')
})

test('a cas without a result swapped if its outcome is a success', async () => {
  const log = (status: number): string =>
    table(
      'client,op,expected,value,status',
      '1,put,,1,200',
      '1,cas,1,2,200',
      `2,cas,1,3,${status}`,
      '1,get,,2,200',
    )
  expect((await checkLog(log(412))).answer).toBe('ok')
  expect((await checkLog(log(200))).answer).toBe('illegal')
})

test('a queue is suggested although its empty results are placeholders', async () => {
  const rows = times(12, (i) => [`1,LPUSH,q,m${i},`, `2,RPOP,q,,m${i}`, '2,RPOP,q,,(nil)'])
  expect((await applySuggestions(kv(...rows))).answer).toBe('ok')
})

test('records with one time each are refused for the missing end', async () => {
  expect((await checkLog('ts=1 client=1 op=put value=a\nts=2 client=1 op=get value=a')).text).toContain(
    'expected both ends of every operation',
  )
})

describe('a line that the pattern misses', () => {
  const patterns = [
    String.raw`^(?<call>\d+)-(?<return>\d+) (?<process>\w+) (?<f>\w+) (?<key>\w+) (?<value>\w+)$`,
  ]
  const log = (line: string, read: string): string => `0-1 c1 put x a1\n${line}\n4-5 c2 get x ${read}`

  test.each([
    ['2-? c1 put x b2 timed out', 'b2'],
    ['2-3 c1 put x b2 (retried)', 'a1'],
    ['gave up on b2', 'b2'],
  ])('leaves the verdict unknown if it may be an operation: %s', async (line, read) => {
    expect(await checkLog(log(line, read), { patterns })).toEqual({
      answer: 'unknown',
      text: expect.stringContaining(`line 2 was skipped, but may be an operation: ${line}`),
    })
  })

  test('is read if only blanks around it were in the way', async () => {
    expect((await checkLog(log(' 2-3 c1 put x b2 ', 'a1'), { patterns })).answer).toBe('illegal')
  })

  test('leaves the verdict as it is otherwise', async () => {
    expect((await checkLog(log('c1 reconnected', 'a1'), { patterns })).answer).toBe('ok')
    expect((await checkLog(log('c1 reconnected', 'b2'), { patterns })).answer).toBe('illegal')
  })
})

describe.each([
  ['ok', 'b'],
  ['illegal', 'a'],
])('a log that is %s', (answer, read) => {
  const operations = [
    ['put', 'a'],
    ['put', 'b'],
    ['get', read],
  ].map(([op, value], at) => ({
    client: at,
    op: op!,
    key: 'x',
    value: value!,
    start: 2 * at,
    end: 2 * at + 1,
  }))
  const lines = (format: (operation: (typeof operations)[number]) => string): string =>
    operations.map(format).join('\n')
  const pairs = (record: object, separator = ' '): string =>
    Object.entries(record)
      .map(([name, value]) => `${name}=${value}`)
      .join(separator)

  test.each(
    Object.entries({
      'pairs after a prefix': `starting\n${lines((op) => `2026/01/02 10:00:00 INFO ${pairs(op)} msg="all done"`)}`,
      'pairs in braces': lines((op) => `Op{${pairs(op, ', ')}}`),
      'JSON after a prefix': lines((op) => `[main] INFO Client - ${JSON.stringify(op)}`),
      "events whose only time is the logger's": operations
        .toReversed()
        .map(
          ({ start, end, ...op }) =>
            `2026-01-02 10:00:0${start},000 ${pairs(op)} event=call\n2026-01-02 10:00:0${end},000 ${pairs(op)} event=return`,
        )
        .join('\n'),
      'a start-up record': jsonLines({ level: 'info', msg: 'connected', pid: 7 }, ...operations, {
        event: 'done',
      }),
      'positional variants': jsonLines(
        ...operations.map(({ op, key, value, ...rest }) => ({
          ...rest,
          op: op === 'put' ? { Put: [key, value] } : { Get: key },
          result: { Ok: op === 'put' ? 'Written' : { Value: value } },
        })),
      ),
      'variants under another name': jsonLines(
        ...operations.map(({ op, key, value, ...rest }) => ({
          ...rest,
          request: { [op]: op === 'put' ? { key, value } : { key } },
          result: op === 'put' ? null : value,
        })),
      ),
    }),
  )('is read as %s', async (_, log) => {
    expect((await checkLog(log)).answer).toBe(answer)
  })

  test('is read by patterns, which a mapping file keeps', async () => {
    const log = `hello\n${lines(({ client, op, value, start, end }) => `10:00:0${start}..10:00:0${end} c${client} ${op === 'put' ? `put(${value})` : `get() -> ${value}`}`)}`
    const head = String.raw`^(?<call>\S+)\.\.(?<return>\S+) (?<process>\w+) `
    const patterns = [
      String.raw`${head}(?<f>put)\((?<value>\w+)\)`,
      String.raw`${head}(?<f>get)\(\) -> (?<output>\w+)`,
    ]
    expect((await checkLog(log)).text).toContain('--pattern')
    expect(await checkLog(log, { patterns })).toEqual({
      answer,
      text: expect.stringContaining('skipped (1, first in line 1)'),
    })
    expect((await checkHistory(log, { mapping: JSON.parse(mappingJson({ patterns })) })).answer).toBe(answer)
  })

  test('keeps its verdict when the suggested records are skipped', async () => {
    const log = jsonLines({ op: 'phase', name: 'warm-up' }, ...operations)
    expect(await applySuggestions(log)).toMatchObject({
      answer,
      suggestionsApplied: 1,
      text: expect.stringContaining('as the mapping says (1, first in line 1)'),
    })
  })
})

test('a cas may name its key first, and a step may keep the colon of its keyword', async () => {
  const events = (...operations: [string, unknown, unknown][]): string =>
    jsonLines(
      ...operations.flatMap(([f, value, result]) => [
        { process: 0, type: 'invoke', f, value },
        { process: 0, type: 'ok', f, value: result },
      ]),
    )
  const cas = events(['write', [7, 1], [7, 1]], ['cas', [7, 1, 2], [7, 1, 2]], ['read', [7, null], [7, 1]])
  const steps = events(['txn', [[':w', 7, 1]], [[':w', 7, 1]]], ['txn', [[':r', 7, null]], [[':r', 7, null]]])
  for (const log of [cas, steps]) expect((await checkLog(log)).answer).toBe('illegal')
})

test.each([
  [String.raw`(?<f>\d+)`, /^a: line 1, column 1: found "aaaa.*expected a line that matches the pattern/],
  ['^(?<f>(a+)+)$', /^a: line 1, column 1: found "aaaa.*expected a line that matches the pattern/],
  ['(?<f>a', /^--pattern: .*missing closing \)/],
  [String.raw`(?<f>a)\1`, /^--pattern: .*no backreferences/],
  ['a+', /^--pattern: found no named group/],
])('the pattern %s is refused', async (pattern, message) => {
  const log = `${'a'.repeat(200)}!\n`.repeat(3)
  expect(await checkLog(log, { patterns: [pattern] })).toEqual({
    answer: 'refused',
    text: expect.stringMatching(message),
  })
})

describe('a logger’s own fields are not taken for data', () => {
  const operations = times(12, (at) => [
    { op: 'put', key: 'x', value: `v${at}` },
    { op: 'get', key: 'x', value: `v${at}` },
  ])

  test('a constant level or a status is no duration', async () => {
    const log = operations.map((op, at) => ({
      ...{ level: 30, time: 1741082400000 + 10 * at, code: 200 + 4 * (at % 2), client: 'c1' },
      ...{ ...op, responseTime: 2 + (at % 5) },
    }))
    const { answer, text } = await checkLog(jsonLines(...log))
    expect(answer).toBe('ok')
    expect(text).toContain('responseTime=duration')
    expect(text).not.toMatch(/(?:level|code)=duration/)
  })

  test('the level of a failure is no part of the key', async () => {
    const rows = [
      'info,a,put,x,1,',
      'warn,b,put,x,2,timeout',
      'info,a,get,x,2,',
      'info,a,put,x,3,',
      'info,b,get,x,3,',
    ]
    expect((await checkLog(table('severity,client,op,key,value,err', ...rows))).answer).toBe('ok')
  })

  test('a start-up line stays a remark when its time is mapped', async () => {
    const lines = operations.map(
      ({ op, value }, at) => `time=${1741082400010 + 10 * at} worker=1 op=${op} value=${value} elapsed=2ms`,
    )
    const log = ['time=1741082400000 level=INFO msg=starting', ...lines].join('\n')
    expect((await checkLog(log, { map: { time: 'return' } })).answer).toBe('ok')
  })
})

describe('an assumed outcome spares the operations that succeeded', () => {
  test('beside an error too long to list', async () => {
    const error = 'ERROR: could not serialize access due to concurrent update'
    const log = table('client,op,key,value,status', 'a,put,x,1,OK', `b,put,x,2,${error}`, 'a,get,x,1,OK')
    expect(await checkLog(log)).toEqual({
      answer: 'ok',
      text: expect.stringContaining('2 ok, 0 fail, 1 info'),
    })
  })

  test('where only the results of reads have a tag', async () => {
    const put = (value: string) => ({ op: { Put: { key: 'x', value } }, result: { Ok: 'PutOk' } })
    const get = (result: object) => ({ op: { Get: { key: 'x' } }, result })
    const [first, timeout] = [get({ Ok: { Value: 'a' } }), get({ Err: 'Timeout' })]
    const records = [put('a'), first, put('b'), get({ Ok: { Value: 'b' } }), timeout, first]
    const { text } = await checkLog(
      jsonLines(
        ...records.map((it, at) => ({ client: at % 2, start_us: 10 * at, end_us: 10 * at + 4, ...it })),
      ),
    )
    expect(text).toContain('the write of "b" to x was acknowledged')
  })
})

test('a time with an unknown name may be the end of its operation', async () => {
  // The read is logged first, but its write had begun 3 ms earlier.
  const log = times(6, (at) => [
    { '@t': `2026-01-01T00:00:0${at}.006Z`, client: 1, op: 'get', value: `v${at}`, elapsed: '1ms' },
    { '@t': `2026-01-01T00:00:0${at}.009Z`, client: 2, op: 'put', value: `v${at}`, elapsed: '7ms' },
  ])
  expect(await checkLog(jsonLines(...log))).toEqual({
    answer: 'ok',
    text: expect.stringContaining('@t=return'),
  })
})

test('a column whose name does not say so is suggested as the duration only with that condition', async () => {
  const log = times(12, (at) => [
    {
      timestamp: 1741082400000 + 100 * at,
      client: 1,
      op: at % 2 ? 'get' : 'put',
      value: at >> 1,
      size: at + 1,
    },
  ])
  expect((await checkLog(jsonLines(...log))).text).toContain('(only if "size" is how long an operation took)')
})

test('a mapping names the items of a list by their positions', async () => {
  const log = [
    ['set', 'x', 'a'],
    ['set', 'x', 'b'],
    ['get', 'x'],
  ].map(([op, ...args], at) => ({
    ...{ client: 1, op, args, reply: op === 'get' ? 'a' : 'OK' },
    ...{ start_ms: 10 * at, end_ms: 10 * at + 4 },
  }))
  const { text } = await checkLog(jsonLines(...log), { map: { 'args.0': 'key', 'args.1': 'value' } })
  expect(text).toContain('the write of "b" to x was acknowledged')
})

test('push and pop in first-in, first-out order may be those of a queue', async () => {
  const log = (...results: string[]): string =>
    table('client,op,value,result', 'a,push,x,', 'a,push,y,', ...results.map((it) => `b,pop,,${it}`))
  const readings = (await inspectLog(log('x', 'y'))).readings
  expect(readings.map(({ answer }) => answer)).toEqual(['illegal', 'ok'])
  for (const { answer, mapping } of readings)
    expect((await checkLog(log('x', 'y'), mapping)).answer).toBe(answer)
  expect((await checkLog(log('x', 'y'), { model: 'stack' })).answer).toBe('illegal')
  expect((await checkLog(log('y', 'x'))).answer).toBe('ok')
  expect((await checkLog(log('y', 'y'))).answer).toBe('illegal')
})

test.each(['duration', 'rt'])(
  'a rounded %s that overlaps the next call is not read in a smaller unit',
  async (name) => {
    const log = times(12, (at) => [
      {
        timestamp: 1741082400000 + 10 * at,
        client: 1,
        op: at % 2 ? 'get' : 'put',
        value: at >> 1,
        [name]: at === 5 ? 12 : 6,
      },
    ])
    const { answer, text } = await checkLog(jsonLines(...log))
    expect(text).not.toContain('assumed')
    expect(answer).toMatch(/unknown|refused/)
  },
)

test('colour codes around the names of a line are ignored', async () => {
  const coloured = file('logfmt.log').replace(/(\w+)=/g, '\u001b[3m$1\u001b[0m\u001b[2m=\u001b[0m')
  expect(await checkLog(coloured)).toEqual(await checkLog(file('logfmt.log')))
})

describe('a set with removals', () => {
  const log = (last: string): string =>
    table(
      'client,cmd,key,value,reply',
      ...['a', 'b', 'c'].flatMap((it) => [
        `1,SADD,s,${it},1`,
        `2,SMEMBERS,s,,"[""${it}""]"`,
        `1,SREM,s,${it},1`,
        '2,SMEMBERS,s,,[]',
      ]),
      '1,SREM,s,a,0',
      `2,SMEMBERS,s,,${last}`,
    )

  test('gets its verdict by the first suggestion', async () => {
    expect(await applySuggestions(log('[]'))).toMatchObject({
      answer: 'ok',
      suggestionsApplied: 1,
      text: expect.stringContaining('7 reads'),
    })
    expect((await applySuggestions(log('"[""a""]"'))).answer).toBe('illegal')
  })

  test('is unknown to a model that leaves removed elements out, and says so', async () => {
    const values = { cmd: { SADD: 'add', SREM: 'remove', SMEMBERS: 'read' } }
    expect((await checkLog(log('[]'), { values, model: 'set-full' })).text).toContain('was also removed')
  })
})

test('a transaction without an output has its results among its steps', async () => {
  const steps = [
    [['w', 'x', 1]],
    [
      ['r', 'x', 1],
      ['w', 'x', 2],
    ],
    [
      ['r', 'x', 1],
      ['w', 'x', 3],
    ],
  ]
  const log = steps.map((value, at) => ({
    process: at,
    f: 'txn',
    value,
    call_ms: 10 * at,
    return_ms: 10 * at + 4,
  }))
  expect(await checkLog(jsonLines(...log))).toEqual({
    answer: 'illegal',
    text: expect.stringContaining('r x 1, w x 3'),
  })
})

test('the counterexample of a repeated dequeue has the enqueue', async () => {
  const log = table('process,f,value,output', '0,enqueue,a,', '1,dequeue,,a', '2,dequeue,,a')
  expect((await checkLog(log, { model: 'queue' })).text).toContain('p0: enqueue "a"')
})
