/** Finds the periods in which no request was answered, and charges them to the clients. */
import { shortestOutageUs } from '../../../measure/account/outages.ts'
import type { ClientId } from '../../../model/identity.ts'
import type { ClientGroups } from './client-groups.ts'
import type { Wait } from './client-log.ts'
import { countBefore, lengthUs, overlapping, union, type Span } from '../../../measure/availability/spans.ts'

/**
 * If this many clients fail in a row, with no answer to any client in between, the idle clients count as unserved too.
 */
const failingClientsMin = 3
/** A stall of more deadlines than this is an outage, however slow the answers around it were. */
const latencyDeadlinesMax = 10

/** The time between two consecutive answers of the whole cluster. */
export interface ResponseGap extends Span {
  /** Whether the gap ended with the answer to a request that had missed the deadline. */
  readonly endsLate: boolean
}

/** The waits and the stalls of some class of requests. */
export interface Waiting {
  readonly waits: ReadonlyMap<ClientId, readonly Wait[]>
  readonly stalls: readonly Span[]
}

/**
 * Returns the gaps in which the cluster could not answer any client. A gap also occurs when most clients are idle and a
 * few are partitioned away. Therefore a gap counts only if all clients were waiting, if several clients began to wait,
 * or if one client began to wait and the gap ended with a late answer; and only once a client of every group waits.
 * Unless all clients are waiting, it must also exceed the deadline.
 */
export function stallsOf(
  gaps: readonly ResponseGap[],
  waitsByClient: Waiting['waits'],
  groups: ClientGroups,
  deadlineUs: number,
): Span[] {
  const waits = [...waitsByClient.values()].flat()
  const starts = Float64Array.from(waits, ({ fromUs }) => fromUs).sort()
  const ends = Float64Array.from(waits, ({ untilUs }) => untilUs).sort()
  return gaps.flatMap(({ fromUs, untilUs, endsLate }) => {
    const begun = countBefore(starts, untilUs)
    const first = countBefore(starts, fromUs)
    const newWaitCount = begun - first
    const areAllWaiting = begun - countBefore(ends, untilUs) === waitsByClient.size
    if (!areAllWaiting && newWaitCount < (endsLate ? 1 : failingClientsMin)) return []
    if (newWaitCount === 0 && !isAnyoneAsking({ fromUs, untilUs }, waitsByClient)) return []
    const gap = { fromUs: newWaitCount > 0 ? starts[first]! : fromUs, untilUs }
    const stall = { fromUs: Math.max(gap.fromUs, everyGroupWaitsFromUs(gap, waitsByClient, groups)), untilUs }
    return lengthUs(stall) > Math.max(shortestOutageUs, areAllWaiting ? 0 : deadlineUs) ? [stall] : []
  })
}

/** A client that gave up before the gap, and misses no request in it, is no evidence about it. */
function isAnyoneAsking(gap: Span, waitsByClient: Waiting['waits']): boolean {
  return [...waitsByClient.values()].some((own) =>
    overlapping(own, gap).some(({ idleFromUs }) => idleFromUs === null || idleFromUs > gap.fromUs),
  )
}

/** Infinity if some group has no waiting client in the gap. */
function everyGroupWaitsFromUs(gap: Span, waitsByClient: Waiting['waits'], groups: ClientGroups): number {
  const groupOf = groups.during(gap)
  const firstUs = new Map<string, number>()
  for (const [client, waits] of waitsByClient) {
    const group = groupOf(client)
    const waitUs = overlapping(waits, gap)[0]?.fromUs ?? Infinity
    firstUs.set(group, Math.min(firstUs.get(group) ?? Infinity, waitUs))
  }
  return Math.max(...firstUs.values())
}

/**
 * Returns the stalls in which answers had stopped. The others are the spaces between the answers of a cluster that is
 * slow, or that serves only reads or only writes.
 *
 * If every request takes 300 ms, a gap of up to twice that is normal. A gap is of one kind if the clients send both reads
 * and writes but only one kind waits, and that kind is refused within the deadline or stalls for over twice the gap.
 */
export function outagesOf(all: Waiting, kinds: readonly [Waiting, Waiting], deadlineUs: number): Span[] {
  const prevailingUs = prevailingLatencies([all, ...kinds])
  const isLatency = (stall: Span): boolean =>
    lengthUs(stall) <= Math.min(2 * (prevailingUs.get(stall.untilUs) ?? 0), latencyDeadlinesMax * deadlineUs)
  const isOfOneKind = (stall: Span, stalled: Waiting, other: Waiting): boolean =>
    other.waits.size > 0 &&
    !isWaitingIn(stall, other) &&
    (blockedCount(stall, all) === 0 ||
      overlapping(stalled.stalls, stall).some((longer) => lengthUs(longer) > 2 * lengthUs(stall)))
  const [reads, writes] = kinds
  return all.stalls.filter(
    (stall) => !isLatency(stall) && !isOfOneKind(stall, reads, writes) && !isOfOneKind(stall, writes, reads),
  )
}

/**
 * By the time of each slow answer, the latency that at least two of its client's neighbouring answers had too: the two
 * before and the two after it, as far as all were slow. A single neighbour may have waited for another outage.
 */
function prevailingLatencies(classes: readonly Waiting[]): Map<number, number> {
  const latenciesUs = new Map<number, number>()
  for (const waits of classes.flatMap((item) => [...item.waits.values()])) {
    const chains: Wait[][] = []
    for (const wait of waits) {
      if (!wait.continues || wait.idleFromUs !== null) chains.push([])
      if (wait.idleFromUs === null) chains.at(-1)!.push(wait)
    }
    for (const chain of chains)
      for (const [i, wait] of chain.entries()) {
        const neighbours = chain.slice(Math.max(0, i - 2), i + 3).filter((other) => other !== wait)
        const [, prevailingUs = 0] = neighbours.map(lengthUs).sort((a, b) => b - a)
        latenciesUs.set(wait.untilUs, Math.max(latenciesUs.get(wait.untilUs) ?? 0, prevailingUs))
      }
  }
  return latenciesUs
}

/** The number of clients that waited beyond the deadline for a request at some time of the span. */
function blockedCount(span: Span, { waits }: Waiting): number {
  return [...waits.values()].filter((own) => overlapping(own, span).some(({ isBlocked }) => isBlocked)).length
}

function isWaitingIn(span: Span, { waits }: Pick<Waiting, 'waits'>): boolean {
  return [...waits.values()].some((clientWaits) => overlapping(clientWaits, span).length > 0)
}

/**
 * Returns the spans in which one client was unserved: its own waits, the idle time between consecutive ones, and the
 * cluster's stalls.
 */
export function unservedSpans(waits: readonly Wait[], stalls: readonly Span[]): Span[] {
  const stallEnds = stalls.map(({ untilUs }) => untilUs)
  const clientSpans = waits.map(({ fromUs, untilUs, idleFromUs, continues }, i) => {
    // A client that gave up during a stall is served again when the stall ends, not when it next happens to ask.
    const stall = idleFromUs === null ? undefined : stalls[countBefore(stallEnds, idleFromUs)]
    const gaveUpInStall = stall !== undefined && stall.fromUs <= idleFromUs!
    return {
      fromUs: continues ? waits[i - 1]!.untilUs : fromUs,
      untilUs: gaveUpInStall ? Math.min(untilUs, stall.untilUs) : untilUs,
    }
  })
  return union([...clientSpans, ...stalls])
}
