import { expect, test } from 'vitest'
import { checkLog } from './check-log.ts'
import { jsonLinesOf, registerLog } from './register-log.ts'

test.each([
  ['a read in the same tick follows the error', ['1,write,x,2,,5,5,info', '1,read,x,,2,5,5,ok'], 'ok'],
  ['a read that returns later follows the error', ['1,write,x,2,,5,5,info', '1,read,x,,2,5,6,ok'], 'ok'],
  ['the returns outrank the lines', ['1,read,x,,2,5,6,ok', '1,write,x,2,,5,5,info'], 'ok'],
  ['a timeout without a return keeps its line', ['1,write,x,2,,5,,timeout', '1,read,x,,2,5,5,ok'], 'ok'],
  [
    'a read on an earlier line precedes the write',
    ['1,read,x,,2,5,5,ok', '1,write,x,2,,5,5,info'],
    'illegal',
  ],
  [
    'a read that returns earlier precedes the write',
    ['1,write,x,2,,5,6,info', '1,read,x,,2,5,5,ok'],
    'illegal',
  ],
])("among a client's operations with one call time, %s", async (_, rows, answer) => {
  const log = ['process,f,key,value,output,call_ms,return_ms,outcome', '0,write,x,1,,0,2,ok', ...rows]
  expect((await checkLog(log.join('\n'))).answer).toBe(answer)
})

test('a correct log with errors is ok when a spreadsheet has rounded all its times to one value', async () => {
  const records = registerLog({ count: 60, keys: 3, clients: 3, unknown: 0.1, goesOn: true })
  const log = jsonLinesOf(
    records.map((record) => ({ ...record, call_ns: 1.76707e18, return_ns: 1.76707e18 })),
  )
  expect((await checkLog(log)).answer).toBe('ok')
})
