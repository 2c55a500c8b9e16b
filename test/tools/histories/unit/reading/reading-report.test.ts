import { describe, expect, test } from 'vitest'
import {
  HistoryReader,
  type HistoryReaderOptions,
} from '../../../../../src/tools/histories/core/history/history-reader.ts'
import { formatText } from '../../../../../src/core/text/format.ts'
import { parseErrorOf, parseHistory, operationLines, defaultReaderOptions } from './read.ts'

function report(text: string, options: Partial<HistoryReaderOptions> = {}): HistoryReader['report'] {
  const reader = new HistoryReader({ ...defaultReaderOptions, ...options })
  reader.push(text)
  reader.end()
  return reader.report
}

const notes = (text: string): string[] => report(text).notes.map((note) => formatText(note, 'en'))
const header = 'process,f,value,output,call,return'

test('the parse report of a rejected table lists its columns and first rows', () => {
  const text = 'Run 7\nwho;did;value;t0;t1\n0;write;1;0,5;1\n1;read;;2;3\n'
  expect(report(text)).toMatchObject({
    format: 'csv',
    dialect: { delimiter: ';', headerLine: 2 },
    layout: 'operations',
    missing: ['process', 'f', 'call', 'return'],
    rows: [{ line: 3, cells: ['0', 'write', '1', '0,5', '1'] }, { line: 4 }],
  })
  const map = { who: 'process', did: 'f', t0: 'call_ms', t1: 'return_ms' }
  expect(operationLines(text, { map })[0]).toBe('p0 write null 1 -> null [500, 1000] ok')
  expect(report(text, { map }).columns[3]).toEqual({ name: 't0', field: 'call', unit: 'ms', source: 'map' })
})

describe('a missing field is an error when another column may hold it', () => {
  test.each([
    ['value', 'payload', '{:process 0 :type :invoke :f :write :payload 1}'],
    ['process', 'who', '{"who":0,"type":"invoke","f":"write","value":1}'],
    ['output', 'saw', 'process,f,value,saw,call,return\n0,read,,1,0,1'],
    [
      'call',
      'from',
      '{"format":"history/1","kind":"linearizability"}\n{"process":0,"op":"write","value":1,"from":3,"return":4,"status":"ok"}',
    ],
  ])('the field %s may be in the column %s', (field, column, text) => {
    expect(parseErrorOf(text)).toContain(`no column for ${field}, which "${column}" may hold`)
    expect(report(text).missing).toEqual([field])
  })

  test('unless that column is mapped to ignore', () => {
    const text = `${header},row\n0,write,1,,0,1,a\n0,write,2,,2,3,b\n1,read,,1,4,5,a`
    expect(report(text, { map: { row: 'ignore' } })).toMatchObject({ missing: [], ignored: ['row'] })
    expect(parseErrorOf(text, { map: { rwo: 'ignore' } })).toContain('no column "rwo"')
  })
})

test.each([
  ['{:process 0 :type :invoke :f :write :value 1 :note "a"}', 'columns that were ignored: "note"'],
  ['{"client":0,"type":"invoke","f":"write","value":1}', 'columns recognised by synonym: "client" → process'],
  [`${header},key\n0,read,,,0,1,1\n0,read,,,2,3,"""1"""`, 'the keys 1 and "1" count as one key'],
  ['process,f,call,return,callNs\n0,acquire,0,1,77', 'columns that were ignored: "callNs"'],
  [`${header}\n0,read,,None,0,1`, '"None" is read as null (1, first in line 2)'],
  [`${header},outcome\n0,write,1,,0,1,Failed`, 'the outcome "Failed" is read as fail'],
  [
    `# by hand\n${header}\n0,read,,1,0,1\n${header}`,
    'titles, comments and repeated headers were skipped (2, first in line 1)',
  ],
  [`${header}\n0,read,7,,0,1`, 'reads without an output returned their value (1, first in line 2)'],
  [`${header}\n0,read,,1,1.76665E+12,1.76665E+12`, expect.stringContaining('rounded by a spreadsheet')],
  [
    `${header}\n0,read,,1,2025-12-25 18:00:00,2025-12-25 18:00:01`,
    'the times have no time zone and are read as UTC',
  ],
])('the report notes what the reader dropped or assumed in %s', (text, note: unknown) => {
  expect(notes(text)).toEqual([note])
})

test.each([
  ['process,client,f,op,value,call,return\n0,7,write,x,1,0,1', 'no problem in 1 operations'],
  ['client,thread,f,value,call,return\n0,7,write,1,0,1', 'two columns for process'],
  [`${header}\n0,write,1,,999,"1,001"`, 'may be a decimal or have a thousands separator'],
  ['process;f;value;call;return\n0;write;1;0,5;1.5', 'expected one decimal mark'],
  [
    `${header}\n0,write,1,,2025-02-30T00:00:00Z,2025-03-03T00:00:00Z`,
    'expected a number or an ISO 8601 time',
  ],
  [`${header}\n0,write,1,,2025-02-03T00:00:00Z,2025-03-03T00:00:00`, 'the notation of the earlier times'],
  [`${header}\n0,write,"a"b,,0,1`, '2:1 text after the closing quote'],
])('parsing %s reports: %s', (text, expected) => {
  expect(parseErrorOf(text)).toContain(expected)
})

test('wall-clock times are exact, and keep their origin when a double can represent it', () => {
  const times = (unit: string, call: string, end: string): number[] => {
    const [operation] = parseHistory(`process,f,value,call${unit},return${unit}\n0,write,1,${call},${end}`)
      .history.operations
    return [operation!.call, operation!.return]
  }
  expect(times('_ms', '1766650000000', '1766650000001')).toEqual([1766650000000000, 1766650000001000])
  expect(times('_s', '1766650000.000000001', '1766650000.000000003')).toEqual([0, 0.002])
  expect(times('', '1766650000000000001', '1766650000000000003')).toEqual([0, 0.002])
})

test('a process id written as a float is read as an integer', () => {
  expect(operationLines(`${header}\n3.0,write,1.0,,0,1`)).toEqual(['p3 write null 1 -> null [0, 1] ok'])
})

test('a log may follow a long preamble, and begin its lines with a bracket', () => {
  const log = `${'[main] INFO setting up\n'.repeat(5_000)}[worker 4] 4 :invoke :write 3\n`
  expect(operationLines(log)).toEqual(['p4 write null 3 -> ? [0, Infinity] info'])
})
