/** A correct history with the columns that the client of a Raft store usually logs. */
export function annotatedLog(count: number): string {
  const store = new Map<string, { value: string; version: number }>()
  let [seed, revision] = [1, 0]
  const random = (): number => (seed = (seed * 48271) % 2147483647) / 2147483647
  return Array.from({ length: count }, (_, i) => {
    const [key, isWrite, term] = [
      `k${Math.floor(random() * 20)}`,
      random() < 0.45,
      1 + Math.floor((i * 5) / count),
    ]
    if (isWrite) store.set(key, { value: `v${++revision}`, version: (store.get(key)?.version ?? 0) + 1 })
    const { value = null, version = 0 } = store.get(key) ?? {}
    const error = random() < 0.01 ? 'context deadline exceeded' : null
    const row = { client: i % 8, op: isWrite ? 'put' : 'get', key, value: error && !isWrite ? null : value }
    const rest = { error, revision, version, term, leader: `n${term % 3}`, attempt: random() < 0.97 ? 1 : 2 }
    return `${JSON.stringify({ ...row, start_ms: i * 2, end_ms: i * 2 + 7, ...rest })}\n`
  }).join('')
}

/** The options that describe `annotatedLog`. */
export const annotatedOptions = [
  ...['--map', 'error: *=info'],
  ...['--map', 'revision=ignore,version=ignore,term=ignore,leader=ignore,attempt=ignore'],
  ...['--map', 'client=process,op=f,key=key,value=value,start_ms=call_ms,end_ms=return_ms'],
  ...['--map', 'op: put=write, get=read'],
]
