/** A run as a comparison sees it: a few figures for data, service and cost. */
import type { CampaignMeasure } from '../measure/metric-keys.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'

/** Lost writes, lost keys, stale reads, or another violation of safety. The worst comes first. */
const damageKinds = ['writes', 'keys', 'reads', 'checks'] as const
export type DamageKind = (typeof damageKinds)[number]

/**
 * Whether the data is safe in every run. `beyond`: it would be, but the faults are outside the fault model. `none`: the
 * settings, an injected bug or the damage to disks rule it out, or the protocol is a user's, whose claims are unproven.
 * `no-data`: the workload stores nothing. The weakest comes first.
 */
export const guarantees = ['none', 'beyond', 'no-data', 'guaranteed'] as const
export type Guarantee = (typeof guarantees)[number]

/** The facts of a run that a comparison needs besides its metrics. */
export interface RunFacts {
  readonly data: DamageKind | 'safe' | 'unknown'
  /** The number of lost writes, lost keys, stale reads or violated checks. */
  readonly amount: number
  /** Null, like `schedule`, for a run of a release that did not store it. */
  readonly guarantee: Guarantee | null
  /** Equal for runs that were given the same faults. */
  readonly schedule: string | null
  /** The number of faults that affected no message or node. */
  readonly inertFaults: number
  /** Why the safety of the data was not decided. */
  readonly doubt?: CatalogueText
}

/** `availability` stands in for the share on time, which releases up to 0.3.0 did not store. */
export const comparedMetrics = [
  'onTimeShare',
  'availability',
  'longestOutageMs',
  'latencyP50Ms',
  'latencyP99Ms',
  'messagesPerOperation',
] as const satisfies readonly CampaignMeasure[]
export type ComparedMetric = (typeof comparedMetrics)[number]

export interface ComparedRun extends RunFacts {
  readonly seed: number
  /** Whether `amount` counts writes that the metric `lostWrites` does not, such as those that last-writer-wins discards. */
  readonly countsDiscarded?: boolean
  readonly measures: { readonly [name in ComparedMetric]: number | null }
}

/** `damaged` is 1 for a run whose data was not safe. `amount` counts the comparison's worst kind of damage. */
export type ComparedMeasure = 'damaged' | 'amount' | ComparedMetric

export function isDamaged({ data }: Pick<RunFacts, 'data'>): boolean {
  return data !== 'safe' && data !== 'unknown'
}

/** The worst kind of damage in these runs, if any. */
export function worstDamage(runs: readonly Pick<RunFacts, 'data'>[]): DamageKind | null {
  return damageKinds.find((kind) => runs.some(({ data }) => data === kind)) ?? null
}

/** Null if the run does not have the measure. `damage` is the kind that `amount` counts. */
export function valueOf(
  run: ComparedRun,
  measure: ComparedMeasure,
  damage: DamageKind | null,
): number | null {
  if (measure !== 'damaged' && measure !== 'amount') return run.measures[measure]
  if (run.data === 'unknown') return null
  if (measure === 'damaged') return Number(isDamaged(run))
  if (run.data === damage) return run.amount
  // A key that cannot be read does not show which of its writes are lost.
  return run.data === 'keys' ? null : 0
}

/** The median, or for `damaged` the share of the runs. Null if no run has the measure. */
export function typicalValue(
  runs: readonly ComparedRun[],
  measure: ComparedMeasure,
  damage: DamageKind | null,
): number | null {
  const values = runs.flatMap((run) => valueOf(run, measure, damage) ?? []).sort((a, b) => a - b)
  const count = values.length
  if (count === 0) return null
  if (measure === 'damaged') return values.reduce((sum, value) => sum + value, 0) / count
  return (values[Math.floor((count - 1) / 2)]! + values[Math.floor(count / 2)]!) / 2
}
