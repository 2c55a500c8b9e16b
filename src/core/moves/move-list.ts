/**
 * Builds the one list of a run's moves: its faults, their ends (heals) and its interventions, whether scheduled or made by
 * hand. The list is read from the run's move rows, the records that the driver keeps of each move that it makes. The
 * experiment lists its interventions under `deeds`.
 *
 * Two things are injected or healed like faults, but are not moves. One is the link conditions: the permanent delays and
 * bandwidth limits that describe the network. The other is the final healing, which ends all faults after the workload so
 * that the data can be read back.
 */
import { isInstant } from '../fault/kinds/index.ts'
import type { Fault } from '../model/fault.ts'
import type { Intervention } from '../model/intervention.ts'
import type { TraceEvent } from '../trace/event.ts'
import { linkConditions, linkIdsAmong } from './links.ts'
import { eventPositionOf, rowsOfEntries, type MoveRow } from '../trace/move-row.ts'
import { faultsIn, type RunFault } from './recorded.ts'

interface MoveBase {
  /** Unique in its run, and the same in the runs that continue it: `f2`, `f2.end`, `deeds[0]`. */
  readonly id: string
  /** When it was made. Up to release 0.7.0, the moves of one live pause shared a time. */
  readonly atUs: number
  /**
   * The driver's record of it. Undefined for an intervention that is still to come, and in a list that is read from the
   * experiment alone.
   */
  readonly row: MoveRow | undefined
  /** Its `injected`, `healed`, `intervened` or `administered` event, if that is among the given ones. */
  readonly event: TraceEvent | undefined
}

export interface FaultMove extends MoveBase {
  readonly kind: 'fault' | 'heal'
  readonly fault: RunFault
}

export interface InterventionMove extends MoveBase {
  readonly kind: 'intervention'
  /** The experiment's own entry. */
  readonly action: Intervention
}

export type Move = FaultMove | InterventionMove

export interface Schedule {
  readonly faults: readonly Fault[]
  readonly deeds?: readonly Intervention[]
  readonly durationSeconds: number
}

export interface MovedRun {
  readonly experiment: Schedule
  readonly moveRows: readonly MoveRow[]
  /** The trace. The events of messages and disks may be left out. */
  readonly events?: readonly TraceEvent[]
  /** The injected faults, as the measures have them. By default, those of the events. */
  readonly faults?: readonly RunFault[]
}

/** In the order in which they were made. Interventions that are still to come are included; see `movesUntil`. */
export function movesOf(run: MovedRun): Move[] {
  const events = new Map(run.events?.map((event) => [event.seq, event]))
  return [...faultMoves(run), ...interventionMoves(run.experiment, run.moveRows)]
    .map((move) => ({ ...move, event: events.get(eventSeqOf(move)) }))
    .sort(byOrder)
}

/** The part of the list that needs only the experiment. */
export function interventionMoves(
  { deeds = [] }: Pick<Schedule, 'deeds'>,
  rows: readonly MoveRow[] = [],
): InterventionMove[] {
  const made = rows.length === 0 ? [] : rowsOfEntries(deeds, rows)
  return deeds
    .map((action, index): InterventionMove => {
      const row = made[index]
      // A live driver may act a little before the planned time. The move must not be listed later than its own effects.
      const atUs = Math.min(Math.round(action.atMs * 1000), row?.timeUs ?? Infinity)
      return { kind: 'intervention', id: `deeds[${index}]`, atUs, row, event: undefined, action }
    })
    .sort(byOrder)
}

/** The moves up to that time, inclusive. */
export function movesUntil<M extends Move>(moves: readonly M[], untilUs: number): M[] {
  return moves.filter(({ atUs }) => atUs <= untilUs)
}

/** Whether a heal is a move, and not part of the final healing: it was made by hand, or planned for before the workload's end. */
export function isHealMove(
  { isManual, plannedUntilMs }: MoveRow & { readonly kind: 'heal' },
  { durationSeconds }: Pick<Schedule, 'durationSeconds'>,
): boolean {
  // The row has no planned end if the fault came from outside the schedule, for example. Such a heal is a move.
  const plannedUntilUs = Math.round((plannedUntilMs ?? 0) * 1000)
  const workloadEndUs = Math.round(durationSeconds * 1_000_000)
  const endsDuringWorkload = plannedUntilUs < workloadEndUs
  return isManual || endsDuringWorkload
}

function faultMoves(run: MovedRun): FaultMove[] {
  const { experiment, moveRows: rows, events = [], faults = faultsIn(events) } = run
  const starts = new Map(rows.flatMap((row) => (row.kind === 'fault' ? [[row.fault, row]] : [])))
  const ends = new Map(rows.flatMap((row) => (row.kind === 'heal' ? [[row.fault, row]] : [])))
  const linkConditionIds = linkIdsAmong(linkConditions(experiment), faults)
  return faults.flatMap((fault) => {
    const { fault: id, fromUs, untilUs } = fault
    const isLinkCondition = linkConditionIds.has(id)
    const moves: FaultMove[] = []
    if (!isLinkCondition)
      moves.push({ kind: 'fault', id, atUs: fromUs, row: starts.get(id), event: undefined, fault })
    const end = ends.get(id)
    if (end === undefined || untilUs === null) return moves
    // A link condition and an instant fault have no end worth listing, unless the user has ended them by hand.
    const isLastingFault = !isLinkCondition && !isInstant(fault.kind)
    const isEndListed = isLastingFault ? isHealMove(end, experiment) : end.isManual
    if (isEndListed)
      moves.push({ kind: 'heal', id: `${id}.end`, atUs: untilUs, row: end, event: undefined, fault })
    return moves
  })
}

/** The position of the move's event in the trace. A move without an event sorts after all others of the same time. */
function eventSeqOf({ row }: Move): number {
  return (row && eventPositionOf(row))?.seq ?? Number.MAX_SAFE_INTEGER
}

function byOrder(a: Move, b: Move): number {
  return a.atUs - b.atUs || eventSeqOf(a) - eventSeqOf(b)
}
