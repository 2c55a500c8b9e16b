/** What a fault does to a system's service: in one run, and over the runs of a cell. */
import { extent, greatest, mean } from 'd3-array'
import type { Experiment } from '../experiment/experiment.ts'
import type { Request } from '../measure/account/request.ts'
import { lengthUs, overlapUs, union, type Span } from '../measure/availability/spans.ts'
import { mainDisruption } from '../measure/disruption/suspects.ts'
import type { Measures } from '../measure/measures.ts'
import { isBackground } from '../measure/recovery.ts'
import type { Disruption } from '../model/results/disruption.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { ComparedRun } from './compared-run.ts'
import { clientTallies, failedShareOf, type ClientTally } from './failed-share.ts'
import { conclusiveLengthMs } from './ready-faults.ts'

/** The mildest comes first. */
export const outcomes = ['none', 'recovers', 'partly-down', 'down'] as const
export type Outcome = (typeof outcomes)[number]

export interface RunOutcome {
  readonly hasFault: boolean
  readonly deadlineMs: number
  /** Null unless clients were still not served when a fault ended. It describes the fault's last part. */
  readonly lasting: {
    /** Empty for a saved run, whose measures do not list its requests. */
    readonly clients: readonly ClientTally[]
    /** The share of the clients' time that was lost. */
    readonly lostShare: number
    /** The fault's length, if it was too short to show that the system waits for the repair. */
    readonly shortMs: number | null
  } | null
  /** Whether a transaction was in doubt for at least half as long as the longest fault. */
  readonly staysInDoubt?: true
  readonly reason: CatalogueText | null
  /** The availability of the same system without the faults. Only the first runs of a campaign have it. */
  readonly faultFree?: number
}

export interface CellOutcome extends Pick<RunOutcome, 'hasFault' | 'deadlineMs' | 'reason'> {
  /** That of most runs. */
  readonly outcome: Outcome
  /** The runs without effect, those that recovered, and those that were still down in whole or in part. */
  readonly counts: { readonly [course in Course]: number }
  /** Over all runs, like the curve and the metric. */
  readonly lostMs: { readonly mean: number; readonly min: number; readonly max: number }
  /** The share of the requests that fail while the system waits; 0 if it does not wait. */
  readonly failedShare: number
  /** What that is a share of. It is the clients' time if their requests are not known. */
  readonly shareOf: 'requests' | 'time'
  readonly shortMs: number | null
  /** The runs that stay in doubt. A takeover soon ends the doubt of the others. */
  readonly inDoubt: number
  /** Of the runs that have the cell's outcome, the median by lost time. `reason` is its own. */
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
export function runOutcome(
  experiment: Experiment,
  measures: Measures,
  requests?: readonly Request[],
): RunOutcome | null {
  if (measures.lostMs === null) return null
  const endUs = 1_000_000 * experiment.durationSeconds
  const spans = union(
    measures.faults
      .filter((fault) => fault.inert !== true && !isBackground(fault, measures) && fault.fromUs < endUs)
      .map(({ fromUs, untilUs }) => ({ fromUs, untilUs: Math.min(endUs, untilUs ?? endUs) })),
  )
  const conclusiveUs = 1000 * conclusiveLengthMs(experiment)
  const ends = spans.flatMap(
    (span) => lastingIn(span, lengthUs(span) < conclusiveUs, measures, requests) ?? [],
  )
  const worst = greatest(ends, ({ lasting }) => lasting.lostShare)
  const disruption =
    worst === undefined
      ? mainDisruption(measures)
      : greatest(measures.disruptions, (one) => overlapUs(one, worst.part))
  const isHarmed = worst !== undefined || measures.lostMs >= lostMsMin
  const doubtUs = 1000 * (measures.consistency.inDoubtMsMax ?? 0)
  const staysInDoubt = spans.length > 0 && spans.every((span) => 2 * doubtUs >= lengthUs(span))
  return {
    ...(staysInDoubt && { staysInDoubt }),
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
  { series: { availability, windowUs }, losses, deadlineMs }: Measures,
  requests?: readonly Request[],
): { part: Span; lasting: NonNullable<RunOutcome['lasting']> } | null {
  // A request that is sent just before the repair may be answered in time after it.
  const untilUs = fault.untilUs - Math.min(1000 * deadlineMs, lengthUs(fault) / 4)
  const part = { fromUs: fault.fromUs + lengthUs(fault) / 2, untilUs }
  const end = { fromUs: untilUs, untilUs: fault.untilUs }
  const windows = availability.slice(Math.floor(part.fromUs / windowUs), Math.ceil(part.untilUs / windowUs))
  const lostShare = Math.max(0, 1 - (mean(windows) ?? 1))
  const tallies = (countsAborts: boolean): ClientTally[] =>
    clientTallies(requests ?? [], { fault, part }, 1000 * deadlineMs, { countsAborts })
  // An abort is no success. But it is an answer, and occurs without faults too, so it does not show that a fault lasts.
  const missed = tallies(false)
  const isFelt = isShort
    ? losses.some((loss) => overlapUs(loss, end) > 0)
    : missed.some(({ isStranded }) => isStranded) ||
      (requests ? failedShareOf(missed) : lostShare) >= failedShareMin
  const shortMs = isShort ? lengthUs(fault) / 1000 : null
  return isFelt ? { part, lasting: { clients: tallies(true), lostShare, shortMs } } : null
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
  const clients = alike.flatMap((run) => run.lasting?.clients ?? [])
  const failedShare =
    clients.length > 0 ? failedShareOf(clients) : (mean(alike, (run) => run.lasting?.lostShare) ?? 0)
  const [min, max] = extent(runs, ({ lostMs }) => lostMs) as [number, number]
  const faultFree = runs.find((run) => run.faultFree !== undefined)?.faultFree ?? 1
  return {
    outcome: course !== 'lasting' ? course : failedShare < downShareMin ? 'partly-down' : 'down',
    counts: {
      none: runsOf('none').length,
      recovers: runsOf('recovers').length,
      lasting: runsOf('lasting').length,
    },
    lostMs: { mean: mean(runs, ({ lostMs }) => lostMs)!, min, max },
    failedShare,
    shareOf: clients.length > 0 ? 'requests' : 'time',
    shortMs: lasting?.shortMs ?? null,
    inDoubt: runs.filter(({ staysInDoubt }) => staysInDoubt).length,
    hasFault: runs.some(({ hasFault }) => hasFault),
    unfit: faultFree < faultFreeMin ? faultFree : null,
    deadlineMs,
    seed,
    reason,
  }
}

/** Tells a system that is down from one that still serves a few requests, as its curve shows. */
export function shadeOf({ outcome, failedShare, shortMs }: CellOutcome): Outcome | 'almost-down' {
  return outcome === 'down' && shortMs === null && Math.round(100 * failedShare) < 100
    ? 'almost-down'
    : outcome
}

/** Most runs may be unharmed while the others lose too much for that. */
export function hasNoEffect({ outcome, lostMs }: CellOutcome): boolean {
  return outcome === 'none' && lostMs.mean < lostMsMin
}

/** The time that such a cell loses says how long its fault lasts, and nothing about the system. */
export function waitsForRepair(cell: CellOutcome | null): boolean {
  return isLasting(cell) && cell!.shortMs === null
}

/** Whether the system, or a part of it, had not returned when the fault ended. */
export function isLasting(cell: CellOutcome | null): boolean {
  return cell?.outcome === 'down' || cell?.outcome === 'partly-down'
}
