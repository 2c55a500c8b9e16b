import { prng } from '../../../../../src/core/base/prng.ts'

export interface RegisterLogOptions {
  readonly count: number
  readonly keys?: number
  readonly clients?: number
  /** The share of operations whose outcome is unknown. */
  readonly unknown?: number
  /** Whether a client keeps its process after an unknown outcome. */
  readonly goesOn?: boolean
  /** The number of different values; 0 for a new one in every write. */
  readonly values?: number
  /** The share of updates that are a compare-and-set. */
  readonly cas?: number
  /** Whether one client ends the history by writing 8, writing 9 and reading 8. No other operation has these values. */
  readonly isStale?: boolean
  readonly seed?: number
}

export interface RegisterRecord {
  process: number
  f: string
  key: string
  value: number | null
  call_ns: number
  return_ns: number
  outcome: string
  expected?: number
  output?: number | null
}

/** A history in the documented fields, in call order. Each operation takes effect inside its interval of about 1 ms. */
export function registerLog(options: RegisterLogOptions): RegisterRecord[] {
  const {
    count,
    keys = 100,
    clients = 16,
    unknown = 0,
    goesOn = false,
    values = 0,
    cas = 0,
    isStale = false,
    seed = 1,
  } = options
  const random = prng(seed, 'register log')
  const below = (limit: number): number => Math.floor(random.unit() * limit)
  const freeAt = Array.from({ length: clients }, () => 0)
  const processes = freeAt.map((_, client) => client)
  const steps = Array.from({ length: count }, (_, index) => {
    const client = freeAt.indexOf(Math.min(...freeAt))
    const call = freeAt[client]! + 1 + below(5e5)
    const effectAt = call + 1 + below(1e6)
    freeAt[client] = effectAt + 1 + below(1e6)
    const f = random.unit() < 0.5 ? 'read' : random.unit() < cas ? 'cas' : 'write'
    const record: RegisterRecord = {
      process: processes[client]!,
      f,
      key: `k${below(keys)}`,
      value: f === 'read' ? null : values > 0 ? below(values) : index + 10,
      call_ns: call,
      return_ns: freeAt[client],
      outcome: random.unit() < unknown ? 'info' : 'ok',
    }
    if (record.outcome === 'info' && !goesOn) processes[client]! += clients
    return { record, effectAt }
  })
  const store = new Map<string, number | null>()
  for (const { record } of steps.toSorted((a, b) => a.effectAt - b.effectAt)) {
    const [current, isOk] = [store.get(record.key) ?? null, record.outcome === 'ok']
    if (record.f === 'cas') record.expected = values > 0 ? below(values) : (current ?? 0)
    if (record.f === 'read') record.output = isOk ? current : null
    else if (record.f === 'cas' && record.expected !== current) record.outcome = isOk ? 'fail' : 'info'
    else if (isOk || random.unit() < 0.5) store.set(record.key, record.value)
  }
  const end = Math.max(...freeAt) + 10
  const last = [
    { f: 'write', value: 8 },
    { f: 'write', value: 9 },
    { f: 'read', value: null, output: 8 },
  ].map((content, at) => ({
    process: processes[0]!,
    key: 'k0',
    ...content,
    call_ns: end + 20 * at,
    return_ns: end + 20 * at + 10,
    outcome: 'ok',
  }))
  return [
    ...steps.map(({ record }) => record).sort((a, b) => a.call_ns - b.call_ns),
    ...(isStale ? last : []),
  ]
}

export function jsonLinesOf(records: readonly object[]): string {
  return records.map((record) => `${JSON.stringify(record)}\n`).join('')
}
