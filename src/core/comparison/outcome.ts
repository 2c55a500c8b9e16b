/** The effect of a fault on a system's service, over the runs of a cell. */
import { extent, mean, rollups, sort, sum } from 'd3-array'
import { intervalOf } from '../measure/interval.ts'
import type { NodeId } from '../model/identity.ts'
import type { ComparedRun } from './compared-run.ts'
import { rowFaultFree, type RowFaultFree } from './fault-free.ts'
import { lostMsMin, type RunOutcome } from './run-outcome.ts'

/** The mildest comes first. */
export const outcomes = ['none', 'recovers', 'partly-down', 'down'] as const
export type Outcome = (typeof outcomes)[number]

export interface CellOutcome extends Pick<RunOutcome, 'hasFault' | 'deadlineMs' | 'reason'> {
  /**
   * Null if time was lost, mostly in runs that have no settled part. Runs that stayed down decide it if they are most of
   * the harmed runs, or lost most of the time.
   */
  readonly outcome: Outcome | null
  /** The runs without effect, those that recovered, and those that were still down in whole or in part. */
  readonly counts: { readonly [course in Course]: number }
  /** Over all runs, like the curve and the metric. */
  readonly lostMs: { readonly mean: number; readonly min: number; readonly max: number }
  /** The part of that mean which is from the runs that were not still down. */
  readonly passingMs: number
  /** The mean time for which a fault was active; null if it was not stored. */
  readonly faultMs: number | null
  /** The share of the requests that fail or abort, as the mean of the runs that were still down; 0 without any. */
  readonly failedShare: number
  /** Half the width of its 95 % confidence interval; 0 with fewer than two such runs. */
  readonly failedShareMargin: number
  /** Whether most runs that were still down did answer, but late. */
  readonly isSlow: boolean
  /** The median latency in the settled part of the runs that have the cell's outcome. */
  readonly latencyMs: number | null
  /** Of the runs that have the cell's outcome, the median by lost time. `reason` is its own, unless the cell is unfit. */
  readonly seed: number
  /** The availability without faults, if it is so low that the outcome says nothing about the fault. */
  readonly unfit: number | null
  /** Null if the row has no run without faults. */
  readonly faultFree: RowFaultFree | null
  /** Absent if no run had a leader before its first fault. */
  readonly leaders?: Leaders
}

/** The chance that each node leads. */
export type Leaders = { readonly [node: NodeId]: number }

export const courses = ['none', 'recovers', 'lasting'] as const
export type Course = (typeof courses)[number]

type Run = RunOutcome & { readonly seed: number; readonly lostMs: number }

/** The few requests that still get through, as between two live participants of 2PC, are no service. */
const downShareMin = 0.85
/** A row whose availability without faults is lower would show its own troubles, and not the fault's. */
const fitAvailabilityMin = 0.9

/** Null if service was not measurable, or a release up to 0.10.0 made the runs. */
export function cellOutcome(all: readonly ComparedRun[]): CellOutcome | null {
  const faultFree = rowFaultFree(all.flatMap(({ outcome }) => outcome?.faultFree ?? []))
  const isUnfit = faultFree !== null && faultFree.availability < fitAvailabilityMin
  // A row that never serves may have no run with a lost time, and must still say that it is unfit.
  const runs = all
    .flatMap(({ seed, outcome, measures: { lostMs } }): Run | [] =>
      outcome === undefined || (lostMs === null && !isUnfit) ? [] : { ...outcome, seed, lostMs: lostMs ?? 0 },
    )
    .sort((a, b) => a.lostMs - b.lostMs || a.seed - b.seed)
  if (runs.length === 0) return null
  const runsOf = (course: Course | null): Run[] => runs.filter((run) => courseOfRun(run) === course)
  const course = cellCourse(runs, runsOf)
  const alike = course === null ? runs : runsOf(course)
  const middle = alike[Math.floor((alike.length - 1) / 2)]!
  const lasting = runs.flatMap((run) => run.lasting ?? [])
  const { mean: failedShare = 0, high = null } = intervalOf(lasting.map((one) => one.failedShare)) ?? {}
  const [least, most] = extent(runs, (run) => run.lostMs) as [number, number]
  // Runs with a near and a far leader differ so much that a value between them would describe none.
  const latencies = sort(alike.flatMap((run) => run.latencyMs ?? []))
  const led = runs.flatMap(({ leader }) => leader ?? [])
  const leaders = Object.fromEntries(rollups(led, ({ length }) => length / led.length, String))
  return {
    outcome: course !== 'lasting' ? course : failedShare < downShareMin ? 'partly-down' : 'down',
    counts: { none: runsOf('none').length, recovers: runsOf('recovers').length, lasting: lasting.length },
    lostMs: { mean: mean(runs, (run) => run.lostMs)!, min: least, max: most },
    passingMs: mean(runs, (run) => (run.lasting ? 0 : run.lostMs))!,
    faultMs: mean(runs, (run) => run.faultMs) ?? null,
    failedShare,
    failedShareMargin: high === null ? 0 : high - failedShare,
    isSlow: 2 * lasting.filter(({ isSlow }) => isSlow).length > lasting.length,
    latencyMs: course === null ? null : (latencies[Math.floor(latencies.length / 2)] ?? null),
    hasFault: runs.some(({ hasFault }) => hasFault),
    unfit: isUnfit ? faultFree.availability : null,
    faultFree,
    deadlineMs: middle.deadlineMs,
    seed: middle.seed,
    reason: isUnfit ? faultFree.reason : middle.reason,
    ...(led.length > 0 && { leaders }),
  }
}

/** The course that its outcome belongs to. */
export function courseOf({ outcome }: CellOutcome): Course | null {
  return outcome === 'down' || outcome === 'partly-down' ? 'lasting' : outcome
}

/** Whether the system, or a part of it, stays down. The time that it loses then grows with the length of its fault. */
export function waitsForRepair(cell: CellOutcome | null): boolean {
  return cell !== null && courseOf(cell) === 'lasting'
}

function courseOfRun({ lasting, lostMs, isUnsettled }: Run): Course | null {
  if (lasting !== null) return 'lasting'
  return lostMs < lostMsMin ? 'none' : isUnsettled ? null : 'recovers'
}

function cellCourse(runs: readonly Run[], runsOf: (course: Course | null) => Run[]): Course | null {
  const [recovered, lasting] = [runsOf('recovers'), runsOf('lasting')]
  if (lasting.length === 0 && mean(runs, (run) => run.lostMs)! < lostMsMin) return 'none'
  if (runsOf(null).length >= recovered.length + lasting.length) return null
  // Otherwise the seconds of a cell that "recovers" would mostly be the length of its fault.
  const losesMost = sum(lasting, (run) => run.lostMs) >= sum(recovered, (run) => run.lostMs)
  return lasting.length >= recovered.length || losesMost ? 'lasting' : 'recovers'
}
