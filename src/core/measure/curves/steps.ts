/** The curves of a run, as step functions. docs/metrics.md defines them. */
import { byName, type ClientId, type NodeId } from '../../model/identity.ts'
import { common, overlapping, type Span } from '../availability/spans.ts'
import type { WrongReadKind } from '../consistency/wrong-reads.ts'

/** A value that lasts until the next step, or to the end of the workload. Null is a gap. */
export interface Step {
  readonly fromUs: number
  readonly value: number | null
}

/** `value` is a share of the clients, from 0 to 1. */
export interface ClientStep extends Step {
  /** The clients that the share leaves out, if it is above 0 and they are at most `namedClientsMax`. */
  readonly clients?: readonly ClientId[]
}

export interface ReadCurve {
  readonly kind: WrongReadKind
  /** Of the clients that have read, the share whose last read was right. */
  readonly right: readonly ClientStep[]
  /** All reads and the wrong ones, both with the final reads, and the wrong final reads alone. */
  readonly count: number
  readonly wrong: number
  readonly wrongFinal: number
  /** The compare-and-sets that succeeded on a stale value, if any. With `wrong`, they add up to `staleReads`. */
  readonly staleCas?: number
  /** The times at which wrong reads returned during the workload; a sample if they are many. */
  readonly wrongUs: readonly number[]
}

/** `value` is the number of nodes that are up to date, and `behind` are the other replicas. */
export interface ReplicaStep extends Step {
  readonly behind: readonly NodeId[]
}

export interface Curves {
  /** The share of the asking clients that are served on time, from 0 to 1. */
  readonly served: readonly ClientStep[]
  /** From this time on, `served` depends on how later requests end. Omitted if none of it does. */
  readonly settledUs?: number
  /** The times without a quorum in the gaps of `served`, if any. */
  readonly noQuorum?: readonly Span[]
  /** Null if wrong reads cannot be counted. Release 0.6.0 did not store it. */
  readonly reads?: ReadCurve | null
  /** Null if the run has no replicas to count. A gap at the end means that they could not be counted from then on. */
  readonly upToDate: readonly ReplicaStep[] | null
}

const namedClientsMax = 3

/** The parts of the spans, which are disjoint and in order, in which the curve has no value. */
export function withinGaps(spans: readonly Span[], steps: readonly Step[]): Span[] {
  return [{ fromUs: 0, value: null }, ...steps].flatMap(({ fromUs, value }, i) => {
    const gap = { fromUs, untilUs: steps[i]?.fromUs ?? Infinity }
    return value === null ? overlapping(spans, gap).map((span) => common(span, gap)) : []
  })
}

/** Adds a step, unless it repeats the last one or would begin the curve with a gap. */
export function appendStep(
  steps: ClientStep[],
  fromUs: number,
  value: number | null,
  others: ReadonlySet<ClientId>,
): void {
  const clients = value && others.size <= namedClientsMax ? [...others].sort(byName) : []
  if (steps.at(-1)?.fromUs === fromUs) steps.pop()
  const last = steps.at(-1)
  if (value !== (last?.value ?? null) || clients.join() !== (last?.clients ?? []).join())
    steps.push({ fromUs, value, ...(clients.length > 0 && { clients }) })
}

/** Whether the clients stopped asking at some time of the span. Its length is then not that of a wait. */
export function hasGapIn(curves: Curves | undefined, { fromUs, untilUs }: Span): boolean {
  return (curves?.served ?? []).some(
    (step, i, steps) =>
      step.value === null && step.fromUs < untilUs && (steps[i + 1]?.fromUs ?? Infinity) > fromUs,
  )
}

/** A node is behind if it lacks a write that was acknowledged longer ago than this. */
export const replicationGraceUs = 100_000

/** Turns consecutive steps, the last of which ends at `untilUs`, into one. */
export type Merge<S extends Step> = (steps: readonly S[], untilUs: number) => S

/** The mean over time, without the gaps. */
export const meanStep: Merge<Step> = (steps, untilUs) => {
  let [sum, measuredUs] = [0, 0]
  for (const [i, { fromUs, value }] of steps.entries()) {
    const lengthUs = Math.min(untilUs, steps[i + 1]?.fromUs ?? untilUs) - fromUs
    if (value === null || lengthUs <= 0) continue
    sum += value * lengthUs
    measuredUs += lengthUs
  }
  return { fromUs: steps[0]?.fromUs ?? 0, value: measuredUs === 0 ? null : sum / measuredUs }
}

/** A mean would be no number of nodes, and could hide a zero. */
export const lowestStep: Merge<ReplicaStep> = (steps) => ({
  ...steps.reduce((lowest, step) => ((step.value ?? Infinity) < (lowest.value ?? Infinity) ? step : lowest)),
  fromUs: steps[0]!.fromUs,
})

/** Merges the steps that are shorter than `binUs` and begin in one bin. That leaves at most two steps for each bin. */
export function coarsened<S extends Step>(steps: readonly S[], binUs: number, merge: Merge<S>): S[] {
  const isShort = (i: number): boolean => (steps[i + 1]?.fromUs ?? Infinity) - steps[i]!.fromUs < binUs
  const binOf = (i: number): number => Math.floor(steps[i]!.fromUs / binUs)
  const kept: S[] = []
  for (let first = 0, end = 1; first < steps.length; first = end++) {
    if (isShort(first)) while (isShort(end) && binOf(end) === binOf(first)) end++
    kept.push(end === first + 1 ? steps[first]! : merge(steps.slice(first, end), steps[end]!.fromUs))
  }
  return kept
}

export const stepsMax = 1_000
const exactStepsMin = 400

/** At most `stepsMax` steps, so that the curves of a long run do not grow. The newest stay exact. */
export function bounded<S extends Step>(steps: readonly S[], merge: Merge<S>): S[] {
  if (steps.length <= stepsMax) return [...steps]
  const older = steps.slice(0, 1 - exactStepsMin)
  const binUs = older.at(-1)!.fromUs / ((stepsMax - exactStepsMin) / 2 - 1)
  return [...coarsened(older, binUs, merge), ...steps.slice(older.length)]
}
