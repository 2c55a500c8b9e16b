/**
 * The one list of a run's moves: its faults, their ends and its interventions, whether scheduled or made by hand. It is
 * derived from what a run stores. The links are no move, and neither is the healing that precedes the final reads.
 */
import { isInstant } from '../fault/kinds/index.ts'
import type { Fault } from '../model/fault.ts'
import type { Intervention } from '../model/intervention.ts'
import type { TraceEvent } from '../trace/event.ts'
import { linkConditions, linkIdsAmong } from './links.ts'
import { earlyUsMax, faultsIn, interventionEventsOf, type RunFault } from './recorded.ts'

interface MoveBase {
  /** Unique in its run, and the same in the runs that continue it: `f2`, `f2.end`, `deeds[0]`. */
  readonly id: string
  /** When it was made. Up to release 0.7.0, the moves of one live pause shared a time. */
  readonly atUs: number
  /** By the user, or by another program in a node's file. Known only with `manual`. */
  readonly isManual: boolean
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

/** Tells the user's moves from the schedule. A run's experiment has both. */
export interface ManualMarks {
  /** The ids of the faults that the user has injected. */
  readonly faults: readonly string[]
  /** The faults that the user has healed, each with the end that it had before. */
  readonly heals: readonly { readonly fault: string; readonly untilMs: number | null }[]
  /** The experiment's `deeds` begin with this many scheduled ones. */
  readonly scheduledDeeds: number
}

interface Schedule {
  readonly faults: readonly Fault[]
  readonly deeds?: readonly Intervention[]
  readonly durationSeconds: number
}

export interface MovedRun {
  readonly experiment: Schedule
  /** Its major events suffice. They order the moves that share a time. */
  readonly events?: readonly TraceEvent[]
  /** The injected faults, as the measures have them. By default, those of the events. */
  readonly faults?: readonly RunFault[]
  readonly manual?: ManualMarks | undefined
}

/** In the order in which they were made. Interventions that are still to come are included; see `movesUntil`. */
export function movesOf(run: MovedRun): Move[] {
  return [...faultMoves(run), ...interventionMoves(run.experiment, run)].sort(byOrder)
}

/** The part of the list that needs only the experiment. */
export function interventionMoves(
  { deeds = [] }: Pick<Schedule, 'deeds'>,
  { events = [], manual }: Pick<MovedRun, 'events' | 'manual'> = {},
): InterventionMove[] {
  const matched = interventionEventsOf(deeds, events)
  return deeds
    .map((action, index): InterventionMove => {
      const event = matched.get(action)
      const atUs = Math.min(Math.round(action.atMs * 1000), event?.timeUs ?? Infinity)
      const isManual = index >= (manual?.scheduledDeeds ?? Infinity)
      return { kind: 'intervention', id: `deeds[${index}]`, atUs, isManual, event, action }
    })
    .sort(byOrder)
}

/** The moves up to that time, inclusive. */
export function movesUntil<M extends Move>(moves: readonly M[], untilUs: number): M[] {
  return moves.filter(({ atUs }) => atUs <= untilUs)
}

function faultMoves({ experiment, events = [], faults = faultsIn(events), manual }: MovedRun): FaultMove[] {
  const eventOf = new Map<string, TraceEvent>()
  for (const event of events)
    if (event.kind === 'injected') eventOf.set(event.fault, event)
    else if (event.kind === 'healed') eventOf.set(endOf(event.fault), event)
  const links = linkIdsAmong(linkConditions(experiment), faults)
  const manualIds = new Set(manual && [...manual.faults, ...manual.heals.map(({ fault }) => endOf(fault))])
  return faults.flatMap((fault) => {
    const move = (kind: FaultMove['kind'], id: string, atUs: number): FaultMove => {
      const isManual = manualIds.has(id) || (kind === 'fault' && fault.outside !== undefined)
      return { kind, id, atUs, isManual, event: eventOf.get(id), fault }
    }
    const start = links.has(fault.fault) ? [] : [move('fault', fault.fault, fault.fromUs)]
    if (fault.untilUs === null) return start
    const end = move('heal', endOf(fault.fault), fault.untilUs)
    const lasts = start.length > 0 && !isInstant(fault.kind)
    return end.isManual || (lasts && !isFinalHealing(end.atUs, experiment)) ? [...start, end] : start
  })
}

function endOf(fault: string): string {
  return `${fault}.end`
}

/** The final healing may come early, so just before the end only the schedule can tell. It has the user's heals too. */
export function isFinalHealing(atUs: number, { faults, durationSeconds }: Schedule): boolean {
  const leftUs = Math.round(durationSeconds * 1_000_000) - atUs
  if (leftUs > earlyUsMax) return false
  return leftUs <= 0 || !faults.some(({ untilMs }) => Math.abs((untilMs ?? Infinity) * 1000 - atUs) < 1.5)
}

function byOrder(a: Move, b: Move): number {
  const last = Number.MAX_SAFE_INTEGER
  return a.atUs - b.atUs || (a.event?.seq ?? last) - (b.event?.seq ?? last)
}
