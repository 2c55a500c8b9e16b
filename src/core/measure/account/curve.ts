/** The curve of an account: at each time, the share of the asking clients that are served. */
import { countWhile } from '../../base/count-while.ts'
import type { ClientId } from '../../model/identity.ts'
import { overlapUs, type Span } from '../availability/spans.ts'
import { appendStep, type ClientStep } from '../curves/steps.ts'
import { silencesOf, type ServiceAccount } from './account.ts'
import { isLate } from './request.ts'

export function curveOf({
  asking,
  losses,
  period,
}: Pick<ServiceAccount, 'asking' | 'losses' | 'period'>): ClientStep[] {
  const edgesOf = (kind: 'asks' | 'loses', client: ClientId, { fromUs, untilUs }: Span) => [
    { kind, client, atUs: fromUs, begins: true },
    { kind, client, atUs: untilUs, begins: false },
  ]
  const edges = [
    ...[...asking].flatMap(([client, spans]) => spans.flatMap((span) => edgesOf('asks', client, span))),
    ...losses.flatMap((loss) => edgesOf('loses', loss.client, loss)),
  ].sort((a, b) => a.atUs - b.atUs || Number(a.begins) - Number(b.begins))
  const clients = { asks: new Set<ClientId>(), loses: new Set<ClientId>() }
  const steps: ClientStep[] = []
  for (const [i, { kind, client, atUs, begins }] of edges.entries()) {
    if (atUs >= period.untilUs) break
    if (begins) clients[kind].add(client)
    else clients[kind].delete(client)
    if (edges[i + 1]?.atUs === atUs) continue
    const { asks, loses } = clients
    appendStep(steps, atUs, asks.size === 0 ? null : (asks.size - loses.size) / asks.size, loses)
  }
  return steps
}

/** Within a span that ends with the curve at the latest: the area above it, and the time in which it has a value. */
export function areaIn(steps: readonly ClientStep[], span: Span): { lostUs: number; askedUs: number } {
  const area = { lostUs: 0, askedUs: 0 }
  const first = Math.max(0, countWhile(steps, ({ fromUs }) => fromUs <= span.fromUs) - 1)
  for (let i = first; (steps[i]?.fromUs ?? Infinity) < span.untilUs; i++) {
    const { fromUs, value } = steps[i]!
    if (value === null) continue
    const us = overlapUs({ fromUs, untilUs: steps[i + 1]?.fromUs ?? Infinity }, span)
    area.askedUs += us
    area.lostUs += (1 - value) * us
  }
  return area
}

/** The curve's mean over the span, without its gaps. Null if nobody asked. */
export function meanOver(steps: readonly ClientStep[], span: Span): number | null {
  const { lostUs, askedUs } = areaIn(steps, span)
  return askedUs === 0 ? null : Math.max(0, 1 - lostUs / askedUs)
}

/** The availability of these clients alone. */
export function availabilityOf(account: ServiceAccount, clients: readonly ClientId[]): number | null {
  const asking = new Map([...account.asking].filter(([client]) => clients.includes(client)))
  const losses = account.losses.filter(({ client }) => asking.has(client))
  return meanOver(curveOf({ ...account, asking, losses }), account.period)
}

/** The time from which later events can still change the curve of a run that goes on. */
export function settledUsOf(account: ServiceAccount, steps: readonly ClientStep[]): number {
  const { requests, deadlineUs, period } = account
  const undecided = requests.find((request) => request.outcome === 'open' && !isLate(request, deadlineUs))
  const knownUs = undecided?.fromUs ?? period.untilUs
  const last = silencesOf({ ...account, period: { ...period, untilUs: knownUs } }).at(-1)
  if (last === undefined || last.isStall || last.untilUs < knownUs) return knownUs
  // This silence may yet become a stall, which would take the service of all from its start.
  const served = steps.find(
    ({ fromUs, value }, i) =>
      (value ?? 0) > 0 && overlapUs({ fromUs, untilUs: steps[i + 1]?.fromUs ?? Infinity }, last) > 0,
  )
  return served === undefined ? knownUs : Math.max(last.fromUs, served.fromUs)
}
