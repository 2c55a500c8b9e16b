/** Finds the period that "Served?", "Why?" and blame describe. */
import { countWhile } from '../../base/count-while.ts'
import { greatest } from 'd3-array'
import { byName, isOwnClient, type ClientId } from '../../model/identity.ts'
import {
  common,
  cutAt,
  extentOf,
  lengthUs,
  longestOf,
  overlapUs,
  timeIn,
  type Span,
} from '../availability/spans.ts'
import type { ServiceAccount } from './account.ts'
import { areaIn, curveOf } from './curve.ts'
import type { Outage } from './outages.ts'
import { isMiss, type Request } from './request.ts'

/** Of the periods between two moves, that with most loss, from its first loss to its last. */
export interface WorstPeriod extends Outage {
  /** The area above the curve in it. */
  readonly lostUs: number
  /** Set if a few clients bore most of the loss: those clients, and the longest time for which one was not served. */
  readonly stranded?: { readonly clients: readonly ClientId[]; readonly us: number }
}

/** Stranded clients lose this many times as much as the others, both in all and each. */
const strandedFactor = 3

/**
 * The account's time, cut at the moves. An outage stays whole, so a move within one counts from the outage's start. So does
 * a move that catches a request before its deadline.
 */
export function periodsOf(
  { period, deadlineUs }: ServiceAccount,
  movesUs: readonly number[],
  misses: readonly Span[],
  outages: readonly Span[],
): Span[] {
  const startsUs = movesUs.map((us) => {
    const outage = outages.find(({ fromUs, untilUs }) => fromUs < us && us < untilUs)
    const recent = misses.slice(
      countWhile(misses, ({ fromUs }) => fromUs < us - deadlineUs),
      countWhile(misses, ({ fromUs }) => fromUs < us),
    )
    const fromUs = Math.min(outage?.fromUs ?? us, recent.find(({ untilUs }) => untilUs >= us)?.fromUs ?? us)
    return outages.find((one) => one.fromUs < fromUs && fromUs < one.untilUs)?.fromUs ?? fromUs
  })
  return cutAt(period, startsUs)
}

/** Null without a miss or an outage: a leader's brief absence that no request felt is no harm. */
export function worstPeriodOf(
  account: ServiceAccount,
  periods: readonly Span[],
  misses: readonly Request[],
  outages: readonly Span[],
): WorstPeriod | null {
  // A request can fail in the instant in which it is sent, or in that of a crash.
  const harms = [
    ...misses.map((miss) => ({ ...miss, untilUs: miss.untilUs + Number(miss.outcome === 'failure') })),
    ...outages,
  ]
  if (harms.length === 0) return null
  const steps = curveOf(account)
  const touches = (span: Span, period: Span): boolean => overlapUs(span, period) > 0
  const harmed = periods.filter((period) => harms.some((harm) => touches(harm, period)))
  const costliest = greatest(harmed, (one) => areaIn(steps, one).lostUs) ?? periods.at(-1)!
  // An answer that leads with an outage gives the longest.
  const longest = isMostlyOutage({ ...costliest, ...areaIn(steps, costliest) }, outages)
    ? longestOf(outages)
    : undefined
  const period = periods.find((one) => longest !== undefined && touches(longest, one)) ?? costliest
  const within = [...account.losses, ...harms].filter((span) => touches(span, period))
  const span = within.length === 0 ? period : common(period, extentOf(within))
  const stranded = strandedIn(span, account, outages)
  return {
    ...span,
    isOpen: span.untilUs === account.period.untilUs,
    lostUs: Math.round(areaIn(steps, span).lostUs),
    ...(stranded && { stranded }),
  }
}

/** Clients wait on after an outage, until their timeouts expire, so its share of the loss need not be a majority. */
export function isMostlyOutage(
  period: Span & { readonly lostUs: number },
  outages: readonly Span[],
): boolean {
  return 3 * timeIn(outages, period) >= period.lostUs
}

/** An outage hits all clients alike, so only the losses beyond it can single some out. */
function strandedIn(span: Span, account: ServiceAccount, outages: readonly Span[]): WorstPeriod['stranded'] {
  const { losses, asking, requests, deadlineUs } = account
  const within = losses.filter((loss) => overlapUs(loss, span) > 0 && !isOwnClient(loss.client))
  const us = lengthUs(longestOf(within) ?? { fromUs: 0, untilUs: 0 })
  const clients = new Set(within.flatMap((loss) => (2 * lengthUs(loss) >= us ? loss.client : [])))
  const beyondUs = (loss: Span): number => overlapUs(loss, span) - timeIn(outages, common(span, loss))
  const lostUs = (isCounted: (client: ClientId) => boolean): number =>
    within.reduce((sum, loss) => sum + (isCounted(loss.client) ? beyondUs(loss) : 0), 0)
  const otherCount = [...asking.keys()].filter(
    (client) => !isOwnClient(client) && !clients.has(client),
  ).length
  const [ownUs, othersUs] = [
    lostUs((client) => clients.has(client)),
    lostUs((client) => !clients.has(client)),
  ]
  const standOut =
    otherCount > 0 &&
    ownUs > timeIn(outages, span) &&
    ownUs >= strandedFactor * othersUs * Math.max(1, clients.size / otherCount)
  // A few others may have lost little only because they did not ask.
  const isServed = (one: Request): boolean =>
    !clients.has(one.client) &&
    overlapUs(one, span) === lengthUs(one) &&
    one.outcome === 'success' &&
    !isMiss(one, deadlineUs)
  const isApart = standOut && (clients.size <= otherCount || requests.some(isServed))
  return us > 2 * deadlineUs && isApart ? { clients: [...clients].sort(byName), us } : undefined
}
