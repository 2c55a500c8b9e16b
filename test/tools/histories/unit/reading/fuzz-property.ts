/** Mutates valid histories and checks that the reader either parses the result or rejects it with a position. */
import { deepStrictEqual, match, ok } from 'node:assert'
import * as fc from 'fast-check'
import { readEdn } from '../../../../../src/tools/histories/core/history/formats/edn-reader.ts'
import { RecordSplitter } from '../../../../../src/tools/histories/core/history/formats/record-splitter.ts'
import {
  HistoryParseError,
  problemText,
} from '../../../../../src/tools/histories/core/history/history-problem.ts'
import type { HistoryReaderOptions } from '../../../../../src/tools/histories/core/history/history-reader.ts'
import { textFormats } from '../../../../../src/tools/histories/core/history/formats/history-format.ts'
import { formatText } from '../../../../../src/core/text/format.ts'
import { readText } from './read.ts'

/** Valid inputs of each parser. JSON and CSV syntax is left to libraries; records, cells and times are read by our code. */
const corpus = {
  edn: [
    '{:index 0, :type :invoke, :process 0, :f :txn, :value [[:append 1 20] [:r 3 nil] []], :time 7}\n{:type :ok :process 0 :value [[:r 3 [1 2]]]}',
    [
      '[{:process 0, :type :invoke, :f :write, :value [1 "a\\n"], :time 1, :index 0}',
      '#op{:process 0 :type :ok :f :write :value [1 "a\\n"] :time 2.5 :index 1} ; a comment',
      '{:process :nemesis :type :info :f :start :value #{:a \\} 1/2 ##NaN}}',
      '{:process 1 :type :invoke :f :txn :value [[:append 1 2] [:r 3 nil]] :time 3}]',
    ].join('\n'),
    '{:process 1, :type :invoke, :f :get, :key "0", :value nil}\n{:process 1, :type :ok, :f :get, :key "0", :value ""}',
  ],
  log: [
    'INFO  jepsen.util - 4\t:invoke\t:write\t3\nINFO  jepsen.util - 4\t:ok\t:write\t3\n',
    '[main] INFO setting up\n[worker 1] 1 :invoke :cas [1 2]\n[worker 1] 1 :info :cas :timed-out\n',
  ],
  json: [
    '{"process":0,"type":"invoke","f":"add","value":1}\n{"process":0,"type":"ok","f":"add","value":1}\n',
    '[{"process":0,"type":"invoke","f":"add","value":{"a":[1.5e3]}},\n {"process":0,"type":"ok","f":"add"}]',
    '{"format":"history/1","kind":"linearizability","model":"kv","time":"ns"}\n{"process":1,"op":"read","key":"k","output":null,"call":1,"return":2,"status":"ok"}\n',
    '{"format":"history/1","kind":"txn","order":"session"}\n{"process":1,"txn":[["w","x",1]],"call":null,"return":null,"status":"ok"}\n',
    '// a run\n[{"client":0,/* } */"op":"write","val":1,"start":"2025-12-25T18:20:05.5Z","end":"2025-12-25T18:20:06Z",},]',
    '{"experiment":{"workload":{"kind":"bank","accounts":2}},"history":[{"client":"c1","process":0,"operation":{"f":"cas","key":"x","from":1,"to":2},"callUs":1,"returnUs":2,"outcome":"ok","value":true,"events":[1,2]}]}',
  ],
  csv: [
    'process,f,key,value,output,call_us,return_us,outcome\r\n0,write,x,"{""a"":1}",,1,2,ok\r\n',
    'A title\nsep=;\nClient;Op;Input;Result;Start (ms);End (ms);Status\n0;Cas;[1, None];TRUE;0,5;1,5;OK\n;;;;;;\n1;Put;"{\'a\':\n1}";;2;;Timeout\n',
    'process\ttype\tf\tvalue\ttime\n0\tinvoke\ttxn\t[[:r 1]]\t1766650000000000001\n0\tok\ttxn\t[[:r 1 #{2}]]\t1766650000000000002\n',
    'index,client,process,f,arguments,call_us,return_us,outcome,result,reason\n0,c1,0,transfer,"{""from"":""a"",""to"":""b"",""amount"":1}",1,2,ok,null,\n',
  ],
}

export type Parser = keyof typeof corpus
export const parsers = Object.keys(corpus) as Parser[]

const specialTokens = [
  '"',
  '\\',
  '[',
  '{',
  '(',
  '#_',
  '#',
  '^',
  ';',
  '\n',
  '\r',
  ',',
  '\t',
  ':',
  '\0',
  '\ufeff',
  '\ud800',
  '##',
  '-',
  '/',
  '//',
  '/*',
  '*/',
  "'",
  '""',
  '__proto__',
]
const numbers = [
  '1e999',
  '-1e-999',
  '99999999999999999999',
  '0x',
  '1/0',
  'NaN',
  'Infinity',
  '##NaN',
  '1N',
  '08',
  '1766650000000000001',
  '1.76665E+12',
  '1,5',
  '2025-02-30T25:00:00Z',
]

interface Mutation {
  readonly kind: 'delete' | 'duplicate' | 'swap' | 'flip' | 'insert' | 'nest' | 'number'
  readonly at: number
  readonly to: number
  readonly pick: number
}

const mutation: fc.Arbitrary<Mutation> = fc.record({
  kind: fc.constantFrom('delete', 'duplicate', 'swap', 'flip', 'insert', 'nest', 'number'),
  at: fc.nat(),
  to: fc.nat(),
  pick: fc.nat(),
})

function applyMutation(text: string, { kind, at, to, pick }: Mutation): string {
  const from = at % (text.length + 1)
  const end = Math.min(text.length, from + (to % 60))
  const part = text.slice(from, end)
  switch (kind) {
    case 'delete':
      return text.slice(0, from) + text.slice(end)
    case 'duplicate':
      return text.slice(0, end) + part + text.slice(end)
    case 'swap':
      return text.slice(0, from) + text.slice(end) + part
    case 'flip':
      return (
        text.slice(0, from) +
        String.fromCharCode((text.charCodeAt(from) || 0) ^ (1 << (pick % 8))) +
        text.slice(from + 1)
      )
    case 'insert':
      return text.slice(0, from) + specialTokens[pick % specialTokens.length]! + text.slice(from)
    case 'nest':
      return text.slice(0, from) + specialTokens[2 + (pick % 6)]!.repeat(1 + (to % 2_000)) + text.slice(from)
    case 'number':
      return text.slice(0, from) + numbers[pick % numbers.length]! + text.slice(from)
  }
}

const options = fc.record({
  format: fc.oneof(fc.constant('auto' as const), fc.constantFrom(...textFormats)),
  lenient: fc.boolean(),
  keyed: fc.constantFrom('auto', 'yes', 'no'),
  order: fc.constantFrom('auto', 'entries', 'times'),
} as const)

export function fuzzProperty(parser: Parser): fc.Property<[string, number, Partial<HistoryReaderOptions>]> {
  const text = fc
    .tuple(fc.constantFrom(...corpus[parser]), fc.array(mutation, { maxLength: 6 }))
    .map(([seed, changes]) => changes.reduce(applyMutation, seed))
  return fc.property(text, fc.constantFrom<number[]>(1, 3, 1000), options, checkParse)
}

function checkParse(text: string, chunkLength: number, readerOptions: Partial<HistoryReaderOptions>): void {
  const result = readText(text, readerOptions, chunkLength)
  if ('history' in result) {
    deepStrictEqual(result.lines.length, result.history.operations.length)
    for (const [at, { index, call, return: end }] of result.history.operations.entries())
      ok(index === at && Number.isFinite(call) && end >= call, `operation ${at} is malformed`)
  } else {
    const lines = text.split(/[\r\n]/).length
    ok(
      Number.isInteger(result.line) && result.line >= 1 && result.line <= lines + 1,
      `line ${result.line} does not exist`,
    )
    ok(result.column >= 1, `column ${result.column} does not exist`)
    match(formatText(problemText(result), 'en'), /: found .+, expected .+\.$/s)
  }
  // The result does not depend on chunk boundaries.
  deepStrictEqual(readText(text, readerOptions), result)
  // The reader buffers a short text whole, so test the splitter directly. With one-character chunks it never takes its
  // fast path.
  for (const dialect of ['edn', 'json'] as const)
    deepStrictEqual(split(text, dialect, 1), split(text, dialect, text.length + 1))
}

function split(text: string, dialect: 'edn' | 'json', chunkLength: number): unknown[] {
  const found: unknown[] = []
  const splitter = new RecordSplitter(
    dialect,
    (record) => found.push([record.line, record.column, dialect === 'edn' ? readEdn(record) : record.text]),
    (map, { line, column }) => found.push([line, column, [map]]),
  )
  try {
    for (let at = 0; at < text.length; at += chunkLength) splitter.push(text.slice(at, at + chunkLength))
    return [...found, splitter.end()?.line]
  } catch (error) {
    if (!(error instanceof HistoryParseError)) throw error
    return [...found, error.problem]
  }
}
