/** What a fault does to a system's service: in one run, and over the runs of a cell. */
import { extent, greatest, mean, sum } from 'd3-array'
import type { Experiment } from '../experiment/experiment.ts'
import { lengthUs, overlapUs, union, type Span } from '../measure/availability/spans.ts'
import { mainDisruption } from '../measure/disruption/suspects.ts'
import type { Measures } from '../measure/measures.ts'
import { isBackground } from '../measure/recovery.ts'
import type { Disruption } from '../model/results/disruption.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { ComparedRun } from './compared-run.ts'
import { conclusiveLengthMs } from './ready-faults.ts'

/** The mildest comes first. */
export const outcomes = ['none', 'recovers', 'partly-down', 'down'] as const
export type Outcome = (typeof outcomes)[number]

export interface RunOutcome {
  readonly hasFault: boolean
  readonly deadlineMs: number
  /** Null unless clients were still not served when a fault ended. It counts the requests of the fault's last part. */
  readonly lasting: {
    readonly failed: number
    /** Those that succeeded in time. */
    readonly served: number
    /** The fault's length, if it was too short to show that the system waits for the repair. */
    readonly shortMs: number | null
  } | null
  readonly reason: CatalogueText | null
  /** The availability of the same system without the faults. Only the first runs of a campaign have it. */
  readonly faultFree?: number
}

export interface CellOutcome extends Pick<RunOutcome, 'hasFault' | 'deadlineMs' | 'reason'> {
  /** That of most runs. */
  readonly outcome: Outcome
  /** The runs without effect, those that recovered, and those that were still down in whole or in part. */
  readonly counts: { readonly [course in Course]: number }
  /** Over the runs that have the cell's outcome. */
  readonly lostMs: { readonly mean: number; readonly min: number; readonly max: number }
  /** The share of the requests that fail while the system waits; 0 if it does not wait. */
  readonly failedShare: number
  readonly shortMs: number | null
  /** The median of those runs by their lost time. `reason` is its own. */
  readonly seed: number
  /** The availability without faults, if it is so low that the outcome says nothing about the fault. */
  readonly unfit: number | null
}

export const courses = ['none', 'recovers', 'lasting'] as const
export type Course = (typeof courses)[number]

/** A smaller loss would be shown as 0.0 s. */
const lostMsMin = 50
/** Fewer late requests also occur without a fault. */
const failedShareMin = 0.05
const downShareMin = 0.9
const faultFreeMin = 0.9

/** Null if service was not measurable. */
export function runOutcome(experiment: Experiment, measures: Measures): RunOutcome | null {
  if (measures.lostMs === null) return null
  const endUs = 1_000_000 * experiment.durationSeconds
  const spans = union(
    measures.faults
      .filter((fault) => fault.inert !== true && !isBackground(fault, measures) && fault.fromUs < endUs)
      .map(({ fromUs, untilUs }) => ({ fromUs, untilUs: Math.min(endUs, untilUs ?? endUs) })),
  )
  const conclusiveUs = 1000 * conclusiveLengthMs(experiment)
  const ends = spans.flatMap((span) => lastingIn(span, lengthUs(span) < conclusiveUs, measures) ?? [])
  const worst = greatest(ends, ({ lasting: { failed, served } }) => failed / (failed + served))
  const disruption =
    worst === undefined
      ? mainDisruption(measures)
      : greatest(measures.disruptions, (one) => overlapUs(one, worst.part))
  const isHarmed = worst !== undefined || measures.lostMs >= lostMsMin
  return {
    hasFault: measures.faults.some((fault) => !isBackground(fault, measures)),
    deadlineMs: measures.deadlineMs,
    lasting: worst?.lasting ?? null,
    reason: isHarmed ? (disruption ? causeText(disruption) : null) : marginText(spans[0], measures),
  }
}

/**
 * Looks at the second half of a fault, which begins after the system's recovery bound. Of a shorter fault, only the end
 * tells whether service was back.
 */
function lastingIn(
  fault: Span,
  isShort: boolean,
  { series: { requests, throughput, windowUs }, losses, deadlineMs }: Measures,
): { part: Span; lasting: NonNullable<RunOutcome['lasting']> } | null {
  // A request that is sent just before the repair may be answered in time after it.
  const untilUs = fault.untilUs - Math.min(1000 * deadlineMs, lengthUs(fault) / 4)
  const part = { fromUs: fault.fromUs + lengthUs(fault) / 2, untilUs }
  const end = { fromUs: untilUs, untilUs: fault.untilUs }
  const within = (counts: readonly number[] = []): number =>
    sum(counts.slice(Math.ceil(part.fromUs / windowUs), Math.floor(part.untilUs / windowUs)))
  const timely = within(requests.onTime)
  const missed =
    requests.misses?.filter((miss) => miss.untilUs >= part.fromUs && miss.fromUs < part.untilUs).length ??
    within(requests.sent?.slow) + within(requests.sent?.unanswered)
  const isFelt = isShort
    ? losses.some((loss) => overlapUs(loss, end) > 0)
    : missed > 0 && missed >= failedShareMin * (missed + timely)
  if (!isFelt) return null
  // An abort is an answer in time, but no success.
  const served = Math.min(timely, Math.round((within(throughput) * windowUs) / 1_000_000))
  const shortMs = isShort ? lengthUs(fault) / 1000 : null
  return { part, lasting: { failed: Math.max(1, missed) + timely - served, served, shortMs } }
}

function causeText({ cause, affects, evidence }: Disruption): CatalogueText {
  const { role = 'node', successor, needed = 0, groups = [] } = evidence
  if (cause === 'failover')
    return textFor(`comparison.table.reason.${successor === undefined ? 'stuck-leader' : cause}`)
  if (cause === 'no-quorum' && needed > 1)
    return textFor('comparison.table.reason.margin', { connected: groups[0] ?? 0, needed })
  if (cause === 'partition' && (affects === 'clients' || evidence.role === undefined))
    return textFor('comparison.table.reason.stranded')
  if (
    (cause === 'in-doubt' && evidence.role !== undefined) ||
    ['no-quorum', 'owner-down', 'node-down', 'partition'].includes(cause)
  )
    return textFor('comparison.table.reason.needed', {
      role,
      state: cause === 'partition' || evidence.isCutOff ? 'partition' : 'down',
      count: evidence.nodes.length,
    })
  return textFor('comparison.table.reason', { cause: cause.replaceAll('-', '') })
}

/** The quorum that was left in the middle of a fault. */
function marginText(fault: Span | undefined, { quorum }: Measures): CatalogueText | null {
  if (fault === undefined) return null
  const left = quorum?.findLast(({ fromUs }) => fromUs <= fault.fromUs + lengthUs(fault) / 2)
  return left?.state === 'available' && left.needed > 1
    ? textFor('comparison.table.reason.margin', { connected: left.connected, needed: left.needed })
    : textFor('comparison.table.reason.served')
}

/** Null if no run has an outcome: service was not measurable, or a release up to 0.10.0 made the runs. */
export function cellOutcome(all: readonly ComparedRun[]): CellOutcome | null {
  const runs = all
    .flatMap(({ seed, outcome, measures: { lostMs } }) =>
      outcome === undefined || lostMs === null ? [] : { ...outcome, seed, lostMs },
    )
    .sort((a, b) => a.lostMs - b.lostMs || a.seed - b.seed)
  if (runs.length === 0) return null
  const runsOf = (course: Course): typeof runs =>
    runs.filter(
      ({ lasting, lostMs }) => course === (lasting ? 'lasting' : lostMs < lostMsMin ? 'none' : 'recovers'),
    )
  // Of two equally frequent courses, the worse one counts.
  const course = greatest(courses.toReversed(), (one) => runsOf(one).length)!
  const alike = runsOf(course)
  const { seed, reason, deadlineMs, lasting } = alike[Math.floor((alike.length - 1) / 2)]!
  // Clients that wait send few requests, so one run alone cannot tell "partly" from "wholly".
  const [failed, served] = (['failed', 'served'] as const).map((name) =>
    sum(alike, (run) => run.lasting?.[name]),
  ) as [number, number]
  const failedShare = failed && failed / (failed + served)
  const [min, max] = extent(alike, ({ lostMs }) => lostMs) as [number, number]
  const faultFree = runs.find((run) => run.faultFree !== undefined)?.faultFree ?? 1
  return {
    outcome: course !== 'lasting' ? course : failedShare < downShareMin ? 'partly-down' : 'down',
    counts: {
      none: runsOf('none').length,
      recovers: runsOf('recovers').length,
      lasting: runsOf('lasting').length,
    },
    lostMs: { mean: mean(alike, ({ lostMs }) => lostMs)!, min, max },
    failedShare,
    shortMs: lasting?.shortMs ?? null,
    hasFault: runs.some(({ hasFault }) => hasFault),
    unfit: faultFree < faultFreeMin ? faultFree : null,
    deadlineMs,
    seed,
    reason,
  }
}

/** Whether the system, or a part of it, had not returned when the fault ended. */
export function isLasting(cell: CellOutcome | null): boolean {
  return cell?.outcome === 'down' || cell?.outcome === 'partly-down'
}
