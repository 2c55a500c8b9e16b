/** The effects of faults that can be blamed, and how to recognize each in a re-run. */
import { degradedPeriod } from '../../measure/availability/impact.ts'
import { countsAtEnd } from '../../measure/availability/request-counts.ts'
import { lengthUs, overlapUs, type Span } from '../../measure/availability/spans.ts'
import { isOfClass } from '../../measure/disruption/affected-class.ts'
import type { ClientRequest } from '../../measure/disruption/client-requests.ts'
import { dataSuspects, mainDisruption } from '../../measure/disruption/suspects.ts'
import type { Measures } from '../../measure/measures.ts'
import type { DataRemainder, ServiceRemainder } from '../../model/results/blame.ts'
import type { Disruption } from '../../model/results/disruption.ts'
import { sum } from '../../protocol/_parts/key-figure.ts'
import type { RunAssessment } from '../run-checker.ts'
import type { Reruns, Variant } from './reruns.ts'

export interface Effect<Remainder> {
  /** The faults that are inferred from the run alone. */
  readonly suspects: readonly string[]
  /** When it began; 0 if that is unknown. */
  readonly fromUs: number
  /** Later faults cannot have caused it. */
  readonly untilUs: number
  /** Its size in a re-run; 0 if it does not occur. */
  size(variant: Variant): Promise<number>
  /** A re-run reproduces it with at least this share of its size under all faults. Default: half. */
  readonly shareMin?: number
  remainder(variant: Variant): Promise<Remainder>
}

/** Returns the size of the damage to the data in a run; 0 if there is none. */
export type DataDamage = (assessment: RunAssessment) => number

export function dataEffect(measures: Measures, damageOf: DataDamage, reruns: Reruns): Effect<DataRemainder> {
  const size = async (variant: Variant): Promise<number> => damageOf(await reruns.assessment(variant))
  return {
    suspects: dataSuspects(measures),
    fromUs: 0,
    untilUs: Infinity,
    size,
    remainder: async (variant) => ({ count: await size(variant) }),
  }
}

/** Unless the disruption has a class of its own, the requests of `rivals`, concurrent disruptions that have one, do not count. */
export function disruptionEffect(
  disruption: Disruption,
  rivals: readonly Disruption[],
  { deadlineMs, leaders }: Pick<Measures, 'deadlineMs' | 'leaders'>,
  reruns: Reruns,
): Effect<ServiceRemainder> {
  const counts = (request: ClientRequest): boolean =>
    disruption.affects === 'all'
      ? !rivals.some(
          (other) => isOfClass(request, other) && overlapUs(request, other) > lengthUs(request) / 2,
        )
      : isOfClass(request, disruption)
  const time = missedTime(disruption, counts, deadlineMs, reruns)
  // Fewer faults may make the same requests late in another way.
  const losesQuorum = async (variant: Variant): Promise<boolean> =>
    (await reruns.service(variant))
      .measures()
      .disruptions.some((item) => item.cause === 'no-quorum' && overlapUs(item, disruption) > 0)
  const isElection =
    disruption.cause === 'failover' &&
    leaders.some(({ timeUs }) => timeUs > disruption.fromUs && timeUs <= disruption.untilUs)
  const elects = async (variant: Variant): Promise<boolean> =>
    (await reruns.service(variant)).measures().leaders.some(({ timeUs }) => timeUs > disruption.fromUs)
  const hasSameCause = disruption.cause === 'no-quorum' ? losesQuorum : isElection ? elects : null
  return {
    ...time,
    async size(variant) {
      const size = await time.size(variant)
      return size > 0 && hasSameCause !== null && !(await hasSameCause(variant)) ? 0 : size
    },
    untilUs: disruption.untilUs,
    suspects: disruption.faults,
    async remainder(variant) {
      const { misses, measures } = await reruns.service(variant)
      const missed = misses.filter(
        (miss) => miss.fromUs < disruption.untilUs && miss.untilUs >= disruption.fromUs,
      )
      return { outageUs: longestOutageUs(measures(), disruption), missed: missed.length }
    },
  }
}

/** The way in which clients were served worst, which may span several disruptions. */
export function serviceEffect(measures: Measures, reruns: Reruns): Effect<ServiceRemainder> {
  const impact = measures.impact!
  const { kind, clients } = impact
  const affects = kind === 'reads' || kind === 'writes' ? kind : 'all'
  const period = degradedPeriod(measures)
  const isWholeRun = period.untilUs === Infinity
  const subject = { ...period, affects, subjects: [] } as const
  // If as many other clients wait without a fault, it has only moved the harm.
  const clientsMax = kind === 'clients' ? clients.length : Infinity
  return {
    ...missedTime(subject, (request) => isOfClass(request, subject), measures.deadlineMs, reruns, clientsMax),
    ...(kind === 'outage' && {
      async size(variant: Variant) {
        const rerun = (await reruns.service(variant)).measures()
        // The first fault ends start-up. Without it, an outage that had already begun may count as start-up.
        const hadBegun = measures.faults.every(
          ({ fault, fromUs }) => variant.faults.includes(fault) || fromUs > impact.fromUs,
        )
        const startup = { fromUs: 0, untilUs: hadBegun ? 1000 * (rerun.startupMs ?? 0) : 0 }
        return Math.max(longestOutageUs(rerun, impact), overlapUs(startup, impact))
      },
    }),
    // Over a whole run, the effects of separate faults add up, and half of them would explain too little.
    ...(isWholeRun && { shareMin: 3 / 4 }),
    suspects: mainDisruption(measures)?.faults ?? [],
    async remainder(variant) {
      const rerun = (await reruns.service(variant)).measures()
      const missed = rerun.impact === null ? 0 : countsAtEnd(rerun.requests).missed
      return { outageUs: longestOutageUs(rerun, impact), missed }
    },
  }
}

/**
 * The time in missed requests within the period, of the `clientsMax` clients that have most. A request that fails at
 * once costs a deadline.
 */
function missedTime(
  period: Span,
  counts: (request: ClientRequest) => boolean,
  deadlineMs: number,
  reruns: Reruns,
  clientsMax = Infinity,
): Pick<Effect<never>, 'size' | 'fromUs' | 'untilUs'> {
  const costUs = ({ fromUs, untilUs }: Span): number =>
    overlapUs({ fromUs, untilUs: Math.max(untilUs, fromUs + deadlineMs * 1000) }, period)
  return {
    fromUs: period.fromUs,
    untilUs: period.untilUs + deadlineMs * 1000,
    async size(variant) {
      const { misses } = await reruns.service(variant)
      const costsUs = new Map<string, number>()
      for (const miss of misses)
        if (costUs(miss) > 0 && counts(miss))
          costsUs.set(miss.client, (costsUs.get(miss.client) ?? 0) + costUs(miss))
      return sum([...costsUs.values()].sort((a, b) => b - a).slice(0, clientsMax))
    },
  }
}

function longestOutageUs({ downtimes }: Measures, period: Span): number {
  return downtimes.reduce((max, item) => Math.max(max, overlapUs(item, period) > 0 ? lengthUs(item) : 0), 0)
}
