/**
 * A move is a fault, a heal or an intervention, whether scheduled or made by the user. A driver records one row for each.
 * The row says when the move was accepted, what became of it, and which event of the trace records it.
 *
 * A row thus has two positions in the trace, because a move can take effect later than it is accepted. For example, the
 * user fires a timer of a paused node after event 90, and the row is pending. The node resumes and takes the move as event
 * 120. The row is then:
 *
 *     { id: 3, kind: 'intervention', action: { … }, isManual: true, seq: 90, timeUs: 2_000_000,
 *       outcome: { kind: 'applied', hasEvent: true, seq: 120, timeUs: 2_500_000 } }
 *
 * A `seq` is always the number of an event, but of which one depends on its place:
 *
 * - `row.seq` is the last event before the move was accepted.
 * - `row.outcome.seq` is the move's own event, if `hasEvent` is true.
 * - Otherwise `row.outcome.seq` is the last event before the move was settled.
 */
import type { Fault } from '../model/fault.ts'
import { traitsOf, type Intervention, type InterventionAction } from '../model/intervention.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import type { TraceEvent } from './event.ts'
import type { Meaning, ScheduledMove } from '../model/meaning.ts'
import type { NodeId } from '../model/identity.ts'

/** The roles are those of the nodes that the move hit. `fromMs` is the time from which it waited, and `order` marks a move of the run's script. */
export interface RecordedMeaning extends Meaning {
  readonly fromMs?: number
  /** The node that a fault's selector, such as `leader`, stood for. */
  readonly selected?: NodeId
}

/** The part of a row that tells more than what happened. */
export type MoveOrigin = Pick<MoveContent, 'meaning' | 'planned' | 'isImplied'>

/**
 * An `action` is the move's entry in the experiment, as it was when the move was made. A `fault` is the fault's id, which
 * its `injected` and `healed` events have too.
 */
export type MoveContent = {
  /**
   * The move was not scheduled. Either the user made it, or it is a fault that another program caused, for example by
   * editing or locking a node's database file.
   */
  readonly isManual: boolean
  /** Recorded for the user's moves, and for those that were planned by their meaning. Releases up to 0.9.0 recorded none. */
  readonly meaning?: RecordedMeaning
  /** The entry of the script that has made the move. The `action` has the names and the time that these led to. */
  readonly planned?: ScheduledMove
  /** The simulator has dropped a message that its sender, which crashed at a key moment, would not have sent. */
  readonly isImplied?: true
} & (
  | { readonly kind: 'fault'; readonly fault: string; readonly action: Fault }
  /** `plannedUntilMs` is when the fault was due to end before this heal; null if it had no planned end. */
  | { readonly kind: 'heal'; readonly fault: string; readonly plannedUntilMs: number | null }
  | { readonly kind: 'intervention'; readonly action: Intervention }
)

/** Ids grow in the order in which a driver takes moves up, and stay the same in the runs that continue it. */
export type IdentifiedMove = MoveContent & { readonly id: number }

export type IdentifiedIntervention = IdentifiedMove & { readonly kind: 'intervention' }

/** `schedule` also stands for a program that steers a run, such as a search. */
export type MoveCause = 'schedule' | 'user'

export type MoveResult =
  | { readonly kind: 'applied' }
  /** Its node crashed, or the run ended, before the move was taken. */
  | { readonly kind: 'lost' }
  /** Releases up to 0.8.0 kept no reason. */
  | { readonly kind: 'no-effect'; readonly reason: CatalogueText | null }

/** With `hasEvent`, the position is that of the move's own event. Otherwise `seq` is the last event before it. */
type SettledOutcome = MoveResult & Position & { readonly hasEvent: boolean }

type MoveOutcome = { readonly kind: 'pending' } | SettledOutcome

/** Its own position is that of its acceptance: `seq` is the last event before it. */
export type MoveRow = IdentifiedMove & Position & { readonly outcome: MoveOutcome }

type Position = Pick<TraceEvent, 'seq' | 'timeUs'>

/**
 * Null if the move has no event, as when it is pending or lost. An administrator's command (`administer`, such as adding a
 * member) also has none if it was refused, or if the run has a light recording, which leaves such events out.
 */
export function eventPositionOf({ outcome }: MoveRow): Position | null {
  return outcome.kind !== 'pending' && outcome.hasEvent ? outcome : null
}

/** The node that takes the move as an input; null for any other move. */
export function receiverOf(move: MoveContent): string | null {
  if (move.kind !== 'intervention') return null
  return traitsOf(move.action).actsOn === 'node' && 'node' in move.action ? move.action.node : null
}

/** The intervention as its event has it. */
export function untimedAction({
  action: { atMs: _, ...action },
}: IdentifiedIntervention): InterventionAction {
  return action
}

/** The interventions that are on their way to their receivers. */
export function pendingInterventions(rows: readonly MoveRow[]): IdentifiedIntervention[] {
  return rows.flatMap(({ seq: _seq, timeUs: _timeUs, outcome, ...move }) =>
    outcome.kind === 'pending' && move.kind === 'intervention' ? move : [],
  )
}

/** Whether the event is of the kind that records this move. */
export function isEventOf(move: MoveContent, event: TraceEvent): boolean {
  if (move.kind === 'fault') return event.kind === 'injected' && event.fault === move.fault
  if (move.kind === 'heal') return event.kind === 'healed' && event.fault === move.fault
  const { action } = move
  if (action.kind === 'administer') return event.kind === 'administered' && event.node === action.node
  return event.kind === 'intervened' && event.deed.kind === action.kind
}

/**
 * Finds the row of each entry of an experiment's schedule; undefined for an entry that the run has not reached. Entries
 * have no ids, so they are matched by their kind, planned time and node, and those that share all three by their order.
 */
export function rowsOfEntries(
  entries: readonly (Fault | Intervention)[],
  rows: readonly MoveRow[],
): (MoveRow | undefined)[] {
  const made = rows.filter((row) => row.kind !== 'heal')
  const queues = Map.groupBy(made, (row) => keyOf(row.action))
  return entries.map((entry) => queues.get(keyOf(entry))?.shift())
}

function keyOf(entry: Fault | Intervention): string {
  return [entry.kind, entry.atMs, 'node' in entry ? entry.node : ''].join()
}

/** Replaces the rows that have changed, and adds the new ones. */
export function withChangedRows(rows: readonly MoveRow[], changed: readonly MoveRow[]): readonly MoveRow[] {
  if (changed.length === 0) return rows
  const byId = new Map([...rows, ...changed].map((row) => [row.id, row]))
  return [...byId.values()].sort((a, b) => a.id - b.id)
}

/**
 * The rows that remain if the trace ends after `length` events, as it does when its process is killed. An
 * intervention whose outcome is cut off becomes pending again. A fault or a heal without its event is dropped.
 */
export function rowsWithin(rows: readonly MoveRow[], length: number): MoveRow[] {
  return rows.flatMap((row): MoveRow | [] => {
    const latestSeq = row.outcome.kind === 'pending' ? row.seq : row.outcome.seq
    if (latestSeq <= length) return row
    if (row.kind !== 'intervention') return []
    return { ...row, seq: Math.min(row.seq, length), outcome: { kind: 'pending' } }
  })
}
