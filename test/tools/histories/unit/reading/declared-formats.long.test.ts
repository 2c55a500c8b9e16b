import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { prng } from '../../../../../src/core/base/prng.ts'
import { breadth } from '../../../../soak.ts'
import { checkLog, inspectLog } from './check-log.ts'
import { jsonLinesOf, registerLog, type RegisterRecord } from './register-log.ts'

type Row = { readonly [name: string]: unknown }

const seeds = (count: number): number[] => Array.from({ length: count }, (_, seed) => seed)

function events(records: readonly RegisterRecord[]): Row[] {
  return records
    .flatMap(({ process, f, key, value, output, call_ns, return_ns, outcome }) => [
      { process, type: 'invoke', f, value: [key, value], time: call_ns },
      { process, type: outcome, f, value: [key, value ?? output], time: return_ns },
    ])
    .sort((a, b) => a.time - b.time)
}

function csvOf(rows: readonly Row[]): string {
  const names = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const cell = (value: unknown): string =>
    typeof value === 'object' && value !== null
      ? `"${JSON.stringify(value).replaceAll('"', '""')}"`
      : String((value as string | null) ?? '')
  return [names, ...rows.map((row) => names.map((name) => cell(row[name])))].join('\n')
}

function ednOf(value: unknown): string {
  if (value === null || typeof value !== 'object') return value === null ? 'nil' : JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(ednOf).join(' ')}]`
  return `{${Object.entries(value)
    .map(([name, member]) => `:${name} ${ednOf(member)}`)
    .join(', ')}}`
}

const same = (records: readonly RegisterRecord[]): Row[] => records.map((record) => ({ ...record }))
const formats: [string, (records: readonly RegisterRecord[]) => Row[], (rows: readonly Row[]) => string][] = [
  ['the documented fields in JSON', same, jsonLinesOf],
  ['the documented fields in CSV', same, csvOf],
  ["Jepsen's format in EDN", events, (rows) => rows.map(ednOf).join('\n')],
  ["Jepsen's format in JSON", events, jsonLinesOf],
  [
    'history/1',
    (records) =>
      records.map(({ f, outcome, call_ns, return_ns, ...rest }) => ({
        ...rest,
        op: f,
        status: outcome,
        call: call_ns,
        return: return_ns,
      })),
    (rows) => jsonLinesOf([{ format: 'history/1', kind: 'linearizability', model: 'kv' }, ...rows]),
  ],
]

/** Names that mean something in other logs, and names that mean nothing. */
const names = (
  'leader last_error toxic retries error exception result resp state success code level msg client pid thread action ' +
  'method val args start end ts timestamp latency kind event phase bucket table txn_id version meta'
).split(' ')
const cells: unknown[][] = [
  ['n1', 'unknown'],
  [undefined, 'timeout'],
  ['ok', 'fail', 'info'],
  [true, false],
  [0, 1, 2],
  [200, 404, 503],
  [8, 9, 10, 11, 12],
  [undefined, { error: 'reset_peer', ok: false, value: 9 }],
]

describe.each(formats)('in %s', (_, rowsOf, textOf) => {
  test('a further field changes neither the verdict nor its evidence', async () => {
    for (const seed of seeds(breadth(1, 16) * names.length)) {
      const random = prng(seed, 'further field')
      const pick = <T>(choices: readonly T[]): T => choices[Math.floor(random.unit() * choices.length)]!
      const isStale = random.unit() < 0.5
      const rows = rowsOf(registerLog({ count: 24, keys: 2, clients: 3, unknown: 0.1, isStale, seed }))
      const [name, choices] = [names[seed % names.length]!, pick(cells)]
      const extended = rows.map((row) => JSON.parse(JSON.stringify({ ...row, [name]: pick(choices) })) as Row)
      const { answer, provisional, evidence } = await inspectLog(textOf(extended))
      expect({ answer, provisional, evidence }, `${name}, seed ${seed}`).toEqual({
        answer: isStale ? 'illegal' : 'ok',
        provisional: false,
        evidence: (await inspectLog(textOf(rows))).evidence,
      })
    }
  })
})

test.each([
  ['key', 'object'],
  ['output', 'result'],
  ['"ok"', '"success"'],
])('a log that has its %s under the name %s is not read by the definition', async (name, synonym) => {
  const log = jsonLinesOf(registerLog({ count: 40, keys: 3 })).replaceAll(name, synonym)
  expect(await inspectLog(log)).toMatchObject({ answer: 'ok', provisional: true })
})

describe('a documented name that belongs to another format', () => {
  const records = registerLog({ count: 0, isStale: true })

  test.each([
    [2, { outcome: 'info' }],
    [3, { outcome: 'fail' }],
    [4, { outcome: 'cached', f: 'read', call_ms: 0 }],
  ])('is inert too (format %i, %j)', async (format, extra) => {
    const [, rowsOf, textOf] = formats[format]!
    const log = textOf(rowsOf(records).map((row) => ({ ...row, ...extra })))
    expect(await inspectLog(log)).toMatchObject({ answer: 'illegal', provisional: false })
  })

  test("makes the verdict provisional if it is a key in Jepsen's events", async () => {
    const log = jsonLinesOf(
      events(records).map((row, at) => ({ ...row, value: (row['value'] as unknown[])[1], key: at >> 1 })),
    )
    expect((await inspectLog(log)).provisional).toBe(true)
  })

  test('does not displace the result that a read has under value', async () => {
    const log = csvOf(
      records.map(({ output, value, ...rest }) => ({ ...rest, value: value ?? output, result: 9 })),
    )
    expect(await inspectLog(log)).toMatchObject({ answer: 'illegal', provisional: false })
  })
})

test("a flag beside Jepsen's completion of a cas is its result, provisionally", async () => {
  const log = readFileSync(new URL('../../../../inputs/histories/cas-zero.jsonl', import.meta.url), 'utf8')
  expect(await inspectLog(log)).toMatchObject({ answer: 'illegal', provisional: true })
})

test('a file with whole seconds keeps its tick beside a finer one, and the verdict says that it needs it', async () => {
  const writer = 'f,value,call,return\nwrite,1,10:00:00,10:00:01\nwrite,2,10:00:02,10:00:03'
  const reader = (second: number): string =>
    `f,value,call,return\nread,1,10:00:0${second}.201,10:00:0${second}.250`
  expect(await checkLog([writer, reader(3)])).toEqual({
    answer: 'ok',
    text: expect.stringContaining('if the clocks differed'),
  })
  expect((await checkLog([writer, reader(4)])).answer).toBe('illegal')
})

describe.each([
  ['rounded down', Math.floor],
  ['rounded to the nearest', Math.round],
])('with its times %s, a correct history stays correct', (_, round) => {
  const epochMs = 1_766_650_000_000
  const times: [string, (call: number, end: number) => object][] = [
    ['both ends', (call, end) => ({ call_ms: round(call / 1e6), return_ms: round(end / 1e6) })],
    [
      'a start and an exact duration',
      (call, end) => ({ call_ms: round(call / 1e6), duration_ns: end - call }),
    ],
    [
      'an end and an exact duration',
      (call, end) => ({ return_ms: round(end / 1e6), duration_us: (end - call) / 1e3 }),
    ],
    [
      'a start and a rounded duration',
      (call, end) => ({ call_ms: round(call / 1e6), duration_ms: round((end - call) / 1e6) }),
    ],
    [
      'an end and a rounded duration',
      (call, end) => ({ return_ms: round(end / 1e6), duration_ms: round((end - call) / 1e6) }),
    ],
    [
      'an exact start and a rounded duration',
      (call, end) => ({ call_ns: call, duration_ms: round((end - call) / 1e6) }),
    ],
    [
      'a date and a duration',
      (call, end) => ({ call: new Date(epochMs + round(call / 1e6)), duration_ns: end - call }),
    ],
    [
      'milliseconds written as microseconds',
      (call, end) => ({ call_us: 1000 * (epochMs + round(call / 1e6)), duration_ns: end - call }),
    ],
  ]

  test.each(times)('given %s', async (_name, timesOf) => {
    for (const seed of seeds(breadth(2, 60))) {
      const [unknown, goesOn] = [[0, 0.02, 0.05, 0.05][seed % 4], seed % 4 >= 2]
      // Ten times as fast, several operations of a client fall into one tick.
      const speed = seed % 4 === 3 ? 10 : 1
      const records = registerLog({ count: 300, keys: 3, clients: 3, unknown, goesOn, seed })
      const log = jsonLinesOf(
        records.map(({ call_ns, return_ns, ...rest }) => ({
          ...rest,
          ...timesOf(Math.floor(call_ns / speed), Math.floor(return_ns / speed)),
        })),
      )
      const { answer, text } = await checkLog(log)
      expect(answer, `seed ${seed}: ${text}`).toBe('ok')
    }
  })
})

test.each([
  [
    'a process keeps its order within one tick',
    ['0,write,1,,5,300', '0,write,2,,5,200', '0,read,,1,5,100'],
    'illegal',
  ],
  [
    'a read may overlap a write in the next tick',
    ['0,write,1,,1,300', '0,write,2,,5,600', '1,read,,1,6,100'],
    'ok',
  ],
  ['a read two ticks later does not', ['0,write,1,,1,300', '0,write,2,,5,600', '1,read,,1,7,100'], 'illegal'],
])('%s', async (_, rows, answer) => {
  const log = ['process,f,value,output,call_ms,duration_us', ...rows].join('\n')
  expect((await checkLog(log)).answer).toBe(answer)
})
