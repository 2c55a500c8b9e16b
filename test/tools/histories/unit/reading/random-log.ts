/** Key-value histories whose verdict is known by construction, written in random dialects. */
import type { Json } from '../../../../../src/core/base/json.ts'
import { prng, type Prng } from '../../../../../src/core/base/prng.ts'
import type { Mapping } from '../../../../../src/tools/histories/core/history/mapping/mapping.ts'
import { valueText } from '../../../../../src/core/history/value-text.ts'

interface Operation {
  client: number
  f: 'read' | 'write' | 'delete'
  table: string
  key: string
  value: number | null
  callMs: number
  returnMs: number
  outcome: 'ok' | 'fail' | 'info'
}

type Row = { [column: string]: Json }

export interface RandomLog {
  readonly answer: 'ok' | 'illegal'
  readonly files: readonly string[]
  /** The true mapping. */
  readonly mapping: Mapping
  /** The number of operations. */
  readonly size: number
  readonly form: (typeof forms)[number] | null
}

/** The odd seeds have one of these on top of their dialect. */
const forms = [
  'pairs',
  'prefix',
  'pattern',
  'tagged',
  'status as result',
  'bare duration',
  'fault',
  'start-up',
  'placeholder',
  'quoted',
  'failed with error',
  'not found',
] as const

function pick<T>(random: Prng, ...choices: readonly T[]): T {
  return choices[Math.floor(random.unit() * choices.length)]!
}

/** Every operation takes effect in the middle of its interval, at intervals of 10 ms. */
function operationsOf(
  random: Prng,
  tables: readonly string[],
  mayFail: boolean,
  isLegal: boolean,
): Operation[] {
  const store = new Map<string, number | null>()
  const operations: Operation[] = []
  const add = (
    entry: Pick<Operation, 'f' | 'table' | 'key' | 'value' | 'outcome'>,
    spreadMs: number,
  ): void => {
    const atMs = 100 + 10 * operations.length
    const spread = (): number => 1 + Math.floor(random.unit() * spreadMs)
    operations.push({
      ...entry,
      client: operations.length % 3,
      callMs: atMs - spread(),
      returnMs: atMs + spread(),
    })
  }
  const count = pick(random, 0, 2, 5, 12, 40)
  for (let at = 0; at < count; at++) {
    const [table, key] = [pick(random, ...tables), pick(random, 'x', 'y')]
    const f = pick(random, 'read', 'read', 'read', 'write', 'write', 'write', 'delete')
    const outcome = mayFail ? pick(random, 'ok', 'ok', 'ok', 'ok', 'fail', 'info') : 'ok'
    const value =
      f === 'write' ? 10 + at : f === 'read' && outcome === 'ok' ? (store.get(table + key) ?? null) : null
    if (f !== 'read' && (outcome === 'ok' || (outcome === 'info' && random.unit() < 0.5)))
      store.set(table + key, value)
    add({ f, table, key, value, outcome }, 14)
  }
  // The last three operations decide the verdict. The second write fails, goes to another table, or makes the first
  // stale.
  const kind = pick(random, 'stale', mayFail ? 'failed' : 'stale', tables.length > 1 ? 'elsewhere' : 'stale')
  const target = { table: tables[0]!, key: 'z' }
  const endingStart = operations.length
  add({ ...target, f: 'write', value: 901, outcome: 'ok' }, 1)
  const table = kind === 'elsewhere' ? tables[1]! : target.table
  add({ ...target, table, f: 'write', value: 902, outcome: kind === 'failed' ? 'fail' : 'ok' }, 1)
  add({ ...target, f: 'read', value: (kind === 'stale') === isLegal ? 902 : 901, outcome: 'ok' }, 1)
  for (const entry of operations.slice(endingStart))
    [entry.callMs, entry.returnMs] = [entry.callMs + 20, entry.returnMs + 20]
  return operations
}

/**
 * Possible column names, and the cells for ok, fail and info. Null names mean that the result column holds the failure.
 */
const outcomeEncodings: readonly (readonly [readonly string[] | null, readonly [Json, Json, Json]])[] = [
  [
    ['outcome', 'status'],
    ['ok', 'fail', 'info'],
  ],
  [
    ['status', 'state', 'ergebnis'],
    ['done', 'refused', 'no answer'],
  ],
  [
    ['status', 'status_code', 'http'],
    [200, 409, 504],
  ],
  [
    ['rc', 'code', 'status'],
    [0, 9, 4],
  ],
  [
    ['error', 'err', 'problem', 'msg'],
    [null, 'not the leader, try n2', 'context deadline exceeded'],
  ],
  [
    ['Err', 'reply_kind'],
    ['OK', 'ErrWrongLeader', 'ErrTimeout'],
  ],
  [
    ['ok', 'success', 'acked'],
    [true, false, null],
  ],
  [null, [null, 'ErrWrongLeader', 'i/o timeout']],
]

const timeFormats: readonly (readonly [string, (ms: number) => Json])[] = [
  ['ms', (ms) => ms],
  ['ms', (ms) => 1766650000000 + ms],
  ['s', (ms) => (1766650000000 + ms) / 1000],
  ['ns', (ms) => `${1766650000000 + ms}000000`],
  ['ms', (ms) => new Date(1766650000000 + ms).toISOString()],
]

export function randomLog(seed: number): RandomLog {
  const random = prng(seed, 'log')
  const withProbability = (probability: number): boolean => random.unit() < probability
  const isLegal = withProbability(0.5)
  const isComposite = withProbability(0.3)
  const mayFail = withProbability(0.7)
  const operations = operationsOf(random, isComposite ? ['users', 'orders'] : ['users'], mayFail, isLegal)
  const form = seed % 2 === 0 ? null : pick(prng(seed, 'form'), ...forms)
  const isText = form === 'pairs' || form === 'pattern'
  const anyFormat = pick(random, 'csv', 'jsonl', 'json')
  const needsJson = form === 'tagged' || form === 'start-up' || form === 'quoted'
  const format = isText || form === 'prefix' ? form : needsJson ? 'jsonl' : anyFormat
  const anyLayout = pick(random, 'interval', 'duration', 'events')
  const isWhole = form === 'tagged' || form === 'status as result' || form === 'fault'
  const layout = form === 'bare duration' ? 'duration' : isWhole ? 'interval' : anyLayout
  const [request, reply] =
    format !== 'csv' && !isText && !isWhole && withProbability(0.4)
      ? pick(random, ['input.', 'output.'], ['req.', 'resp.'])
      : ['', '']
  const map: { [column: string]: string } = {}
  const values: { [column: string]: { [value: string]: string } } = {}
  const column = (field: string, prefix: string, ...names: string[]): string => {
    const name = prefix + (withProbability(0.97) ? pick(random, ...names) : `my_${field.slice(0, 3)}x`)
    map[name] = field
    return name
  }
  const [unit, time] = pick(random, ...timeFormats)
  const suffix = withProbability(0.5) ? `_${unit}` : ''
  const names = {
    process: column('process', '', 'client', 'thread', 'ClientId'),
    f: column('f', request, 'op', 'f', 'method'),
    table: isComposite ? request + pick(random, 'table', 'bucket', 'ns') : '',
    key: column('key', request, 'key', 'key', 'id', 'path'),
    value: column('value', request, 'value', 'val'),
    output: column('output', reply, 'result', reply === '' ? 'output' : 'value'),
    type: layout === 'events' ? column('type', '', 'event', 'type', 'phase') : '',
    call:
      layout === 'events'
        ? column(`time_${unit}`, '', `ts${suffix}`, 'timestamp')
        : column(`call_${unit}`, '', `start${suffix}`),
    end:
      layout === 'interval'
        ? column(`return_${unit}`, '', `end${suffix}`)
        : layout === 'duration'
          ? form === 'bare duration'
            ? column('duration_us', '', 'duration')
            : column('duration_ms', '', 'latency_ms')
          : '',
  }
  if (isComposite) map[names.table] = 'key'
  const [read, write, remove] = pick(
    random,
    ['read', 'write', 'delete'],
    ['GET', 'PUT', 'DEL'],
    ['R', 'W', 'Delete'],
    ['get', 'set', 'del'],
    ['Get', 'Put', 'Delete'],
    ['fetch', 'store', 'drop'],
  )
  const operationNames = { read, write, delete: remove }
  values[names.f] = { [read]: 'read', [write]: 'write', [remove]: 'delete' }
  const [begin, end] = pick(
    random,
    ['call', 'return'],
    ['start', 'end'],
    ['request', 'response'],
    ['invoke', 'complete'],
    ['send', 'recv'],
  )
  if (layout === 'events') values[names.type] = { [begin]: 'invoke', [end]: 'return' }
  const anyEncoding = pick(random, ...outcomeEncodings)
  const hasErrors = form === 'failed with error' || form === 'not found' || form === 'tagged'
  const [outcomeNames, cells] = hasErrors
    ? ([[form === 'tagged' ? `${names.output}.error` : 'error'], outcomeEncodings[4]![1]] as const)
    : form === 'status as result'
      ? ([null, ['ok', 'ErrWrongLeader', 'timeout']] as const)
      : anyEncoding
  const outcomeName = outcomeNames === null ? names.output : reply + pick(random, ...outcomeNames)
  const cellOf = { ok: cells[0], fail: cells[1], info: cells[2] }
  if (mayFail)
    values[outcomeName] = Object.fromEntries(
      Object.entries(cellOf).flatMap(([outcome, cell]) =>
        cell === null && outcome === 'ok' ? [] : [[valueText(cell), outcome]],
      ),
    )
  if (form === 'status as result') map[names.output] = 'outcome'
  if (form === 'placeholder') values[names.output] = { ...values[names.output], '(nil)': 'null' }
  if (form === 'not found') values[outcomeName] = { ...values[outcomeName], 'key not found': 'absent' }
  if (form === 'failed with error' || form === 'not found') values['status'] = { failed: 'fail' }
  if (form === 'fault') values[names.f]!['partition'] = 'skip'
  const valueOf = pick<(value: number) => Json>(
    random,
    (value) => value,
    (value) => `v${value}`,
  )
  const extra = pick(random, null, 'host', 'comment', 'request_id', 'region')
  if (extra !== null) map[extra] = 'ignore'
  const records = operations.flatMap((entry, at) => {
    const value = entry.value === null ? null : valueOf(entry.value)
    const requestFields: Row = {
      [names.process]: entry.client,
      [names.f]: operationNames[entry.f],
      ...(isComposite && { [names.table]: entry.table }),
      [names.key]: entry.key,
      [names.value]: entry.f === 'write' ? value : null,
      ...(extra !== null && { [extra]: extra === 'request_id' ? `r${at}` : pick(random, 'alpha', 'beta') }),
    }
    const responseFields: Row = { [names.output]: entry.f === 'read' ? value : null }
    if (mayFail) responseFields[outcomeName] = cellOf[entry.outcome] ?? responseFields[outcomeName] ?? null
    const isAbsent = entry.f === 'read' && entry.outcome === 'ok' && value === null
    if (form === 'quoted' && entry.f === 'read' && value !== null)
      responseFields[names.output] = valueText(value)
    if (form === 'placeholder' && isAbsent) responseFields[names.output] = '(nil)'
    if (form === 'not found') responseFields[outcomeName] = isAbsent ? 'key not found' : cellOf[entry.outcome]
    if (form === 'failed with error' || form === 'not found')
      responseFields['status'] = (responseFields[outcomeName] ?? null) === null ? 'ok' : 'failed'
    if (form === 'status as result') {
      requestFields[names.value] = value
      responseFields[names.output] = cellOf[entry.outcome]
    }
    const record = (atMs: number, row: Row) => ({ client: entry.client, atMs, row })
    if (layout === 'events')
      return [
        record(entry.callMs, { [names.call]: time(entry.callMs), [names.type]: begin, ...requestFields }),
        record(entry.returnMs, {
          [names.call]: time(entry.returnMs),
          [names.type]: end,
          ...requestFields,
          ...responseFields,
        }),
      ]
    const last =
      layout === 'interval'
        ? time(entry.returnMs)
        : (entry.returnMs - entry.callMs) * (form === 'bare duration' ? 1000 : 1)
    return [
      record(entry.returnMs, {
        ...requestFields,
        ...responseFields,
        [names.call]: time(entry.callMs),
        [names.end]: last,
      }),
    ]
  })
  if (form === 'fault') {
    const row = { [names.process]: 'chaos', [names.f]: 'partition', [names.key]: 'n1' }
    records.push({ client: 0, atMs: 95, row: { ...row, [names.call]: time(90), [names.end]: time(95) } })
  }
  records.sort((a, b) => a.atMs - b.atMs)
  const perClient = [0, 1, 2].map((client) => records.filter((entry) => entry.client === client))
  const groups = pick(random, [records], [perClient.flat()], perClient)
  const columns = [...new Set(records.flatMap(({ row }) => Object.keys(row)))]
  const tagged = ({ [names.f]: f, [names.key]: key, [names.value]: value, ...row }: Row): Row => {
    const { [names.output]: result = null, [outcomeName]: error = null, ...rest } = row
    const op = { [f as string]: { [names.key]: key!, ...(value !== null && { [names.value]: value! }) } }
    return { ...rest, [names.f]: op, [names.output]: error === null ? { Ok: result } : { Err: error } }
  }
  const files = groups.map((group) => {
    const rows = group.map(({ row }) => (form === 'tagged' ? tagged(row) : row))
    if (form === 'start-up' && rows.length > 0) rows.unshift({ level: 'info', msg: 'connected', servers: 3 })
    return isText ? linesOf(format, columns, rows) : textOf(format, rows)
  })
  if (form === 'tagged')
    for (const name of [names.key, names.value]) {
      map[`${names.f}.${name}`] = map[name]!
      delete map[name]
    }
  // These forms have no column for errors unless there is one.
  const hasError = records.some(({ row }) => (row[outcomeName] ?? null) !== null)
  if ((form === 'tagged' || form === 'pairs' || form === 'failed with error') && !hasError)
    delete values[outcomeName]
  const mapping: Mapping = {
    map,
    values,
    order: 'times',
    ...(form === 'quoted' && { numbers: 'unquoted' }),
    ...(form === 'pattern' && {
      patterns: [`^> ${columns.map((name) => `<(?<${name}>[^>]*)>`).join(' ')}$`],
    }),
  }
  return { answer: isLegal ? 'ok' : 'illegal', files, mapping, form, size: operations.length }
}

function linesOf(format: string, columns: readonly string[], rows: readonly Row[]): string {
  const pair = ([name, value]: [string, Json]): string[] =>
    value === null
      ? []
      : [`${name}=${valueText(value).includes(' ') ? JSON.stringify(value) : valueText(value)}`]
  const line = (row: Row): string =>
    format === 'pairs'
      ? Object.entries(row).flatMap(pair).join(' ')
      : `> ${columns.map((name) => `<${valueText(row[name])}>`).join(' ')}`
  return rows.length === 0 ? '' : ['starting the test', ...rows.map(line), ''].join('\n')
}

function textOf(format: string, rows: readonly Row[]): string {
  if (format === 'jsonl') return rows.map((row) => `${JSON.stringify(nested(row))}\n`).join('')
  if (format === 'prefix')
    return rows.map((row) => `[main] INFO kv.Client - ${JSON.stringify(nested(row))}\n`).join('')
  if (format === 'json') return JSON.stringify({ test: 'kv', log: rows.map(nested) }, null, 1)
  const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const cell = (value: Json = null): string =>
    typeof value === 'string' ? `"${value}"` : value === null ? '' : JSON.stringify(value)
  return [columns.join(','), ...rows.map((row) => columns.map((name) => cell(row[name])).join(','))].join(
    '\n',
  )
}

function nested(row: Row): Row {
  const record: Row = {}
  for (const [path, value] of Object.entries(row)) {
    const [outer, inner] = path.split('.') as [string, string?]
    record[outer] = inner === undefined ? value : { ...(record[outer] as Row), [inner]: value }
  }
  return record
}
