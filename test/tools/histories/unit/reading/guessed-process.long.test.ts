import { describe, expect, test } from 'vitest'
import { prng } from '../../../../../src/core/base/prng.ts'
import { checkLog, inspectLog } from './check-log.ts'

/** Builds a CSV table of sequential operations. */
const table = (header: string, ...rows: string[]): string =>
  [`${header},start_ms,end_ms`, ...rows.map((row, at) => `${row},${10 * at},${10 * at + 4}`)].join('\n')

/** Linearizable if the second write failed or is unknown, and not if it succeeded. */
const skippedWrite = (success: string, failure: string): string[] => [
  `put,1,${success}`,
  `put,2,${failure}`,
  `get,1,${success}`,
]

/** Checks that a log is undecided between a violation and a pass, and that each offered mapping gives its answer. */
async function expectBothAnswers(log: string): Promise<void> {
  const { answer, readings } = await inspectLog(log)
  expect(answer).toBe('unknown')
  expect(new Set(readings.map((reading) => reading.answer))).toEqual(new Set(['illegal', 'ok']))
  for (const reading of readings) expect((await checkLog(log, reading.mapping)).answer).toBe(reading.answer)
}

describe('a column that is guessed for the process, but may hold outcomes', () => {
  test.each([
    ['ok', 'timeout'],
    ['done', 'timeout'],
    ['done', 'gave up'],
    ['成功', '超时'],
    ['200', '503'],
    ['0', '-1'],
    ['1', '0'],
    ['p0', 'p1'],
  ])('leaves the verdict open with %s and %s', async (success, failure) => {
    await expectBothAnswers(table('op,value,how', ...skippedWrite(success, failure)))
  })

  test('leaves it open if its name is that of an annotation', async () => {
    await expectBothAnswers(table('op,value,note', ...skippedWrite('done', 'lost')))
  })

  test('leaves it open if the failed operation overlaps others', async () => {
    await expectBothAnswers(
      'op,value,how,start_ms,end_ms\nput,1,0,0,4\nput,2,-1,10,24\nget,1,0,20,22\nget,1,0,30,34',
    )
  })

  test('leaves it open if the first failure comes after the sample', async () => {
    const early = Array.from({ length: 8000 }, (_, at) => `${at % 2 ? 'get' : 'put'},${10 + (at >> 1)},done`)
    const log = table('op,value,how', ...early, ...skippedWrite('done', 'lost'))
    expect((await checkLog(log)).answer).toBe('unknown')
  })

  test('leaves it open if a write that is said to have failed was read', async () => {
    await expectBothAnswers(table('op,value,how', 'put,1,ok', 'put,2,failed', 'get,2,ok'))
  })

  test('leaves a pass open if a rare code is on a write that was read, unless that write began the log', async () => {
    const pairs = Array.from({ length: 10 }, (_, at) => [
      `put,${at + 1},landed`,
      `get,${at + 1},landed`,
    ]).flat()
    const odd = ['put,99,other', 'get,99,landed']
    await expectBothAnswers(table('op,value,how', ...pairs, ...odd))
    expect((await checkLog(table('op,value,how', ...odd, ...pairs))).answer).toBe('ok')
  })

  test.each(['op,value,how', 'how,op,value'])(
    'offers outcomes that can be typed alone, in %s',
    async (header) => {
      const records = skippedWrite('done', 'lost').map((row, at) => {
        const [op, value, how] = row.split(',')
        const cells = { op, value: Number(value), how }
        const members = header.split(',').map((name) => [name, cells[name as keyof typeof cells]])
        return JSON.stringify({ ...Object.fromEntries(members), start_ms: 10 * at, end_ms: 10 * at + 4 })
      })
      const log = records.join('\n')
      expect((await checkLog(log)).text).toContain('ok with how: done=ok, lost=info')
      expect((await checkLog(log, { values: { how: { done: 'ok', lost: 'info' } } })).answer).toBe('ok')
    },
  )

  test('gives the verdict that holds either way', async () => {
    const log = (read: number): string =>
      table('op,value,how', 'put,1,done', 'put,2,lost', 'put,3,done', `get,${read},done`)
    expect((await checkLog(log(1))).answer).toBe('illegal')
    expect((await checkLog(log(3))).answer).toBe('ok')
  })

  test('is asked about together with a key that another column may hold', async () => {
    // The last read is legal only if the slots are keys and the lost write had no effect.
    const rows = ['put,1,done,x', 'put,2,lost,x', 'put,3,done,y', 'get,3,done,y', 'get,1,done,x']
    expect((await checkLog(table('op,value,how,slot', ...rows))).answer).toBe('unknown')
  })

  test('yields to another column if its values name a failure', async () => {
    const rows = skippedWrite('ok', 'timeout').map((row) => `${row},main`)
    const checked = await checkLog(table('op,value,how,runner', ...rows))
    expect(checked).toEqual({ answer: 'ok', text: expect.stringContaining('runner=process') })
  })

  test('once mapped to outcomes, reads an unlisted value as a success, and says that this is a guess', async () => {
    const map = { op: 'f', how: 'process', start_ms: 'call_ms', end_ms: 'return_ms' }
    const mapping = { map, values: { how: { done: 'ok', lost: 'info' } } }
    const log = (code: string): string => table('op,value,how', 'put,1,done', `put,2,${code}`, 'get,2,done')
    expect(await inspectLog(log('lost'), mapping)).toMatchObject({ answer: 'ok', provisional: false })
    expect(await inspectLog(log('busy'), mapping)).toMatchObject({
      answer: 'ok',
      provisional: true,
      saved: { values: { how: { busy: 'ok' } } },
    })
    expect((await checkLog(log('busy'), { ...mapping, isStrict: true })).text).toContain('"busy"')
  })
})

describe('a column that is guessed for the process, but may identify', () => {
  test('the object leaves the verdict open', async () => {
    await expectBothAnswers(table('op,slot,value', 'put,x,1', 'put,y,2', 'get,y,2', 'get,x,1'))
  })

  test('the object has the counterexample that holds for clients and for keys', async () => {
    // Only the last read is stale if the slots are keys. As clients, the first read would be stale too.
    const rows = ['put,x,1', 'put,y,2', 'get,x,1', 'get,y,2', 'put,y,3', 'put,y,4', 'get,y,3']
    const { answer, evidence } = await inspectLog(table('op,slot,value', ...rows))
    expect([answer, evidence!.operations.map(({ line }) => line)]).toEqual(['illegal', [6, 7, 8]])
  })

  test('a part of the key leaves the verdict open', async () => {
    const rows = ['put,users,7,a', 'put,carts,7,b', 'get,carts,7,b', 'get,users,7,a']
    await expectBothAnswers(table('op,bucket,key,value', ...rows))
    const twoKeys = table('op,bucket,key,value', ...rows, 'put,users,8,c', 'get,users,7,a')
    expect((await checkLog(twoKeys, { map: { bucket: 'key_and_process' } })).answer).toBe('ok')
  })

  test('the object of paired events leaves the verdict open', async () => {
    const events = [
      ['write', 'x', 1],
      ['write', 'y', 2],
      ['read', 'y', 2],
      ['read', 'x', 1],
    ].flatMap(([f, slot, value]) => [
      { type: 'invoke', f, slot, value: f === 'read' ? null : value },
      { type: 'ok', f, slot, value },
    ])
    await expectBothAnswers(events.map((event) => JSON.stringify(event)).join('\n'))
  })

  test('the queue is asked about before the model', async () => {
    const log = table('pipe,op,value', 'mail,enqueue,1', 'sms,enqueue,2', 'sms,dequeue,2', 'mail,dequeue,1')
    expect((await checkLog(log, { model: 'queue' })).answer).toBe('unknown')
    expect((await checkLog(log)).text).toContain('ok with pipe=key_and_process')
  })

  test('a transaction leaves a violation open if its many values each have few statements', async () => {
    // Each reader sees y as it was before a writer that ran between its two reads.
    const rows = Array.from({ length: 8 }, (_, at) => [
      `r${at},get,x,${at || ''}`,
      `w${at},put,x,${at + 1}`,
      `w${at},put,y,${at + 101}`,
      `r${at},get,y,${at === 0 ? '' : at + 100}`,
    ])
    await expectBothAnswers(table('batch,op,key,value', ...rows.flat()))
  })

  test('a transaction leaves the verdict open', async () => {
    // Transaction 3 reads x from its snapshot after transaction 2 has overwritten it, which is serializable.
    const rows = ['1,put,x,1', '1,put,y,5', '3,get,y,5', '2,get,x,1', '2,put,x,2', '3,get,x,1']
    await expectBothAnswers(table('txn_id,op,key,value', ...rows))
  })
})

describe('a column of clients with an unknown name', () => {
  test.each(['who', 'threadName', 'worker_no'])('is trusted if it is named %s', async (name) => {
    expect((await checkLog(table(`op,value,${name}`, ...skippedWrite('a', 'b')))).answer).toBe('illegal')
  })

  test('is trusted once it is mapped', async () => {
    const log = table('op,value,how', ...skippedWrite('a', 'b'))
    expect((await checkLog(log, { map: { how: 'process' } })).answer).toBe('illegal')
  })

  test.each([
    ['ok', ['a,put,1', 'b,get,1', 'b,put,2', 'a,get,2']],
    ['ok', ['a,put,1', 'b,put,2', 'a,get,2']],
    ['ok', ['a,put,1', 'a,get,1', 'b,put,2', 'b,get,2']],
    ['illegal', ['a,put,1', 'a,put,2', 'b,get,1']],
    ['illegal', ['a,put,1', 'b,get,1', 'b,put,2', 'a,get,1']],
  ])('keeps the verdict %s of %j', async (answer, rows) => {
    expect((await checkLog(table('conn,op,value', ...rows))).answer).toBe(answer)
  })
})

describe('in random logs of a register', () => {
  test('a correct client without a column of its own is never accused, whatever its codes are', async () => {
    for (let seed = 1; seed <= 40; seed++) {
      const random = prng(seed, 'log')
      const [success, ...failures] = random.pick([
        ['fine', 'gone', 'busy'],
        ['0', '-1', '-7'],
        ['0', '110', '111'],
        ['Y', 'N', 'N'],
      ])
      let state = 0
      const rows = Array.from({ length: random.integer(4, 60) }, (_, at) => {
        const isFailed = at > 1 && random.chance(0.3)
        const code = isFailed ? random.pick(failures) : success
        if (at === 1 || (at > 1 && random.chance(0.5))) return `get,${isFailed ? '' : state},${code}`
        if (!isFailed || random.chance(0.3)) state = at + 1
        return `put,${at + 1},${code}`
      })
      const log = table('op,value,how', ...rows)
      expect((await checkLog(log)).answer, `seed ${seed}\n${log}`).toMatch(/^(?:ok|unknown)$/)
    }
  })

  test('concurrent clients get a definite verdict, even if only one of them reads', async () => {
    for (let seed = 1; seed <= 40; seed++) {
      const random = prng(seed, 'log')
      const [isStale, hasOneReader, count] = [seed % 2 === 0, random.chance(0.5), random.integer(2, 3)]
      let state = 0
      // Each operation overlaps the next, and takes effect at its call.
      const rows = Array.from({ length: 60 }, (_, at) => {
        const isRead = at % count === 0 ? at > 0 : !hasOneReader && at > 0 && random.chance(0.5)
        if (!isRead) state = at + 1
        return `${at % count},${isRead ? 'get' : 'put'},${state},${10 * at},${10 * at + 15}`
      })
      const last = [`1,put,100,700,710`, `0,get,${isStale ? state : 100},720,730`]
      const log = ['conn,op,value,start_ms,end_ms', ...rows, ...last].join('\n')
      expect((await checkLog(log)).answer, `seed ${seed}`).toBe(isStale ? 'illegal' : 'ok')
    }
  })
})
