/**
 * The logic of Undo. A run cannot be rewound, so Undo starts a new run that continues the old one from just before the
 * user's last move. This file finds that moment, and builds the experiment without the user's later moves.
 *
 * A move is a fault, a heal or an intervention. An experiment lists its moves as entries of `faults` and of `deeds` (the
 * interventions), and a run records a `MoveRow` for each. A row has up to two positions in the trace:
 *
 * - Its acceptance by the driver, at `row.timeUs`. `row.seq` is the last event before that.
 * - Its own event, once the move has taken effect.
 *
 * One of the two is the move's start. A run that is continued from there or later keeps the move.
 */
import { withExplicitFaults } from '../experiment/all-faults.ts'
import { type Experiment, driverCapabilities } from '../experiment/experiment.ts'
import type { Fault } from '../model/fault.ts'
import { addedNodesOf, initialNodesOf } from '../model/intervention.ts'
import type { ScheduledMove } from '../model/meaning.ts'
import { eventPositionOf, receiverOf, rowsOfEntries, type MoveRow } from '../trace/move-row.ts'
import { type RunMoment, driverAt, isBefore } from '../replay/segment.ts'
import { type BranchDifference, type RunParent, segmentsOf } from './branch.ts'

/** Stored with a run that the user has continued, or finished in a pause. */
export interface ManualRecord {
  /** The time of the pause in which the user has finished the run. */
  readonly pausedUs?: number
}

/** A run with the record of its moves. `parent` is the run that it continues. */
export interface SteeredRun {
  readonly experiment: Experiment
  readonly parent?: RunParent | undefined
  readonly moveRows: readonly MoveRow[]
}

/** A move starts at its own event if it has one and did not wait for it, and otherwise at its acceptance. */
export function startOf(row: MoveRow): Pick<MoveRow, 'seq' | 'timeUs'> {
  return promptEventOf(row) ?? row
}

/** Null if the move has no event, or if it had to wait for its node, because later moves may then have overtaken it. */
function promptEventOf(row: MoveRow): ReturnType<typeof eventPositionOf> {
  const event = eventPositionOf(row)
  if (event === null) return null
  const isForNode = receiverOf(row) !== null
  const firstSeqAfterAcceptance = row.seq + 1
  const isDelayed = event.timeUs > row.timeUs || event.seq > firstSeqAfterAcceptance
  return isForNode && isDelayed ? null : event
}

export function isMadeBefore(row: MoveRow, moment: RunMoment): boolean {
  return isBefore(startOf(row), moment)
}

/** The user's moves, in the order of their starts. */
export function manualRows(rows: readonly MoveRow[]): MoveRow[] {
  return rows
    .filter(({ isManual }) => isManual)
    .sort((a, b) => startOf(a).timeUs - startOf(b).timeUs || startOf(a).seq - startOf(b).seq)
}

/**
 * The moment from which a run continues without that move. A moment includes what lies at or before both its `atUs` and
 * its `seq`, so one of the two must be less than at the move's start.
 */
export function momentBefore(row: MoveRow, { experiment, parent }: Omit<SteeredRun, 'moveRows'>): RunMoment {
  const event = promptEventOf(row)
  // An acceptance shares its `seq` with the event before it, which must stay. So only an earlier time excludes the move.
  if (event === null) return { atUs: Math.max(0, row.timeUs - 1), seq: row.seq }
  const previousSeq = event.seq - 1
  const driver = driverAt({ driver: experiment.driver, segments: segmentsOf(parent) }, event)
  // The simulator gives a move a microsecond of its own, in which other events may precede the move's. The moment must lie
  // before that whole microsecond.
  if (driverCapabilities[driver].hasVirtualTime) return { atUs: event.timeUs - 1, seq: previousSeq }
  return { atUs: event.timeUs, seq: previousSeq }
}

/** The rows as they were at that moment. */
export function rowsUpTo(rows: readonly MoveRow[], moment: RunMoment): MoveRow[] {
  return rows
    .filter((row) => isMadeBefore(row, moment))
    .map((row) =>
      row.outcome.kind === 'pending' || isBefore(row.outcome, moment)
        ? row
        : { ...row, outcome: { kind: 'pending' } },
    )
}

/** The moves that the user has made in this run itself, and not in the run that it continues. */
export function ownMoves({ experiment, parent, moveRows }: SteeredRun): BranchDifference {
  const newRows = manualRows(moveRows).filter((row) => !isInherited(row, parent))
  const { faults } = withExplicitFaults(experiment)
  const rows = rowsOfEntries(faults, moveRows)
  const faultsWith = (kind: 'fault' | 'heal'): BranchDifference['added'] => {
    const ids = new Set(newRows.flatMap((row) => (row.kind === kind ? row.fault : [])))
    return faults.filter((_, i) => rows[i]?.kind === 'fault' && ids.has(rows[i].fault))
  }
  return {
    added: faultsWith('fault'),
    leftOut: [],
    healed: faultsWith('heal'),
    deeds: newRows.flatMap((row) => (row.kind === 'intervention' ? row.action : [])),
  }
}

/** Whether the move was made in the parent, before the moment from which this run continues it. */
function isInherited(row: MoveRow, parent: RunParent | undefined): boolean {
  if (parent === undefined) return false
  const lastCopiedSeq = segmentsOf(parent).at(-1)?.untilSeq ?? 0
  return isMadeBefore(row, { atUs: parent.atUs, seq: lastCopiedSeq })
}

/** The experiment without the user's moves after that moment. `rows` are those of the whole run. */
export function withoutLaterMoves(
  experiment: Experiment,
  rows: readonly MoveRow[],
  moment: RunMoment,
): Experiment {
  const explicit = withExplicitFaults(experiment)
  const deeds = (explicit.deeds ?? []).flatMap(dueAgain)
  const undone = new Set<MoveRow | undefined>(
    rows.filter((row) => row.isManual && !isMadeBefore(row, moment)),
  )
  const faults = faultsWithout(undone, explicit.faults.flatMap(dueAgain), rows)
  const interventionRows = rowsOfEntries(deeds, rows)
  const kept = deeds.filter((_, i) => !undone.has(interventionRows[i]))
  const nodes = initialNodesOf(explicit).length + addedNodesOf({ deeds: kept }).length
  return { ...explicit, nodes, faults, deeds: kept }
}

/** A move that only the end of its run has left out is still to come in a run that continues it, unless the user played it. */
function dueAgain<M extends ScheduledMove>(move: M): M[] {
  const { missed, ...due } = move
  return missed?.isManual ? [] : [missed?.reason === 'end' ? (due as M) : move]
}

/** A fault whose heal is undone gets back the end that it had before. */
function faultsWithout(
  undone: ReadonlySet<MoveRow | undefined>,
  faults: readonly Fault[],
  rows: readonly MoveRow[],
): Fault[] {
  const plannedEnds = new Map<string, number | null>()
  for (const row of undone) if (row?.kind === 'heal') plannedEnds.set(row.fault, row.plannedUntilMs)
  const faultRows = rowsOfEntries(faults, rows)
  return faults.flatMap((fault, i) => {
    const row = faultRows[i]
    if (undone.has(row)) return []
    const untilMs = row?.kind === 'fault' ? plannedEnds.get(row.fault) : undefined
    return untilMs === undefined ? fault : { ...fault, untilMs }
  })
}

/** The experiment with only the interventions that were made before that moment. */
export function experimentUpTo({ experiment, moveRows }: SteeredRun, moment: RunMoment): Experiment {
  const { deeds } = experiment
  if (deeds === undefined) return experiment
  const rows = rowsOfEntries(deeds, moveRows)
  return {
    ...experiment,
    deeds: deeds.filter((_, i) => rows[i] !== undefined && isMadeBefore(rows[i], moment)),
  }
}
