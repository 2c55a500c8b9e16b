import { describe, expect, test } from 'vitest'
import { parseMapOption } from '../../../../../src/tools/histories/host/user-mapping.ts'
import { parseSuggestedOptions, checkLog, inspectLog } from './check-log.ts'

/** Builds a CSV table of sequential operations. */
const table = (header: string, ...rows: string[]): string =>
  [`${header},start_ms,end_ms`, ...rows.map((row, at) => `${row},${10 * at},${10 * at + 4}`)].join('\n')

const requests = (readValue: string, [a, b] = ['/kv/a', '/kv/b']): string =>
  table(
    'worker,method,path,body,resp_body',
    ...[`1,PUT,${a},v1,`, `2,PUT,${a},v2,`, `3,GET,${a},,${readValue}`, `1,PUT,${b},v3,`, `2,GET,${b},,v3`],
  )

describe('unmapped columns in which read values match written values', () => {
  test('are read as value and output, with the path as key', async () => {
    const { answer, text } = await checkLog(requests('v1'))
    expect(parseSuggestedOptions(text).map(({ map }) => map)).toEqual([
      { body: 'value', resp_body: 'output' },
      { path: 'key' },
    ])
    expect(answer).toBe('illegal')
    expect((await checkLog(requests('v2'))).answer).toBe('ok')
  })

  test('are also found when the key is a plain word', async () => {
    expect((await checkLog(requests('v1', ['a', 'b']))).answer).toBe('illegal')
  })

  test('are not suggested when they derive from the value, as sizes do', async () => {
    const log = table('client,op,value,sent_bytes,got_bytes', '1,put,v1,2,', '2,put,v22,3,', '3,get,v1,,3')
    expect((await checkLog(log)).text).not.toContain('sent_bytes=value')
  })
})

describe('a lock log with a flag for each attempt', () => {
  const locks = (process: string, released: string, ...more: string[]): string =>
    table(
      `${process},action,resource,acquired`,
      ...['a,try_lock,job,True', 'b,try_lock,job,False', `a,unlock,job,${released}`, 'b,try_lock,job,True'],
      ...more,
    )

  test('gets a counterexample without the failed attempt, and names the mapping used', async () => {
    const { answer, text } = await checkLog(locks('client', '', 'c,try_lock,job,True'))
    expect(answer).toBe('illegal')
    expect(text).toContain('linearizable: c acquired the lock')
    expect(text).toContain('False=info')
    expect(text).not.toMatch(/^T1 /m)
    expect(text).toMatch(/^T4 +6 +c +acquire /m)
  })

  test('is offered the flag as the outcome, even when releases also have it', async () => {
    expect((await inspectLog(locks('client', 'True'))).readings).toContainEqual(
      expect.objectContaining({ answer: 'ok', options: '--map "acquired: True=ok, False=fail"' }),
    )
  })

  test.each(['', 'True'])('gets neither a constant nor a flag suggested as the process', async (released) => {
    const advice = parseSuggestedOptions((await checkLog(locks('node', released))).text)
    expect(advice.map(({ map }) => map)).toEqual([{ node: 'process' }])
  })
})

test.each([
  ['00000', '40001'],
  ['0', '1213'],
])('write skew is unknown if one commit has the code %s and the other %s', async (success, error) => {
  const log = (second: string): string =>
    table(
      'session,op,key,value,rc',
      ...[
        '1,BEGIN,,',
        '2,BEGIN,,',
        '1,SELECT,y,',
        '2,SELECT,x,',
        '1,UPDATE,x,1',
        '2,UPDATE,y,2',
        '1,COMMIT,,',
      ].map((row) => `${row},${success}`),
      `2,COMMIT,,,${second}`,
    )
  expect((await checkLog(log(error))).answer).toBe('unknown')
  expect((await checkLog(log(success))).answer).toBe('illegal')
})

test('the columns of one choice are spelled as one argument of --map', async () => {
  const rows = ['1,users,7,put,a', '1,carts,7,put,b', '2,carts,7,get,b', '2,users,7,get,a']
  const log = table('client,bucket,key,op,value', ...rows)
  const [, choice] = /ok with (.+)/.exec((await checkLog(log)).text)!
  expect((await checkLog(log, parseMapOption(choice!))).answer).toBe('ok')
})

test('a read that the mapping makes null is no violation if its value was also written', async () => {
  const mapping = { values: { 'value@get': { 0: 'null' } } }
  const log = (written: number): string => table('client,op,value', '1,put,5', `1,put,${written}`, '2,get,0')
  expect(await checkLog(log(0), mapping)).toEqual({
    answer: 'unknown',
    text: expect.stringContaining('line 3 writes'),
  })
  expect((await checkLog(log(6), mapping)).answer).toBe('illegal')
})
