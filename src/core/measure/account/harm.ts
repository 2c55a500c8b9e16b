/** Chooses the one harm to service that a result tells of. Its answer, its waits and its blame are all about that harm. */
import { singledOutKind } from '../availability/request-counts.ts'
import { lengthUs, longestOf, overlapping, timeIn, type Span } from '../availability/spans.ts'
import type { Measures } from '../measures.ts'
import { areaIn } from './curve.ts'
import { timeByReason, totalClientUs } from './lost-parts.ts'
import { isMostlyOutage, type WorstPeriod } from './worst-period.ts'

export interface Harm extends Span {
  /** Whom it hit: everybody in an `outage`, one kind of request, some `keys`, some `clients`, or `any` request. */
  readonly kind: 'outage' | 'reads' | 'writes' | 'keys' | 'clients' | 'any'
  /** The keys or the clients. */
  readonly subjects: readonly string[]
}

type Measured = Pick<Measures, 'worst' | 'outages' | 'unservedKinds' | 'unservedKeys' | 'requests' | 'curves'>

/**
 * The harm in the worst period that hit the most, in the order of `Harm.kind`. Of several of one kind, it is the longest,
 * and of equally long ones the first. Null if the run has no worst period.
 */
export function harmOf(measures: Measured): Harm | null {
  const { worst, outages, unservedKinds = [], unservedKeys = [], requests } = measures
  if (worst === null) return null
  const harm = ({ fromUs, untilUs }: Span, kind: Harm['kind'], subjects: readonly string[] = []): Harm => ({
    kind,
    fromUs,
    untilUs,
    subjects,
  })
  const outage = longestOf(overlapping(outages, worst))
  if (outage && isMostlyOutage(worst, outages)) return harm(outage, 'outage')
  const unserved = longestOf(overlapping(unservedKinds, worst))
  if (unserved) return harm(unserved, unserved.kind)
  const keys = longestOf(overlapping(unservedKeys, worst))
  if (keys) return harm(keys, 'keys', keys.keys)
  const stranded = strandedOf(measures)
  // If only the writes are held up, it is chance which clients wait longest.
  if (stranded && singledOutKind(requests) === null) return harm(worst, 'clients', stranded.clients)
  return harm(worst, 'any')
}

/**
 * The clients that the worst period singles out. There are none if, outages apart, nobody at all was served for over a third
 * of their span. That can happen in a live run on an overloaded computer: the other clients' losses are excused, so these
 * clients only seem to be hit harder.
 */
export function strandedOf({ worst, outages, curves }: Measured): WorstPeriod['stranded'] {
  if (worst?.stranded === undefined) return undefined
  const span = worst.stranded.span ?? worst
  const anyServed = (curves?.served ?? []).map((step) => ({ ...step, value: Number(step.value !== 0) }))
  const noneServedUs = areaIn(anyServed, span).lostUs - timeIn(outages, span)
  return 3 * noneServedUs > lengthUs(span) ? undefined : worst.stranded
}

/** The harm's span, and for clients that were singled out also the time that the answer names for them. */
export function namedSpanOf(harm: Harm, { worst }: Pick<Measures, 'worst'>): Span {
  if (harm.kind !== 'clients') return harm
  // Releases up to 0.11.0 have stored only the length of the longest wait. A wait of that length which covers
  // the harm lies within these bounds.
  const { us, span: named = { fromUs: harm.untilUs - us, untilUs: harm.fromUs + us } } = worst!.stranded!
  return { fromUs: Math.min(harm.fromUs, named.fromUs), untilUs: Math.max(harm.untilUs, named.untilUs) }
}

/** The harm's measure in a run or a re-run: within its span, the time of outage, or else the time that all clients lost. */
export function sizeOf(
  { kind, ...span }: Harm,
  { outages, losses }: Pick<Measures, 'outages' | 'losses'>,
): number {
  return kind === 'outage' ? timeIn(outages, span) : totalClientUs(timeByReason(losses, span))
}
