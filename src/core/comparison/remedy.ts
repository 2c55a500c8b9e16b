/** A change of settings that prevents what went wrong in a run, and the rules by which runs confirm one. */
import type { Result } from '../narrative/result/result.ts'
import { isDamaged, typicalValue, type ComparedMetric, type ComparedRun } from './compared-run.ts'
import { badness, excess } from './differences.ts'

/** The answer that a remedy is to improve. */
export type RemedySubject = 'data' | 'service'

export interface Trial extends ComparedRun {
  readonly subject: RemedySubject | null
  /** The ids of the violated checks. */
  readonly violated: readonly string[]
  /** Whether the run shows that clients were served, which is more than finding no disruption. */
  readonly isServed: boolean
  readonly lostQuorum: boolean
  readonly endsInOutage: boolean
  readonly events: number
  /** For each node that sent any, the types of its messages to other nodes. */
  readonly messageTypes: ReadonlyMap<string, ReadonlySet<string>>
}

/** The medians of a metric without and with a change. */
export interface MetricChange {
  readonly metric: ComparedMetric
  readonly before: number
  readonly after: number
}

export interface Remedy {
  /** The settings, as for `--set`. */
  readonly set: readonly string[]
  /** Whether the data is then safe in every run within the protocol's fault model, by the protocol's declaration. */
  readonly guaranteed: boolean
  /** The number of seeds on which it was confirmed. */
  readonly seeds: number
  readonly availability: MetricChange
  /** Present if the longest outage gets clearly shorter. */
  readonly outage: MetricChange | null
  /** The metrics that get clearly and consistently worse: the share of requests or of time, the longest outage, and one metric of cost. */
  readonly price: readonly MetricChange[]
  readonly addedNodes: number
  readonly addsMirrors: boolean
  /** Present if the data then survives fewer lost disks. */
  readonly wipes: { readonly before: number; readonly after: number } | null
  /** The checks of the clients' history that are no longer guaranteed. */
  readonly givesUp: readonly string[]
  /** Whether the faults are within the fault model only without the change. */
  readonly leavesModel: boolean
}

export interface RemedySearch {
  /**
   * `rare`: too few seeds show the problem to confirm a change. `unreproduced`: none does. `nothing`, `undecided`: the
   * run has no problem, or none that is known.
   */
  readonly state: 'found' | 'none' | 'rare' | 'unreproduced' | 'nothing' | 'undecided'
  readonly subject: RemedySubject | null
  /** The best first. */
  readonly remedies: readonly Remedy[]
  /** The numbers of changes and seeds that were tried, and of the seeds that show the problem. */
  readonly changesTried: number
  readonly seedsTried: number
  readonly seedsAffected: number
  /** In a search for service, the tried seeds that damaged data. */
  readonly damagedSeeds: readonly number[]
  /** The deadline of all runs. */
  readonly deadlineMs: number
}

/** A change must work on this many seeds that show the problem, unless the protocol's declarations vouch for it. */
export const confirmationsNeeded = 5
/** A price must show in this share of those seeds. */
const consistentShareMin = 4 / 5

/** Damaged data outweighs any disruption. Null if nothing is known to have gone wrong. */
export function remedySubject({ data, service }: Pick<Result, 'data' | 'service'>): RemedySubject | null {
  if (data.state === 'lost' || data.state === 'wrong') return 'data'
  return ['outage', 'paused', 'partial', 'slow'].includes(service.state) ? 'service' : null
}

/** Whether a run has the problem of `reference`, at least half as badly. */
export function showsProblem(subject: RemedySubject, trial: Trial, reference: Trial): boolean {
  if (subject === 'data') return isDamaged(trial)
  return unavailability(trial) > 0 && unavailability(trial) >= unavailability(reference) / 2
}

/**
 * Whether the time without service falls to a third, or else the longest outage does and that time falls by a third.
 * It needs no checks.
 */
export function restoresService(before: Trial, after: Trial): boolean {
  const rest = unavailability(after) / unavailability(before)
  const isShorter = 3 * (after.measures.longestOutageMs ?? Infinity) < (before.measures.longestOutageMs ?? 0)
  return (
    rest <= (isShorter ? 2 / 3 : 1 / 3) &&
    after.inertFaults <= before.inertFaults &&
    keepsRoles(before, after)
  )
}

/** A node that sends none of its former messages has another role, in which the faults that name it may do less. */
function keepsRoles(before: Trial, after: Trial): boolean {
  return [...before.messageTypes].every(([node, types]) =>
    [...(after.messageTypes.get(node) ?? [])].some((type) => types.has(type)),
  )
}

/** A change that only dodges a fault, leaves the data in doubt, or stops service for good is no remedy. */
export function prevents(subject: RemedySubject, before: Trial, after: Trial): boolean {
  return (
    after.data === 'safe' &&
    after.inertFaults <= before.inertFaults &&
    (before.endsInOutage || !after.endsInOutage) &&
    (subject === 'data' ? after.measures.latencyP50Ms !== null : restoresService(before, after))
  )
}

/** The runs are paired by their position. */
export function priceOf(before: readonly Trial[], after: readonly Trial[]): MetricChange[] {
  const costs = (metrics: readonly ComparedMetric[]): MetricChange[] =>
    metrics.flatMap((metric) => {
      const change = metricChange(metric, before, after)
      const worse = after.filter(({ measures }, i) => {
        const [now, earlier] = [measures[metric], before[i]!.measures[metric]]
        return now !== null && earlier !== null && badness(metric, now) > badness(metric, earlier)
      })
      const isConsistent = worse.length >= consistentShareMin * after.length
      return isConsistent && excess(metric, change.after, change.before) > 0 ? change : []
    })
  // Blocked clients send few requests, so the share on time can hide most of a loss of availability.
  const fallOf = ({ before, after }: MetricChange): number => before - after
  return [
    ...costs(['onTimeShare', 'availability'])
      .sort((a, b) => fallOf(b) - fallOf(a))
      .slice(0, 1),
    ...costs(['longestOutageMs']),
    ...costs(['latencyP50Ms', 'messagesPerOperation', 'latencyP99Ms']).slice(0, 1),
  ]
}

export function metricChange(
  metric: ComparedMetric,
  before: readonly Trial[],
  after: readonly Trial[],
): MetricChange {
  return {
    metric,
    before: typicalValue(before, metric, null) ?? 0,
    after: typicalValue(after, metric, null) ?? 0,
  }
}

function unavailability({ measures }: Trial): number {
  return 1 - (measures.availability ?? 0)
}
