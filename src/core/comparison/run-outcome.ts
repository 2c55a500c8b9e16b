/** The effect of one run's faults on a system's service. */
import { greatest, max } from 'd3-array'
import type { Experiment } from '../experiment/experiment.ts'
import { findFaultKind } from '../fault/kinds/index.ts'
import type { Request } from '../measure/account/request.ts'
import { lengthUs, overlapUs, totalUs, union } from '../measure/availability/spans.ts'
import { mainDisruption } from '../measure/disruption/suspects.ts'
import type { Measures } from '../measure/measures.ts'
import { isBackground } from '../measure/recovery.ts'
import type { NodeId } from '../model/identity.ts'
import { isWorkloadChange } from '../model/intervention.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { FaultFree } from './fault-free.ts'
import { recoveryBoundMs } from './fault-times.ts'
import { causeText, marginText } from './outcome-reason.ts'
import { spreadsKeys } from './request-needs.ts'
import { settledPartOf, type Lasting } from './settled-part.ts'

export interface RunOutcome {
  readonly hasFault: boolean
  readonly deadlineMs: number
  /** The time for which a fault was active. Releases up to 0.11.0 did not store it. */
  readonly faultMs?: number
  /** The run has no settled part, so it does not show whether service returns before the repair. */
  readonly isUnsettled?: true
  /** Null unless clients were still not served in the settled part. */
  readonly lasting: Lasting | null
  /** The median latency in that part. */
  readonly latencyMs?: number
  /** Whether a transaction was in doubt beyond the system's recovery bound, or for half as long as the longest fault. */
  readonly staysInDoubt?: true
  /** The last leader before the first fault, if there was one. */
  readonly leader?: NodeId
  readonly reason: CatalogueText | null
  /** The same seed without the faults. A campaign stores it with one cell of each row, for its first seeds. */
  readonly faultFree?: FaultFree
}

/** As releases up to 0.11.0 stored it. They also called a short fault lasting, and a run without its requests. */
interface EarlierRunOutcome extends Omit<RunOutcome, 'lasting'> {
  readonly lasting: (Lasting & { readonly shareOf?: string; readonly shortMs?: number | null }) | null
}

/** A smaller loss would be shown as 0.0 s. */
export const lostMsMin = 50

/** Null if service was not measurable. */
export function runOutcome(
  experiment: Experiment,
  measures: Measures,
  requests: readonly Request[] = [],
): RunOutcome | null {
  const { lostMs, deadlineMs, interventions = [] } = measures
  if (lostMs === null) return null
  const endUs = 1_000_000 * experiment.durationSeconds
  const moves = measures.faults.filter((fault) => !isBackground(fault, measures))
  const made = moves.filter((fault) => fault.inert !== true && fault.fromUs < endUs)
  // An operator's command has no end that could be waited for.
  const faults = made
    .filter(({ kind }) => findFaultKind(kind)?.command === undefined)
    .map(({ fromUs, untilUs }) => ({ fromUs, untilUs: Math.min(endUs, untilUs ?? endUs) }))
  const movesUs = [
    ...made.map(({ fromUs }) => fromUs),
    ...interventions.flatMap(({ atUs, action }) => (isWorkloadChange(action) ? [] : atUs)),
  ]
  const recoveryBoundUs = 1000 * recoveryBoundMs(experiment)
  const settled = settledPartOf({ faults, movesUs, recoveryBoundUs, deadlineUs: 1000 * deadlineMs, requests })
  const lasting = settled?.lasting ?? null
  const disruption = lasting
    ? greatest(measures.disruptions, (one) => overlapUs(one, settled!))
    : mainDisruption(measures)
  const spans = union(faults)
  const doubtUs = 1000 * (measures.consistency.inDoubtMsMax ?? 0)
  const staysInDoubt = doubtUs >= Math.min(recoveryBoundUs, (max(spans, lengthUs) ?? Infinity) / 2)
  const leader = measures.leaders.findLast(({ timeUs }) => timeUs < (spans[0]?.fromUs ?? 0))?.node
  // What a slow cell's requests waited for is in its figure, and no node was missing. A count of replicas
  // would hold for only one of the keys that a system spreads.
  const cause =
    !disruption || lasting?.isSlow
      ? null
      : disruption.cause === 'no-quorum' && (disruption.evidence.needed ?? 0) > 1 && spreadsKeys(experiment)
        ? textFor('comparison.table.reason.replicas')
        : causeText(disruption, lasting === null)
  return {
    hasFault: moves.length > 0,
    deadlineMs,
    faultMs: totalUs(spans) / 1000,
    ...(settled === null && { isUnsettled: true }),
    lasting,
    ...(settled?.latencyMs !== undefined && { latencyMs: settled.latencyMs }),
    ...(staysInDoubt && { staysInDoubt }),
    ...(leader && { leader }),
    reason: lasting !== null || lostMs >= lostMsMin ? cause : marginText(spans[0], measures),
  }
}

/** For a run whose service was not measurable. It only carries the row's run without faults, which may tell why. */
export function unmeasuredOutcome({ deadlineMs }: Pick<Measures, 'deadlineMs'>): RunOutcome {
  return { hasFault: true, deadlineMs, isUnsettled: true, lasting: null, reason: null }
}

/** An outcome from a campaign's file, of any release. */
export function storedRunOutcome(stored: EarlierRunOutcome): RunOutcome {
  const { shareOf, shortMs = null } = stored.lasting ?? {}
  return shareOf === 'time' || shortMs !== null ? { ...stored, isUnsettled: true, lasting: null } : stored
}
