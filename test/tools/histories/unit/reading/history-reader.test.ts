import { describe, expect, test } from 'vitest'
import { nestingMax } from '../../../../../src/core/history/nesting.ts'
import { parseErrorOf, parseHistory, readText, operationLines } from './read.ts'

const registerLog = [
  '{:process 0, :type :invoke, :f :write, :value 3, :time 1000, :index 0}',
  '{:process :nemesis, :type :info, :f :start, :value "x", :time 1500, :index 1}',
  '{:process 1, :type :invoke, :f :read, :value nil, :time 2000, :index 2}',
  '{:process 0, :type :ok, :f :write, :value 3, :time 2500, :index 3}',
  '{:process 1, :type :ok, :f :read, :value 3, :time 4500, :index 4}',
  '{:process 0, :type :invoke, :f :cas, :value [3 4], :time 5000, :index 5}',
  '{:process 1, :type :invoke, :f :cas, :value [9 4], :time 5000, :index 6}',
  '{:process 0, :type :info, :f :cas, :value [3 4], :time 6000, :index 7, :error :timeout}',
  '{:process 1, :type :fail, :f :cas, :value [9 4], :time 7000, :index 8}',
  '{:process 2, :type :invoke, :f :write, :value 5, :time 8000, :index 9}',
]
const registerOperations = [
  'p0 write null 3 -> null [1, 2.5] ok',
  'p1 read null null -> 3 [2, 4.5] ok',
  'p0 cas null [3,4] -> ? [5, Infinity] info',
  'p1 cas null [9,4] -> ? [5, 7] fail',
  'p2 write null 5 -> ? [8, Infinity] info',
]

describe("Jepsen's EDN", () => {
  test('with one map per line pairs invocations with completions and skips nemesis events', () => {
    expect(operationLines(registerLog.join('\n'))).toEqual(registerOperations)
    const { leftOut, lines, format, history, timeFallsLine } = parseHistory(registerLog.join('\n'))
    expect(leftOut).toEqual({ nemesis: 1, lines: 0, completions: 0, cut: false })
    expect([...lines]).toEqual([1, 3, 6, 7, 10])
    expect([format, history.clock, history.order, timeFallsLine]).toEqual(['edn', 'us', 'realtime', null])
  })

  test.each([
    ['a vector over several lines', `[${registerLog.join('\n ')}]`],
    ['a list with comments', `; a run\n(${registerLog.join('\n ; [{( "\n')}\n)\n`],
    ['maps without line breaks', registerLog.join('')],
    ['tagged maps', registerLog.map((line) => `#jepsen.history.Op${line}`).join('\n')],
    ['a tag before the list', `#jepsen/history [${registerLog.join('\n')}]`],
    ['CRLF line endings and a byte order mark', `\ufeff${registerLog.join('\r\n')}\r\n`],
    ['discarded forms between the maps', registerLog.join('\n#_{:process 0 :type :ok "}" 1}\n')],
    ['blank lines', `\n\n${registerLog.join('\n\n')}\n\n`],
  ])('with %s parses to the same history for any chunk size', (_, text) => {
    expect(operationLines(text)).toEqual(registerOperations)
    for (const length of [1, 2, 7, 64])
      expect(readText(text, {}, length)).toEqual(readText(text, {}, 1 << 20))
  })

  test('brackets inside strings, characters and comments do not split records', () => {
    const values = ['"}]{"', '"\\"}"', '\\}', '"; no comment"', '#{1 2}']
    const text = values
      .map((value, i) => `{:process ${i} :type :invoke ; } "\n :f :write :value ${value}}`)
      .join('')
    for (const length of [1, 3, 1000]) {
      const result = readText(text, {}, length)
      expect('history' in result && result.history.operations.map(({ input }) => input)).toEqual([
        '}]{',
        '"}',
        '}',
        '; no comment',
        [1, 2],
      ])
    }
  })

  test('entry order is the clock when times are missing or decrease', () => {
    const untimed = registerLog.map((line) => line.replace(/ :time \d+,/, ''))
    expect(operationLines(untimed.join('\n'))[0]).toBe('p0 write null 3 -> null [0, 3] ok')
    const nonMonotonic = registerLog.join('\n').replace(':time 2000', ':time 900')
    expect(operationLines(nonMonotonic)[0]).toBe('p0 write null 3 -> null [0, 3] ok')
    expect(parseHistory(nonMonotonic)).toMatchObject({ timeFallsLine: 3, history: { clock: 'index' } })
  })

  test('times remain the clock when operations are logged at completion, out of invocation order', () => {
    const entry = (process: number, type: string, time: number): string =>
      `{:process ${process}, :type :${type}, :f :write, :value ${process}, :time ${time}}`
    const loggedAtCompletion = [
      entry(1, 'invoke', 5000),
      entry(1, 'ok', 9000),
      entry(0, 'invoke', 0),
      entry(0, 'ok', 10000),
    ]
    expect(operationLines(loggedAtCompletion.join('\n'))).toEqual([
      'p0 write null 0 -> null [0, 10] ok',
      'p1 write null 1 -> null [5, 9] ok',
    ])
    expect(parseHistory(loggedAtCompletion.join('\n'))).toMatchObject({ timeFallsLine: 3, isByTimes: true })
    expect(operationLines(loggedAtCompletion.join('\n'), { order: 'entries' })[0]).toBe(
      'p1 write null 1 -> null [0, 1] ok',
    )
    // Completion times also decrease when logs were concatenated or clocks differ.
    const skewed = [
      entry(1, 'invoke', 5000),
      entry(1, 'ok', 9000),
      entry(0, 'invoke', 0),
      entry(0, 'ok', 2000),
    ]
    expect(parseHistory(skewed.join('\n'))).toMatchObject({
      timeFallsLine: 3,
      ambiguities: [{ readings: [{ order: 'times' }, { order: 'entries' }] }],
    })
    expect(operationLines(skewed.join('\n'), { order: 'times' })[0]).toBe('p0 write null 0 -> null [0, 2] ok')
    const untimed = loggedAtCompletion.join('\n').replace(', :time 9000', '')
    expect(parseErrorOf(untimed, { order: 'times' })).toBe(
      '2:1 an event without a time, expected a time in every event, to order them by time',
    )
  })

  test('a map with both a call and a return is a complete operation', () => {
    expect(operationLines('{"ClientId":0,"Op":"write","Call":0,"Return":100,"Input":5}')).toEqual([
      'p0 write null 5 -> null [0, 100] ok',
    ])
  })

  test('epoch nanoseconds, too large for a number, are counted from the first timestamp', () => {
    const text = registerLog.join('\n').replaceAll(':time ', ':time 1700000000000000')
    expect(operationLines(text)[1]).toBe('p1 read null null -> 3 [1, 3.5] ok')
  })

  test("a value in a read's invocation is ignored", () => {
    const text = '[{:process 0 :type :invoke :f :read :value 4} {:process 0 :type :ok :f :read :value 4}]'
    expect(operationLines(text)).toEqual(['p0 read null null -> 4 [0, 1] ok'])
  })

  test('transactions keep their input and output, with or without :f', () => {
    const text = [
      '{:type :invoke :process 1 :value [[:append 5 1] [:r 6 nil]]}',
      '{:type :ok     :process 1 :value [[:append 5 1] [:r 6 [2]]]}',
      '{:type :invoke :process 1 :f :txn :value [[:w 5 1]]}',
    ]
    expect(operationLines(text.join('\n'))).toEqual([
      'p1 txn null [["append",5,1],["r",6,null]] -> [["append",5,1],["r",6,[2]]] [0, 1] ok',
      'p1 txn null [["w",5,1]] -> ? [2, Infinity] info',
    ])
  })

  test('a completion-only history yields operations with only end times', () => {
    const text = [
      '{:type :ok, :value [[:append :x 1]]}',
      '{:type :fail, :value [[:append :x 2]]}',
      '{:type :ok, :value [[:r :x [1]]]}',
    ].join('\n')
    expect(operationLines(text)).toEqual([
      'p?0 txn null [["append","x",1]] -> [["append","x",1]] [0, 0] ok',
      'p?1 txn null [["append","x",2]] -> ? [1, 1] fail',
      'p?2 txn null [["r","x",null]] -> [["r","x",[1]]] [2, 2] ok',
    ])
    expect(parseHistory(text).history.order).toBe('completions')
  })

  test('results that differ from the input are kept, such as a dequeued value or a token', () => {
    const operationText = (f: string, value: string, answer: string) =>
      `{:process 0 :type :invoke :f :${f} :value ${value}} {:process 0 :type :ok :f :${f} :value ${answer}}`
    const text = [
      operationText('dequeue', 'nil', '7'),
      operationText('enqueue', '8', '8'),
      operationText('acquire', 'nil', '33'),
    ].join('\n')
    expect(parseHistory(text).history.operations.map(({ output }) => output)).toEqual([7, null, 33])
  })
})

describe('keys of jepsen.independent', () => {
  const keyed = [
    '{:process 0 :type :invoke :f :write :value [7 1]}',
    '{:process 0 :type :ok :f :write :value [7 1]}',
    '{:process 0 :type :invoke :f :read :value [7 nil]}',
    '{:process 0 :type :ok :f :read :value [7 1]}',
    '{:process 0 :type :invoke :f :cas :value [8 [1 2]]}',
    '{:process 0 :type :ok :f :cas :value [8 [1 2]]}',
  ]

  test('are detected when every invocation value is a pair', () => {
    expect(operationLines(keyed.join('\n'))).toEqual([
      'p0 write 7 1 -> null [0, 1] ok',
      'p0 read 7 null -> 1 [2, 3] ok',
      'p0 cas 8 [1,2] -> true [4, 5] ok',
    ])
  })

  test('are not detected from cas alone, from transactions, or when a read has a nil value', () => {
    const cas = '{:process 0 :type :invoke :f :cas :value [1 2]}'
    const txn = '{:process 0 :type :invoke :f :txn :value [[:w 1 1] [:w 2 1]]}'
    const read = '{:process 1 :type :invoke :f :read :value nil}'
    for (const text of [cas, txn, `${keyed.join('\n')}\n${read}`])
      expect(parseHistory(text).history.operations.every(({ key }) => key === null)).toBe(true)
    expect(parseHistory(cas, { keyed: 'yes' }).history.operations[0]).toMatchObject({ key: 1, input: 2 })
    expect(parseHistory(keyed.join('\n'), { keyed: 'no' }).history.operations[0]!.input).toEqual([7, 1])
    expect(parseErrorOf(read, { keyed: 'yes' })).toBe(
      '1:1 a read whose value is not a pair, expected [key value] in every operation',
    )
  })

  test('are not detected when a read returns a non-pair, since pairs may be set elements', () => {
    const lines = [
      '{"process":0,"type":"invoke","f":"add","value":[0,1]}',
      '{"process":0,"type":"ok","f":"add","value":[0,1]}',
      '{"process":0,"type":"invoke","f":"read","value":[0,null]}',
    ]
    const withReadResult = (value: string): string[] =>
      operationLines([...lines, `{"process":0,"type":"ok","f":"read","value":${value}}`].join('\n'))
    expect(withReadResult('[0,[1]]')[1]).toBe('p0 read 0 null -> [1] [2, 3] ok')
    expect(withReadResult('[0,1,2]')[1]).toBe('p0 read null [0,null] -> [0,1,2] [2, 3] ok')
  })
})

describe('Jepsen logs', () => {
  const log = [
    'INFO  jepsen.core - Running test',
    'INFO  jepsen.util - 4\t:invoke\t:write\t3',
    'INFO  jepsen.util - :nemesis\t:info\t:start\tnil',
    'INFO  jepsen.util - 0\t:invoke\t:read\tnil',
    'INFO  jepsen.util - 4\t:ok\t:write\t3',
    'INFO  jepsen.util - 0\t:ok\t:read\t3',
    'INFO  jepsen.util - 0\t:invoke\t:cas\t[3 1]',
    'INFO  jepsen.util - 0\t:fail\t:cas\t[3 1]',
    'INFO  jepsen.util - 4\t:invoke\t:write\t2',
    'INFO  jepsen.util - 4\t:info\t:write\t:timed-out',
    '0 :invoke :read nil',
  ]

  test('are parsed for operations, skipping other lines', () => {
    expect(operationLines(log.join('\n'))).toEqual([
      'p4 write null 3 -> null [0, 3] ok',
      'p0 read null null -> 3 [2, 4] ok',
      'p0 cas null [3,1] -> ? [5, 6] fail',
      'p4 write null 2 -> ? [7, Infinity] info',
      'p0 read null null -> ? [9, Infinity] info',
    ])
    expect(parseHistory(log.join('\n')).leftOut).toMatchObject({ nemesis: 1, lines: 1 })
  })

  test.each([
    'INFO  jepsen.util - 6 \t:invoke :write \t38 \t:hint 0',
    'INFO [2020-06-15 12:00:00,123] jepsen worker 6 - jepsen.util 6\t:invoke\t:write\t38',
    '6\t:invoke\t:write\t38',
  ])('in the formats of other Jepsen versions are parsed: %s', (line) => {
    expect(operationLines(line)).toEqual(['p6 write null 38 -> ? [0, Infinity] info'])
  })

  test("in Porcupine's etcd format treat a failed cas as returning false", () => {
    expect(operationLines(log.join('\n'), { format: 'porcupine' })[2]).toBe(
      'p0 cas null [3,1] -> false [5, 6] ok',
    )
  })

  test("in Porcupine's key-value format have a separate key and an empty string as initial value", () => {
    const text = [
      '{:process 1, :type :invoke, :f :get, :key "0", :value nil}',
      '{:process 2, :type :invoke, :f :put, :key "0", :value "x"}',
      '{:process 1, :type :ok, :f :get, :key "0", :value ""}',
      '{:process 2, :type :ok, :f :put, :key "0", :value "x"}',
      '{:process 2, :type :invoke, :f :append, :key "0", :value "y"}',
      '{:process 2, :type :ok, :f :append, :key "0", :value "y"}',
    ].join('\n')
    expect(operationLines(text)).toEqual([
      'p1 read "0" null -> "" [0, 2] ok',
      'p2 write "0" "x" -> null [1, 3] ok',
      'p2 append "0" "y" -> null [4, 5] ok',
    ])
    expect(parseHistory(text)).toMatchObject({ format: 'porcupine', history: { initial: '' } })
  })
})

describe('JSON', () => {
  const events = [
    { process: 0, type: 'invoke', f: 'add', value: 1, time: 1000, index: 0 },
    { process: 0, type: 'ok', f: 'add', value: 1, time: 2000, index: 1 },
    { process: 'nemesis', type: 'info', f: 'start', value: null },
    { process: 'c2', type: 'invoke', f: 'read', time: 3000, index: 4 },
    { process: 'c2', type: 'ok', f: 'read', value: [1], time: 4000, index: 5 },
  ]
  const expected = ['p0 add null 1 -> null [1, 2] ok', 'c2 read null null -> [1] [3, 4] ok']

  test.each([
    ['jsonl', events.map((event) => JSON.stringify(event)).join('\n')],
    ['json', JSON.stringify(events)],
    ['json', JSON.stringify(events, null, 2)],
    ['json', events.map((event) => JSON.stringify(event, null, 2)).join('\n')],
  ])('as %s parses to the same history', (format, text) => {
    expect(operationLines(text)).toEqual(expected)
    expect(parseHistory(text).format).toBe(format)
    for (const length of [1, 5]) expect(readText(text, {}, length)).toEqual(readText(text))
  })

  test('an integer beyond the safe range is preserved as a string', () => {
    const text = '{"process":0,"type":"invoke","f":"write","value":9007199254740993}'
    expect(parseHistory(text).history.operations[0]!.input).toBe('9007199254740993')
  })

  test('history/1 preserves times, order and unrecorded results', () => {
    const text = [
      '{"format":"history/1","kind":"linearizability","model":"cas-register","initial":0,"time":"ns"}',
      '{"process":1,"op":"read","output":null,"outputKnown":false,"call":3000,"return":5000,"status":"ok"}',
      '{"process":0,"op":"cas","key":"k","value":[0,1],"output":true,"call":1000,"return":2000,"status":"ok"}',
      '{"process":2,"op":"write","value":4,"call":7000,"return":null,"status":"info"}',
    ].join('\n')
    expect(operationLines(text)).toEqual([
      'p0 cas "k" [0,1] -> true [1, 2] ok',
      'p1 read null null -> ? [3, 5] ok',
      'p2 write null 4 -> ? [7, Infinity] info',
    ])
    const { history, lines } = parseHistory(text)
    expect([history.model, history.initial, history.clock, [...lines]]).toEqual([
      'cas-register',
      0,
      'us',
      [3, 2, 4],
    ])
  })

  test('a history/1 transaction file may have only session order', () => {
    const text = [
      '{"format":"history/1","kind":"txn","model":"rw-register","order":"session"}',
      '{"process":0,"call":null,"return":null,"status":"ok","txn":[["w","x",1],["r","y",2]]}',
    ].join('\n')
    expect(operationLines(text)).toEqual([
      'p0 txn null [["w","x",1],["r","y",null]] -> [["w","x",1],["r","y",2]] [0, 0] ok',
    ])
    expect(parseHistory(text).history.order).toBe('session')
  })
})

describe('CSV', () => {
  test('accepts JSON or bare words in cells, with RFC 4180 quoting', () => {
    const text = [
      'process,f,key,value,output,call,return,outcome',
      '1,write,x,"[1,""a,b""]",,2,5,ok',
      'alice,read,x,,"two',
      'lines",1,3,',
      '0,write,y,2026-01-01,,7,,',
    ].join('\r\n')
    expect(operationLines(text)).toEqual([
      'alice read "x" null -> "two\\nlines" [1, 3] ok',
      'p1 write "x" [1,"a,b"] -> null [2, 5] ok',
      'p0 write "y" "2026-01-01" -> ? [7, Infinity] info',
    ])
    expect([...parseHistory(text).lines]).toEqual([3, 2, 5])
  })

  test('has a real-time clock when the column names include a unit', () => {
    const text = 'process,f,value,output,call_ms,return_ms\n0,write,1,,1.5,2\n'
    expect(operationLines(text)).toEqual(['p0 write null 1 -> null [1500, 2000] ok'])
    expect(parseHistory(text).history.clock).toBe('us')
  })
})

describe('invalid input is rejected with its position', () => {
  const [invoke] = registerLog
  test.each([
    ['', '1:1 an empty file, expected a history'],
    [' \n ', '1:1 an empty file, expected a history'],
    [
      'hello',
      '1:1 "hello", expected EDN, JSON, a Jepsen log, CSV with a header, or key=value lines; any other text needs --pattern with a named group for each column',
    ],
    ['[]', '1:1 no client operation, expected at least one'],
    ['{:process :nemesis :type :info :f :x}', '1:1 no client operation, expected at least one'],
    [
      `${invoke}\n{:type :ok :process 3 :f :read}`,
      '2:1 a completion without an invocation, expected the invocation first (--lenient skips such completions)',
    ],
    [
      `{:type :ok :process 3 :f :read}\n${invoke}`,
      '1:1 a completion without an invocation, expected the invocation first (--lenient skips such completions)',
    ],
    [
      '{:process 0 :type :invoke :f :read}\n {:process 0 :type :invoke :f :read}',
      '2:2 an invocation by p0, whose operation in line 1 is still open, expected one operation at a time per process (--lenient continues with a new process)',
    ],
    [
      '{:process 0 :type :invoke :f :a}\n{:process 0 :type :info :f :a}\n{:process 0 :type :invoke :f :a}',
      '3:1 an invocation by p0, whose last operation has an unknown outcome (line 2), expected one operation at a time per process (--lenient continues with a new process)',
    ],
    [
      '{:type :invoke :f :read}\n{:type :invoke :f :write :value 4}',
      '2:1 two open operations without a process, expected a process in every event',
    ],
    [
      '{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :write}',
      '2:1 a completion of write by p0, expected the completion of its read in line 1',
    ],
    [
      '{:process 0 :type :invoke :f :a :index 3}{:process 1 :type :invoke :f :a :index 3}',
      '1:42 the index 3 after 3, expected increasing indexes (--order entries ignores them)',
    ],
    [
      '{:process 0 :type :invoke :f :a :time ##NaN}',
      '1:1 the time "##NaN", expected a number or an ISO 8601 time',
    ],
    [
      '{:process 0 :type :ask :f :a}',
      '1:1 the type "ask", expected invoke, return, ok, fail or info, or a translation such as --map "type: ask=invoke, *=return"',
    ],
    ['{:process 0.5 :type :ok :f :a}', '1:1 the process 0.5, expected an integer or a name'],
    ['{:process 0 :f :a}', '1:1 a record without a type, expected invoke, ok, fail or info'],
    [`[${invoke}] 7`, `1:${invoke!.length + 4} more text, expected nothing after the list of records`],
    [`[${invoke}\n)`, '2:1 a ), expected a record'],
    [
      `[${invoke}`,
      '1:1 an incomplete record at the end of the file, expected a complete one (--lenient skips it)',
    ],
    [
      `${invoke}\n  {:process 1 :type`,
      '2:3 an incomplete record at the end of the file, expected a complete one (--lenient skips it)',
    ],
    [
      '{"process":0,"type":"invoke","f":"a"}\n{"process":1,"ty',
      '2:1 an incomplete record at the end of the file, expected a complete one (--lenient skips it)',
    ],
    ['{"process":0,"type":"invoke","f":"a",x:1}\n', '1:38 "x:1}", expected valid JSON'],
    ['{"format":"history/2"}', '1:1 the format "history/2", expected history/1'],
    [
      '{"format":"history/1","kind":"linearizability"}\n{"op":"read"}',
      '2:1 the outcome null, expected ok, fail or info',
    ],
    [
      '{"format":"history/1","kind":"linearizability"}\n{"op":"a","status":"ok","process":1,"call":4,"return":3}',
      '2:1 a return at 3, expected one no earlier than its call at 4',
    ],
    [
      'process,f\n1,a',
      '1:1 no column for call, return, expected columns with these names, or --map COLUMN=call,COLUMN=return, with duration_ms in place of return for a duration (the columns are "process", "f")',
    ],
    [
      'process,f,value,output,call,return\n1,read,,"x,1,2',
      '2:1 an incomplete record at the end of the file, expected a complete one (--lenient skips it)',
    ],
    [
      'process,f,value,output,call,return\n1,read,,,1',
      '2:1 an incomplete record at the end of the file, expected a complete one (--lenient skips it)',
    ],
    [
      'process,f,value,output,call,return\n1,read,,,1\n',
      '2:1 a row of 5 cells, expected 6, as in the header',
    ],
    [
      'process,f,value,output,call,return\n1,read,,,soon,2',
      '2:1 the call "soon", expected a number or an ISO 8601 time',
    ],
  ])('%s', (text, message) => {
    expect(parseErrorOf(text)).toBe(message)
  })

  test('nesting ten thousand levels deep, in every format', () => {
    const deep = '['.repeat(10_000)
    const message = `more than ${nestingMax} levels of nesting`
    expect(parseErrorOf(`{:process 0 :type :invoke :f :write :value ${deep}`)).toContain(message)
    expect(parseErrorOf(`{"process":0,"type":"invoke","f":"write","value":${deep}`)).toContain(message)
    const json = `{"process":0,"type":"invoke","f":"write","value":${deep}1${']'.repeat(10_000)}}`
    for (const text of [json, `[${json}]`]) expect(parseErrorOf(text)).toContain(message)
    expect(parseErrorOf(`0\t:invoke\t:write\t${deep}\n`)).toContain(message)
    const row = `0,write,"${deep}1${']'.repeat(10_000)}",,1,2`
    expect(parseErrorOf(`process,f,value,output,call,return\n${row}`)).toContain(message)
  })
})

describe('lenient mode', () => {
  test('skips and reports a truncated last record', () => {
    const truncated = registerLog.join('\n').slice(0, -12)
    expect(operationLines(truncated, { lenient: true })).toEqual(registerOperations.slice(0, 4))
    expect(parseHistory(truncated, { lenient: true }).leftOut.cut).toBe(true)
    const json = '{"process":0,"type":"invoke","f":"a"}\n{"process":1,"ty'
    expect(parseHistory(json, { lenient: true }).leftOut.cut).toBe(true)
  })

  test('treats a reused process as a new one and skips unmatched completions', () => {
    const text = [
      '{:process 7 :type :ok :f :a}',
      '{:process 0 :type :invoke :f :a}',
      '{:process 0 :type :info :f :a}',
      '{:process 0 :type :ok :f :a}',
      '{:process 0 :type :invoke :f :a}',
      '{:process 0 :type :invoke :f :a}',
    ].join('\n')
    const { history, leftOut } = parseHistory(text, { lenient: true })
    expect(history.operations.map(({ process }) => process)).toContain('p0/2')
    expect(leftOut.completions).toBe(2)
  })

  test('skips a completion that precedes the first invocation', () => {
    const text = [
      '{:type :ok :f :write :value 1 :process 0 :time 2}',
      '{:type :invoke :f :write :value 2 :process 1 :time 3000}',
      '{:type :ok :f :write :value 2 :process 1 :time 4000}',
    ].join('\n')
    expect(operationLines(text, { lenient: true })).toEqual(['p1 write null 2 -> null [3, 4] ok'])
    expect(parseHistory(text, { lenient: true }).leftOut.completions).toBe(1)
  })
})
