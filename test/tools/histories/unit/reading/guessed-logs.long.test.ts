import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import {
  entriesOf,
  mappingOf,
  openEntriesOf,
  type Mapping,
} from '../../../../../src/tools/histories/core/history/mapping/mapping.ts'
import { checkDefaults, openDefaults } from '../../../../../src/tools/histories/host/history-check.ts'
import { HistorySession } from '../../../../../src/tools/histories/host/history-session.ts'
import { historyProblem } from '../../../../../src/host/labs/lab-history.ts'
import { checkHistory } from '../../../../../src/library/index.ts'
import { checkLog, inspectLog } from './check-log.ts'

const file = (name: string): string =>
  readFileSync(new URL(`../../../../inputs/guessed-logs/${name}`, import.meta.url), 'utf8')
const jsonLines = (...records: object[]): string => records.map((record) => JSON.stringify(record)).join('\n')
/** Edits a saved mapping as its user would. The open entries that the edit does not name are ignored columns. */
const edited = (saved: Mapping, edit: Mapping): Mapping =>
  mappingOf([
    ...entriesOf(saved).map(({ path, meaning }) => ({
      path,
      meaning: meaning.startsWith('?') ? 'ignore' : meaning,
    })),
    ...entriesOf(edit),
  ])

test.each([
  ['leader-unknown.csv', 'illegal'],
  ['leader-unknown.edn', 'illegal'],
  ['counter-retries.edn', 'ok'],
  ['coarse-start.csv', 'ok'],
])('%s has a declared format, and is %s for good', async (name, answer) => {
  expect(await inspectLog(file(name), { isStrict: true })).toMatchObject({ answer, provisional: false })
})

describe('a log that is read by a guess is unknown, until its mapping is accepted', () => {
  test.each([
    ['missing-key-500.jsonl', 'ok', /^ {2}line 2: .*"key not found"}\n {4}read as p3 read "k1": info$/m],
    ['set-if-absent.csv', 'ok', /line 2: 0,SET,l0,v0,NX,OK,0,5\n[^]*Ignored columns: "flags"/],
    ['outcome-in-message.jsonl', 'illegal', /Ignored columns: .*"m/],
    ['numeric-level.jsonl', 'illegal', /Ignored columns: .*"level"/],
    ['expiry.csv', 'illegal', /line 2: 0,set,s,1,18,0,5\n[^]*Ignored columns: "ttl_ms"/],
    ['placeholder.csv', 'illegal', /read as p\d read "cart"/],
  ])('%s', async (name, answer, quote) => {
    const result = await inspectLog(file(name), { acceptsGuess: false })
    expect(result).toMatchObject({ answer: 'unknown', provisional: true, text: expect.stringMatching(quote) })
    expect(result.evidence).toMatchObject({ operations: [] })
    const accepted = await inspectLog(file(name), { ...result.saved, acceptsGuess: false })
    expect(accepted).toMatchObject({ answer, provisional: false })
    const { answer: unknown, mapping } = await checkHistory(file(name))
    expect([unknown, (await checkHistory(file(name), { mapping })).answer]).toEqual(['unknown', answer])
  })
})

test.each([
  ['last-error.jsonl', ['values', 'last_error', 'timeout'], '? info or ok'],
  ['test-says-fail.csv', ['values', 'status', 'FAIL'], '? fail or ok'],
  ['jmeter.csv', ['values', 'responseCode', '404'], '? info or absent'],
])('%s is unknown, with one question, which the saved mapping leaves open', async (name, path, meaning) => {
  const { answer, text, saved } = await inspectLog(file(name), { acceptsGuess: false })
  expect(answer).toBe('unknown')
  expect(text.match(/^ +\d+\. .{1,60}$/gm)).toHaveLength(2)
  expect(openEntriesOf(saved)).toEqual([{ path, meaning }])
  expect(await checkLog(file(name), saved)).toEqual({
    answer: 'refused',
    text: expect.stringContaining(meaning),
  })
})

test.each<[string, string, Mapping]>([
  ['last-error.jsonl', 'illegal', { values: { last_error: { timeout: 'ok' } } }],
  ['test-says-fail.csv', 'illegal', { values: { status: { FAIL: 'ok' } } }],
  ['jmeter.csv', 'illegal', { values: { responseCode: { 404: 'absent' } } }],
  ['missing-key-500.jsonl', 'illegal', { values: { body: { 'key not found': 'absent' } } }],
  ['numeric-level.jsonl', 'ok', { values: { level: { 30: 'ok', 40: 'info', 50: 'info' } } }],
  ['placeholder.csv', 'ok', { values: { value: { 'n/a': 'null' } } }],
  ['psql.txt', 'ok', { values: { sqlstate: { 40001: 'fail', '08006': 'info' } } }],
  ['nested-result.jsonl', 'ok', { map: { 'resp.kvs.0.value': 'output' }, values: { err: { '*': 'info' } } }],
  [
    'pino.jsonl',
    'ok',
    { map: { clientId: 'process', time: 'return_ms' }, values: { 'err.type': { '*': 'info' } } },
  ],
  [
    'kind-column.json',
    'ok',
    {
      map: { kind: 'f', invoked_at: 'call', completed_at: 'return' },
      values: { ok: { true: 'ok', false: 'fail' } },
    },
  ],
])('one edit of its saved mapping makes %s %s for good', async (name, answer, edit) => {
  const mapping = edited((await inspectLog(file(name))).saved, edit)
  const result = await inspectLog(file(name), { ...mapping, isStrict: true })
  expect(result, result.text).toMatchObject({ answer, provisional: false })
})

test('the draft for a refused log has its nested columns, with values from beyond the first records', async () => {
  const { answer, saved } = await inspectLog(file('nested-result.jsonl'))
  expect(answer).toBe('refused')
  expect(saved.map).toMatchObject({
    'resp.kvs.0.value': expect.stringMatching(/^\? holds djExMQ==, /),
    err: expect.stringContaining('request timed out'),
  })
})

describe('a weaker model', () => {
  test('is not chosen because a counter reads as nil before its first update', async () => {
    const { answer, text } = await checkLog(file('counter-nil.edn'))
    expect(answer).toBe('unknown')
    expect(text).toMatch(/illegal with --model counter\n.*ok with --model pn-counter/)
    expect((await checkLog(file('counter-nil.edn'), { model: 'counter' })).answer).toBe('illegal')
    expect(
      (await checkLog(file('counter-nil.edn').replace(':value 2, :time 35', ':value 5, :time 35'))).answer,
    ).toBe('ok')
  })

  test.each([
    ['total-queue', 'enqueue', 'drain', '[2,1]', 'ok'],
    ['total-queue', 'enqueue', 'drain', '[2]', 'illegal'],
    ['set-full', 'broadcast', 'read', '[1,2]', 'ok'],
  ])(
    '%s decides a history of %s and %s, which no other model has: %s is %s',
    async (_, add, read, items, answer) => {
      const rows = [`0,${add},1,,0,1,ok`, `0,${add},2,,2,3,ok`, `1,${read},,"${items}",4,5,ok`]
      const log = ['process,f,value,output,call,return,outcome', ...rows].join('\n')
      expect((await checkLog(log)).answer).toBe(answer)
    },
  )
})

describe('a log with outcomes of its own', () => {
  const log = (read: string, ...last: object[]): string =>
    jsonLines(
      ...[
        { op: 'put', value: 'a' },
        { op: 'put', value: 'b' },
        { op: 'get', value: 'b' },
        { op: 'get', value: read, error: 'timeout' },
        ...last,
      ].map((record, at) => ({ client: at, status: 'ok', start: 2 * at, end: 2 * at + 1, ...record })),
    )

  test('stays ok if the discarded read would not change that', async () => {
    expect(await inspectLog(log('b'))).toMatchObject({ answer: 'ok', provisional: true })
  })

  test.each<Mapping>([{ map: { status: 'outcome' } }, { values: { status: { ok: 'ok' } } }])(
    'keeps the outcomes that the user has mapped with %j',
    async (mapping) => {
      expect((await checkLog(log('a'), mapping)).answer).toBe('illegal')
    },
  )

  test.each([
    [{ error: 'refused' }, /line 5.* the value "refused" of "error"/],
    [{ status: 'failed' }, /line 5: .* the value "failed" in the column "status"/],
    [{ retried: true }, /line 5: .* the value "true" in the column "retried"/],
  ])('no longer fits its mapping with %j, which a strict check names', async (change, sentence) => {
    const { mapping } = await checkHistory(log('b'))
    const later = log('b', { op: 'put', value: 'c', ...change })
    expect(await checkHistory(later, { mapping, strict: true })).toMatchObject({
      answer: 'unknown',
      verdicts: [{ sentence: expect.stringMatching(sentence) }],
    })
  })

  test('still fits its mapping when nothing failed', async () => {
    const { mapping } = await checkHistory(log('b'))
    const later = log('b').replace(',"error":"timeout"', '')
    expect(await checkHistory(later, { mapping, strict: true })).toMatchObject({
      answer: 'ok',
      provisional: false,
    })
  })
})

test.each([
  ['an empty column of errors', 'error', '', 'reset'],
  ['a status code that was always 200', 'code', '200', '503'],
])('a saved mapping does not ignore %s', async (_, name, success, failure) => {
  const log = (cell: string): string =>
    `client,op,value,start,end,${name}\n1,put,a,0,1,${cell}\n2,get,a,2,3,${success}`
  const { saved } = await inspectLog(log(success))
  expect((await checkLog(log(failure), saved)).text).toMatch(
    `line 2, column 1: found the value "${failure}" of "${name}"`,
  )
})

test.each(['write,c,rejected', 'read,,deadline_exceeded'])(
  'a result that the saved mapping lacks may be a new failure: %s',
  async (row) => {
    const rows = ['write,a,ok', 'write,b,timeout', 'read,,a', 'read,,timeout']
    const log = (all: string[]): string =>
      [
        'process,f,value,output,call,return',
        ...all.map((it, at) => `${at},${it},${2 * at},${2 * at + 1}`),
      ].join('\n')
    const { saved } = await inspectLog(log(rows))
    expect((await checkLog(log(rows), { ...saved, isStrict: true })).answer).toBe('ok')
    expect((await checkLog(log([...rows, row]), { ...saved, isStrict: true })).text).toContain(
      `line 6: the mapping does not explain the value "${row.split(',')[2]}" in the column "output"`,
    )
    const later = await inspectLog(log([...rows, row]), saved)
    expect(later.provisional).toBe(true)
    expect((await checkLog(log([...rows, row]), { ...later.saved, isStrict: true })).answer).toBe(
      later.answer,
    )
  },
)

test('a stream whose columns are guessed after a first attempt failed is read to its end', async () => {
  const rows = Array.from(
    { length: 9000 },
    (_, at) => `${at % 3},${at % 2 ? 'get' : 'put'},v${at >> 1},${10 * at},${10 * at + 5}\n`,
  )
  const text = Buffer.from(`client,op,value,t0,t1\n${rows.join('')}0,get,v1,99990,99995\n`)
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < text.length; at += 1 << 14) yield text.subarray(at, at + (1 << 14))
  }
  const session = new HistorySession({ cancelled: new Int32Array(1), memoryMb: 4096 }, () => undefined)
  expect((await session.open('log', chunks(), null, openDefaults)).operations).toBe(9001)
  expect((await session.runChecks({ ...checkDefaults, acceptsGuess: true })).verdicts[0]!.answer).toBe(
    'illegal',
  )
})

test("a lab's history keeps its key although its columns are guessed", async () => {
  const text = 'client,op,value,start_ms,end_ms\n1,put,1,0,4\n1,put,2,5,9\n2,get,1,20,24'
  const step = { kind: 'history', model: 'register', history: { name: 'a.csv', text }, correct: [2] }
  expect(await historyProblem(step as never, 'steps[0]')).toBeNull()
  expect((await checkHistory(text)).answer).toBe('unknown')
})
