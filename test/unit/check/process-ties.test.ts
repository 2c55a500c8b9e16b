import { describe, expect, test } from 'vitest'
import { checkRecordedHistory } from '../../../src/core/check/history/check-history.ts'
import { findModel } from '../../../src/tools/histories/core/check/history/model-choice.ts'
import type { RecordedHistory } from '../../../src/core/history/recorded-history.ts'
import { parseHistory } from '../../tools/histories/unit/reading/read.ts'

function answer(history: RecordedHistory, model: string, check: string, level: string | null = null): string {
  return checkRecordedHistory(history, findModel(model)!, { checks: [check], level })[0]!.answer
}

function csvHistory(...rows: string[]): RecordedHistory {
  const { history } = parseHistory(['process,f,key,value,output,call_ms,return_ms', ...rows].join('\n'))
  return { ...history, isInitialGuessed: false }
}

describe('process order breaks ties between equal timestamps', () => {
  test.each([
    ['kv', 'linearizable', 'write,x,1,', 'read,x,,'],
    ['set-full', 'fresh', 'add,x,1,', 'read,x,,[]'],
    ['pn-counter', 'counter', 'add,x,1,', 'read,x,,0'],
    ['total-queue', 'total-queue', 'enqueue,x,1,', 'dequeue,x,,'],
    ['fenced-lock', 'mutual-exclusion', 'use,x,2,true', 'use,x,1,true'],
    ['list-append', 'transactions', 'txn,,[[:append 1 1]],[[:append 1 1]]', 'txn,,[[:r 1 nil]],[[:r 1 []]]'],
  ])('%s, %s', (model, check, first, second) => {
    const later = model === 'list-append' ? ['2,txn,,[[:r 1 nil]],[[:r 1 [1]]],5,6'] : []
    expect(answer(csvHistory(`0,${first},0,1`, `0,${second},1,2`, ...later), model, check)).toBe('illegal')
    expect(answer(csvHistory(`0,${first},0,1`, `1,${second},1,2`, ...later), model, check)).not.toBe(
      'illegal',
    )
  })

  test('across keys, although each key alone is linearizable', () => {
    const rows = ['0,write,x,1,,0,1', '1,write,y,1,,0,1', '0,read,y,,,1,2']
    expect(answer(csvHistory(...rows, '1,read,x,,,1,2'), 'kv', 'linearizable')).toBe('illegal')
    expect(answer(csvHistory(...rows, '1,read,x,,1,1,2'), 'kv', 'linearizable')).toBe('ok')
  })

  test('but not between different processes', () => {
    const rows = ['0,add,x,1,,0,1', '1,add,x,2,,0,1', '0,read,x,,[1],1,2', '1,read,x,,"[1,2]",1,2']
    expect(answer(csvHistory(...rows), 'set', 'linearizable')).toBe('ok')
    expect(answer(csvHistory(...rows), 'set-full', 'fresh')).toBe('ok')
  })
})

test('a lock released by another process passes both the linearizability and mutual exclusion checks', () => {
  const history = csvHistory(
    '1,acquire,x,,,0,9',
    '0,release,x,,,1,2',
    '0,acquire,x,,,3,4',
    '1,release,x,,,10,11',
    '2,acquire,x,,,12,13',
  )
  expect(['linearizable', 'mutual-exclusion'].map((check) => answer(history, 'mutex', check))).toEqual([
    'ok',
    'ok',
  ])
})
