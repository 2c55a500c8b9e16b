import { describe, expect, test } from 'vitest'
import { checkLog, applySuggestions, inspectLog } from './check-log.ts'

const jsonl = (...records: object[]): string =>
  records.map((record) => `${JSON.stringify(record)}\n`).join('')
/** Builds a CSV table whose rows get consecutive start and end times. */
const timedCsv = (header: string, ...rows: string[]): string =>
  [`${header},start,end`, ...rows.map((row, at) => `${row},${10 * at},${10 * at + 5}`)].join('\n')

const statements = (readValue: number): string =>
  timedCsv(
    'session,xid,stmt,row,val',
    ...['1,700,BEGIN,,', '1,700,UPDATE,a,1', '1,700,UPDATE,b,2', '1,700,COMMIT,,'],
    ...['2,701,BEGIN,,', '2,701,SELECT,a,1', '2,701,UPDATE,b,3', '2,701,COMMIT,,'],
    ...['1,702,BEGIN,,', '1,702,SELECT,a,1', `1,702,SELECT,b,${readValue}`, '1,702,COMMIT,,'],
  )
const durations = (readValue: number): string =>
  [
    'requester,operation,object,etag,time,total_time_ms',
    'u1,PutObject,a,t2,2025-12-26T09:06:40Z,40',
    'u2,PutObject,a,t3,2025-12-26T09:06:42Z,40',
    `u3,GetObject,a,t${readValue},2025-12-26T09:06:44Z,40`,
  ].join('\n')
const messages = (readValue: number): string =>
  jsonl(
    ...[
      { who: 'a', dir: 'send', verb: 'store', payload: 2 },
      { who: 'a', dir: 'recv', verb: 'store' },
      { who: 'b', dir: 'send', verb: 'store', payload: 3 },
      { who: 'b', dir: 'recv', verb: 'store' },
      { who: 'a', dir: 'send', verb: 'fetch' },
      { who: 'a', dir: 'recv', verb: 'fetch', payload: readValue },
    ].map((record, at) => ({ ts: 1766740000 + at / 4, ...record })),
  )
const leftovers = (readValue: number): string =>
  timedCsv('client,op,cost,data', '1,put,,2', '2,put,0.7,3', `1,get,,${readValue}`)
const removal = (readValue: number): string =>
  timedCsv(
    'client,op,key,value,result',
    '1,put,k,v2,',
    '2,put,k,v3,',
    `1,remove,k,,v${readValue}`,
    '2,get,k,,',
  )

describe('a log with unknown names gets its verdict by the first suggestion, if it needs one', () => {
  test.each(Object.entries({ statements, durations, messages, leftovers, removal }))('%s', async (_, log) => {
    expect(await applySuggestions(log(3))).toMatchObject({ answer: 'ok', isStuck: false })
    expect(await applySuggestions(log(2))).toMatchObject({ answer: 'illegal', isStuck: false })
  })
})

test('a column named type that holds operations is not taken for event types', async () => {
  const records = ['write 1', 'write 2', 'read 1'].map((text, at) => {
    const [type, val] = text.split(' ')
    return { proc: 0, type, val, t_start: 2 * at, t_end: 2 * at + 1 }
  })
  expect((await checkLog(jsonl(...records))).answer).toBe('illegal')
})

test('when no mapping fits the log, the error lists the columns and a template', async () => {
  const { text } = await checkLog('client,op,value,phase1,phase2\n1,put,1,early,late\n')
  expect(text).toContain('--map COLUMN=call,COLUMN=return')
  expect(text).toContain('"phase1", "phase2"')
})

test('an operation without argument or result is not suggested as a delete', async () => {
  const log = timedCsv('client,op,value', '1,put,1', '1,ping,', '2,get,1')
  expect(await checkLog(log)).toEqual({
    answer: 'refused',
    text: expect.stringMatching(/--map "op: ping=skip"$/),
  })
})

test('a null or map reply is read as a single result, and a log level is not read as an outcome', async () => {
  const log = (readValue: string): string =>
    jsonl(
      ...[
        { req: { method: 'Put', value: 'v1' }, resp: null },
        { req: { method: 'Put', value: 'v2' }, resp: null },
        { req: { method: 'Get' }, resp: null, level: 'ERROR' },
        { req: { method: 'Get' }, resp: { value: readValue } },
      ].map((record, at) => ({ level: 'INFO', client: 1, start: 2 * at, end: 2 * at + 1, ...record })),
    )
  expect((await checkLog(log('v2'))).answer).toBe('ok')
  expect((await checkLog(log('v1'))).answer).toBe('illegal')
})

test('a choice between two result columns is suggested when the second column first appears in a later record', async () => {
  const log = jsonl(
    { client: 1, op: 'put', value: 1, reply: null, start: 0, end: 1 },
    { client: 1, op: 'get', result: 1, start: 2, end: 3 },
  )
  const { text } = await checkLog(log)
  expect(text).toContain('--map result=output,reply=ignore')
  expect((await checkLog(log, { map: { result: 'output', reply: 'ignore' } })).answer).toBe('ok')
})

test('Unix times are detected as seconds even when the first has no fraction', async () => {
  expect((await applySuggestions(messages(2))).text).toContain('b wrote 3: invoked at 0.500 s')
})

test('a column of previous values is offered as the output', async () => {
  const log = timedCsv('client,op,value,previous', '1,put,a,', '1,put,b,a', '1,delete,,a')
  const offered = (await inspectLog(log)).readings.find(
    ({ mapping }) => mapping.map?.['previous'] === 'output',
  )
  expect(offered?.answer).toBe('illegal')
})

test('a rejection and a timeout are offered with different outcomes', async () => {
  const log = timedCsv('client,op,value,status', '1,put,1,503', '2,get,1,200', '3,put,2,409', '2,get,2,200')
  expect((await inspectLog(log)).readings).toContainEqual({
    answer: 'illegal',
    options: expect.any(String),
    mapping: expect.objectContaining({ values: { status: { 200: 'ok', 409: 'fail', 503: 'info' } } }),
  })
})

test('a hash that looks like a number with an exponent is printed as written', async () => {
  const { text } = await checkLog(timedCsv('client,op,value', '1,put,1e10', '1,put,2e10', '2,get,1e10'))
  expect(text).not.toContain('10000000000')
})

test.each([
  [
    'data=value',
    timedCsv(
      'shard,actor,verb,data',
      'k1,7,save,a',
      'k2,8,save,b',
      'k1,8,load,a',
      'k2,7,load,b',
      'k1,7,erase,',
      'k1,8,load,',
    ),
  ],
  ['body=value', timedCsv('worker,method,path,body', 'a,PUT,/x,1', 'b,GET,/x,1', 'a,PUT,/x,2', 'b,GET,/x,2')],
  ['verb=f', messages(3)],
  ['1=write, 2=append', timedCsv('client,op,key,value,result', 'a,1,k,x,', 'a,2,k,y,', 'b,0,k,,xy')],
])('the first suggestion contains %s, which explains the reads best', async (part, log) => {
  expect((await checkLog(log)).text).toContain(part)
})

test.each([
  [
    'delete',
    timedCsv('client,op,key,value,result', '1,put,k,a,', '1,delete,k,,true', '2,delete,k,,true', '1,get,k,,'),
  ],
  ['add', timedCsv('client,op,value,result', '1,add,a,true', '2,add,a,true', '1,read,,"[""a""]"')],
])('a %s that returns true twice is unknown until true is mapped to success', async (f, log) => {
  const { answer, text } = await checkLog(log)
  expect(answer).toBe('unknown')
  expect(text).toContain(`--map "result@${f}: true=ok"`)
  expect((await checkLog(log, { values: { [`result@${f}`]: { true: 'ok' } } })).answer).toBe('ok')
})

test('a delete may return true again after a write', async () => {
  const log = timedCsv(
    'client,op,value,result',
    '1,put,a,',
    '1,delete,,true',
    '1,put,b,',
    '2,delete,,true',
    '1,get,,',
  )
  expect((await checkLog(log)).answer).toBe('ok')
})

test.each([
  [
    'was recorded as failed',
    timedCsv('process,f,value,outcome', '1,put,1,ok', '1,put,2,fail', '2,get,1,ok', '2,get,2,ok'),
    {},
  ],
  [
    'is shown as a compare-and-set',
    timedCsv('client,op,value,result', '1,getset,a,', '1,getset,b,a', '1,getset,c,a'),
    {},
  ],
  [
    'include the clock skew',
    timedCsv('client,op,value', '1,put,1', '1,put,2', '2,get,1').replace('start,end', 'start_ms,end_ms'),
    { clockSkewMs: 1 },
  ],
])('an explanation mentions what it changed or omitted: %s', async (part, log, options) => {
  expect((await checkLog(log, options)).text).toContain(part)
})
