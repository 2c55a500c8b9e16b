/** Finds the times in which the cluster could serve the reads but no write, or the reverse. */
import { isReadOnly } from '../../model/operation.ts'
import { common, isMostlyIn, lengthUs, longestOf, outside, union, type Span } from '../availability/spans.ts'
import { sampleSize } from '../disruption/cluster-log.ts'
import { type ClusterHistory } from '../disruption/cluster-history.ts'
import type { Need } from '../../model/results/need.ts'
import type { ServiceAccount } from './account.ts'
import type { Outage } from './outages.ts'
import { isMiss, type Request } from './request.ts'

export const requestKinds = ['reads', 'writes'] as const
export type RequestKind = (typeof requestKinds)[number]

/** No request of this kind succeeded in the span, and some missed, while the other kind could be served. */
export interface UnservedKind extends Span {
  readonly kind: RequestKind
  /** The zeros of the curve in which all clients happened to wait for this kind. Release 0.11.0 took them for outages. */
  readonly zeros: readonly Outage[]
}

export function kindOf({ operation }: Pick<Request, 'operation'>): RequestKind {
  return isReadOnly(operation) ? 'reads' : 'writes'
}

/** In order. The cluster's state proposes each time, and the requests must bear it out. */
export function unservedKindsOf(
  { requests, deadlineUs, period }: ServiceAccount,
  history: ClusterHistory,
  zeros: readonly Outage[],
): UnservedKind[] {
  const found = requestKinds.flatMap((kind) =>
    lackingAlone(kind, requests.slice(0, sampleSize), history).flatMap((lack): UnservedKind[] => {
      const during = requests.filter((one) => one.fromUs < lack.untilUs && one.untilUs > lack.fromUs)
      const own = during.filter((one) => kindOf(one) === kind)
      const others = during.filter((one) => kindOf(one) !== kind && one.fromUs >= lack.fromUs)
      const succeedsWithin = (one: Request): boolean =>
        one.outcome === 'success' && one.untilUs < lack.untilUs
      const isSetback = (one: Request): boolean => one.outcome === 'abort' || isMiss(one, deadlineUs)
      if (others.some(isSetback) && !others.some(succeedsWithin)) return []
      const successes = own.filter(succeedsWithin).map(({ untilUs }) => ({ fromUs: untilUs, untilUs }))
      successes.sort((a, b) => a.untilUs - b.untilUs)
      const lapse = longestOf(outside(successes, common(lack, period)))
      if (lapse === undefined || lengthUs(lapse) <= deadlineUs || !isMostlyIn(lack, lapse)) return []
      const isFelt = own.some((one) => isMiss(one, deadlineUs) && one.untilUs > lapse.fromUs)
      return isFelt ? [{ ...lapse, kind, zeros: zeros.filter((zero) => isMostlyIn(zero, lapse)) }] : []
    }),
  )
  return found.sort((a, b) => a.fromUs - b.fromUs)
}

/** The times in which every sampled request of this kind lacked its quorum, while the other kind could be served. */
function lackingAlone(kind: RequestKind, sample: readonly Request[], history: ClusterHistory): Span[] {
  const needsByMembership = new Map<number, Record<'own' | 'others', (readonly Need[])[]>>()
  return union(
    history.states.filter((state) => {
      const needsOf = (isOwn: boolean): (readonly Need[])[] => [
        ...new Set(
          sample.flatMap((one) =>
            (kindOf(one) === kind) === isOwn ? [history.needsOf(one.operation, state)] : [],
          ),
        ),
      ]
      const { own, others } = needsByMembership.getOrInsertComputed(state.changes.length, () => ({
        own: needsOf(true),
        others: needsOf(false),
      }))
      const lacksAlone = (needs: readonly Need[]): boolean => {
        const { unmet } = history.quorum(needs, state)
        return unmet !== null && unmet.holdsUpOthers !== true
      }
      const isMet = (needs: readonly Need[]): boolean => history.service(needs, state).unmet === null
      // A write that waits holds its locks, which may stop the writes that lack nothing.
      return (
        own.every(lacksAlone) &&
        (kind === 'writes' ? others.some(isMet) : others.every(isMet)) &&
        own.length * others.length > 0
      )
    }),
  )
}
