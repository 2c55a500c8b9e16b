// The curve of service, written from the manual's definition alone. Slow and literal on purpose.
export interface Span {
  fromUs: number
  untilUs: number
}
export interface NaiveInput {
  deadlineUs: number
  startUs: number
  endUs: number
  requests: (Span & { client: string; outcome: 'success' | 'abort' | 'failure' | 'open' })[]
  firstUs: Map<string, number>
  lacking: Map<string, Span[]>
  idle: Map<string, Span[]>
}
type Sent = NaiveInput['requests'][number]

const inside = (t: number, span: Span) => span.fromUs <= t && t < span.untilUs

export function naiveServiceCurve(input: NaiveInput): { fromUs: number; value: number | null }[] {
  const { deadlineUs, startUs, endUs, requests, firstUs, lacking, idle } = input
  const clients = [...firstUs.keys()]
  const sentBy = (client: string) => requests.filter((r) => r.client === client)
  const late = (r: Sent) => r.untilUs - r.fromUs > deadlineUs
  const misses = (r: Sent) => r.outcome === 'failure' || late(r)
  const succeeds = (r: Sent) => r.outcome === 'success'
  const servesUs = (r: Sent) => (late(r) ? r.untilUs : r.fromUs)

  function asks(client: string, t: number): boolean {
    if (t < (firstUs.get(client) ?? Infinity)) return false
    const own = sentBy(client)
    if (own.some((r) => inside(t, r))) return true
    // Every idle span that has begun must be over, and followed by a request.
    const begun = (idle.get(client) ?? []).filter((span) => span.fromUs <= t)
    return begun.every((span) => own.some((r) => span.untilUs <= r.fromUs && r.fromUs <= t))
  }

  const unserved: (Span & { client: string })[] = []
  for (const client of clients) {
    const own = sentBy(client)
    const successes = own.filter(succeeds)
    // Rule 1. A late success is a miss, and may end itself.
    const sufficient = successes.filter((r, i) => !(late(r) && i > 0 && late(successes[i - 1]!)))
    for (const miss of own.filter(misses)) {
      const next = own.slice(own.indexOf(miss)).find((r) => sufficient.includes(r))
      unserved.push({ client, fromUs: miss.fromUs, untilUs: next ? servesUs(next) : endUs })
    }
    // Rule 2.
    for (const span of lacking.get(client) ?? []) {
      const within = successes.find((r) => inside(r.fromUs, span) && inside(r.untilUs, span))
      unserved.push({ client, fromUs: span.fromUs, untilUs: within ? servesUs(within) : span.untilUs })
    }
  }

  // Rule 3. The stretches are the gaps between servings. A late success serves for an instant.
  const servings = requests.filter(succeeds).map((r) => ({ fromUs: servesUs(r), untilUs: r.untilUs }))
  for (const fromUs of new Set([startUs, ...servings.map((s) => s.untilUs)])) {
    if (servings.some((s) => inside(fromUs, s))) continue
    const untilUs = Math.min(endUs, ...servings.map((s) => s.fromUs).filter((t) => t > fromUs))
    const bad = requests.filter(
      (r) => (misses(r) || r.outcome === 'abort') && inside(r.fromUs, { fromUs, untilUs }),
    )
    if (bad.length === 0) continue
    const first = Math.min(...bad.map((r) => r.fromUs))
    if (Math.max(...bad.map((r) => r.untilUs)) - first <= deadlineUs) continue
    const waiting = requests.filter(
      (r) => (misses(r) || r.outcome === 'abort') && r.fromUs < fromUs && r.untilUs > fromUs,
    )
    if (!clients.every((c) => !asks(c, first) || [...bad, ...waiting].some((r) => r.client === c))) continue
    for (const client of clients) unserved.push({ client, fromUs: first, untilUs })
  }

  // Evaluate at every time that the input mentions.
  const spans = [...requests, ...[...lacking.values()].flat(), ...[...idle.values()].flat()]
  const times = new Set([startUs, ...firstUs.values(), ...spans.flatMap((s) => [s.fromUs, s.untilUs])])
  const steps: { fromUs: number; value: number | null }[] = []
  for (const t of [...times].sort((a, b) => a - b)) {
    if (t < startUs || (t >= endUs && t !== startUs)) continue
    const asking = clients.filter((c) => asks(c, t))
    const served = asking.filter((c) => !unserved.some((u) => u.client === c && inside(t, u)))
    const value = asking.length === 0 ? null : served.length / asking.length
    if (steps.at(-1)?.value !== value) steps.push({ fromUs: t, value })
  }
  return steps
}
