/** Finds, from the requests alone, the way in which a run's clients were served worst. */
import { countWhile } from '../../base/count-while.ts'
import { byName, type ClientId } from '../../model/identity.ts'
import type { Downtime, Measures } from '../measures.ts'
import { countsAtEnd, type Requests } from './request-counts.ts'
import type { Miss } from './request-log.ts'
import type { NotMeasurable, Service } from './service-log.ts'
import { countBefore, lengthUs, overlapping, totalUs, union, type Span } from './spans.ts'

export const impactKinds = ['outage', 'clients', 'reads', 'writes', 'sustained', 'scattered'] as const

/**
 * - `outage`: answers stopped. The period is the longest outage.
 * - `clients`: a few clients bore most of the cost. The period is the longest that one of them went without an answer.
 * - `reads`, `writes`: mostly that kind of request missed the deadline.
 * - `sustained`: the period has most of the cost, and clients were unserved for most of it.
 * - `scattered`: none of these.
 *
 * The cost is the time for which clients were unserved. Unless stated, the period is the stretch that cost most.
 */
export interface Impact extends Downtime {
  readonly kind: (typeof impactKinds)[number]
  /** For `clients`, those whose longest time without an answer was at least half the period. */
  readonly clients: readonly ClientId[]
  /** For `outage`: the clients whose wait in it lasted at least twice as long, if any, and the longest of those waits. */
  readonly longerWait?: { readonly clients: readonly ClientId[]; readonly us: number }
}

/**
 * The period of degraded service that a result describes, and that its re-runs compare. If one outage or sustained
 * slowdown had most of the cost, it is that one. Otherwise it is the whole run after start-up, and ends at `Infinity`.
 */
export function degradedPeriod({ impact, startupMs }: Pick<Measures, 'impact' | 'startupMs'>): Span {
  const isOnePeriod = impact?.kind === 'outage' || impact?.kind === 'sustained'
  return isOnePeriod ? impact : { fromUs: (startupMs ?? 0) * 1000, untilUs: Infinity }
}

/** Clients wait on after an outage, until their timeouts expire, so its share of the cost need not be a majority. */
const outageShareMin = 1 / 3
const mostShareMin = 3 / 4
/** One kind of request is singled out if at least this many missed, at this multiple of the other kind's rate. */
const kindThreshold = { count: 10, factor: 4 }

/** Null if every request after start-up was on time. */
export function impactOf(
  service: Service | NotMeasurable,
  allMisses: readonly Miss[],
  requests: Requests,
  deadlineUs: number,
): Impact | null {
  if (typeof service === 'string') return null
  const { period, unserved, outages } = service
  const misses = missesAfterStartup(allMisses, period, deadlineUs)
  if (misses.length === 0 && outages.length === 0) return null
  const impact = (kind: Impact['kind'], span: Span, clients: readonly ClientId[] = []): Impact => ({
    kind,
    fromUs: span.fromUs,
    untilUs: span.untilUs,
    isOpen: span.untilUs === period.untilUs,
    clients,
  })
  const costUs = (span: Span): number => totalUs(unserved.flatMap((spans) => overlapping(spans, span)))
  const stretch = maxBy(union([...unserved.flat(), ...misses]), costUs) ?? misses[0] ?? outages[0]!
  const singledOut = singledOutKind(requests)
  const inOutages = misses.filter((miss) => overlapping(outages, miss).length > 0)
  if (singledOut !== null && 2 * inOutages.length < misses.length) return impact(singledOut, stretch)
  // Between the answers of a slow cluster there are many brief silences, which must not add up to an outage.
  const within = overlapping(outages, stretch)
  const longest = maxBy(within, lengthUs)
  const outageUs = totalUs(within.filter((item) => item === longest || lengthUs(item) > 2 * deadlineUs))
  if (outageUs > 0 && outageUs * unserved.length >= outageShareMin * costUs(stretch))
    return withLongerWait(impact('outage', maxBy(outages, lengthUs)!), service)
  const stranded = strandedClients(service, deadlineUs)
  if (stranded !== null) return impact('clients', stranded.wait, stranded.clients)
  const isSustained =
    unserved.length > 0 &&
    costUs(stretch) >= Math.max(mostShareMin * costUs(period), (unserved.length * lengthUs(stretch)) / 2)
  return impact(isSustained ? 'sustained' : 'scattered', stretch)
}

/** The impact of the waits that this computer's stalls do not excuse, and the number of requests that they do. */
export function impactBesideStalls(
  service: Service | NotMeasurable,
  allMisses: readonly Miss[],
  requests: Requests,
  deadlineUs: number,
  isExcused: (waiting: Span & { readonly hasFailed: boolean }) => boolean,
): { readonly impact: Impact | null; readonly excused: number } {
  const misses = allMisses.filter((miss) => !isExcused({ ...miss, hasFailed: hasFailed(miss) }))
  const excused = allMisses.length - misses.length
  if (typeof service === 'string') return { impact: null, excused }
  const countMissed = overlapCounter(misses)
  const countAll = overlapCounter(allMisses)
  // A long period may be mostly waits for a CPU, and still consist of requests that were refused at once.
  const remains = (span: Span): boolean =>
    countMissed(span) > 0 &&
    (2 * countMissed(span) > countAll(span) || !isExcused({ ...span, hasFailed: false }))
  const remaining = <T extends Span>(spans: readonly T[]): T[] => spans.filter(remains)
  const rest = {
    ...service,
    outages: remaining(service.outages),
    unserved: service.unserved.map(remaining),
    waits: new Map([...service.waits].map(([client, waits]) => [client, remaining(waits)])),
  }
  return { impact: impactOf(rest, misses, requests, deadlineUs), excused }
}

/** Returns a function that counts the spans that share some time with a period. */
function overlapCounter(spans: readonly Span[]): (period: Span) => number {
  const starts = Float64Array.from(spans, ({ fromUs }) => fromUs).sort()
  const ends = Float64Array.from(spans, ({ untilUs }) => untilUs).sort()
  return ({ fromUs, untilUs }) => countBefore(starts, untilUs) - countWhile(ends, (endUs) => endUs <= fromUs)
}

/** The misses that start-up does not account for, cut to the measured period. */
function missesAfterStartup(misses: readonly Miss[], period: Span, deadlineUs: number): Span[] {
  return misses
    .filter(
      (miss) =>
        miss.fromUs >= period.fromUs || miss.untilUs - period.fromUs > (hasFailed(miss) ? 0 : deadlineUs),
    )
    .map(({ fromUs, untilUs }) => ({
      fromUs: Math.max(fromUs, period.fromUs),
      untilUs: Math.min(untilUs, period.untilUs),
    }))
}

function hasFailed({ state, isPending }: Miss): boolean {
  return state === 'unanswered' && !isPending
}

function withLongerWait(outage: Impact, { waits }: Service): Impact {
  const longer = [...waits].flatMap(([client, own]) => {
    const us = Math.max(0, ...overlapping(own, outage).map(lengthUs))
    return us >= 2 * lengthUs(outage) ? { client, us } : []
  })
  if (longer.length === 0) return outage
  const clients = longer.map(({ client }) => client).sort(byName)
  return { ...outage, longerWait: { clients, us: maxBy(longer, ({ us }) => us)!.us } }
}

/** The clients that waited longest, if that was well beyond the deadline and they bore most of the cost. */
function strandedClients(
  { waits, unserved }: Service,
  deadlineUs: number,
): { clients: ClientId[]; wait: Span } | null {
  const wait = maxBy([...waits.values()].flat(), lengthUs)
  if (wait === undefined || lengthUs(wait) <= 2 * deadlineUs) return null
  const isStranded = [...waits.values()].map((own) =>
    own.some((item) => 2 * lengthUs(item) >= lengthUs(wait)),
  )
  const costUs = totalUs(unserved.filter((_, i) => isStranded[i]).flat())
  if (!isStranded.includes(false) || costUs < mostShareMin * totalUs(unserved.flat())) return null
  const clients = [...waits.keys()].filter((_, i) => isStranded[i])
  return { clients: clients.sort(byName), wait }
}

function singledOutKind(requests: Requests): 'reads' | 'writes' | null {
  const [reads, writes] = [countsAtEnd(requests, 'reads'), countsAtEnd(requests, 'writes')]
  const rate = ({ missed, onTime }: typeof reads): number => missed / (missed + onTime)
  const standsOut = (kind: typeof reads, other: typeof reads): boolean =>
    kind.missed >= kindThreshold.count && rate(kind) >= kindThreshold.factor * rate(other)
  if (standsOut(reads, writes)) return 'reads'
  return standsOut(writes, reads) ? 'writes' : null
}

function maxBy<T>(items: readonly T[], valueOf: (item: T) => number): T | undefined {
  let best: { item: T; value: number } | undefined
  for (const item of items) {
    const value = valueOf(item)
    if (best === undefined || value > best.value) best = { item, value }
  }
  return best?.item
}
