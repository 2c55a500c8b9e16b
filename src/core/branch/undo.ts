/** The moves that a user has made in a run, and the run without the later ones. */
import { withExplicitFaults } from '../experiment/all-faults.ts'
import { type Experiment, driverCapabilities } from '../experiment/experiment.ts'
import { addedNodesOf, initialNodesOf } from '../model/intervention.ts'
import { movesOf, type Move, type ManualMarks } from '../moves/move-list.ts'
import { type RunMoment, driverAt } from '../replay/segment.ts'
import type { TraceEvent } from '../trace/event.ts'
import { type BranchDifference, type RunParent, segmentsOf } from './branch.ts'
import { faultEventsOf } from './schedule-events.ts'

export interface ManualRecord extends ManualMarks {
  /** The time of the pause in which the user has finished the run. */
  readonly pausedUs?: number
}

export interface ManualRun {
  readonly experiment: Experiment
  readonly parent?: RunParent | undefined
  /** Releases up to 0.6.0 did not record it, so all their moves count as scheduled. */
  readonly manual?: ManualRecord | undefined
}

export interface ManualMove {
  /** Its `injected`, `healed`, `intervened` or `administered` event. */
  readonly event: TraceEvent
  readonly before: RunMoment
}

export function manualRecordOf({ experiment, manual }: ManualRun): ManualRecord {
  return manual ?? { faults: [], heals: [], scheduledDeeds: experiment.deeds?.length ?? 0 }
}

/** The user's moves that have an event. A run is cut between two events, so they are in the order of those. */
function recordedMoves(
  { experiment, manual }: ManualRun,
  events: readonly TraceEvent[],
): (Move & { readonly event: TraceEvent })[] {
  return movesOf({ experiment, manual, events })
    .flatMap((move) => (move.isManual && move.event !== undefined ? { ...move, event: move.event } : []))
    .sort((a, b) => a.event.seq - b.event.seq)
}

/** The moves that Undo can take back. */
export function movesAmong(run: ManualRun, events: readonly TraceEvent[]): ManualMove[] {
  const { driver } = run.experiment
  return recordedMoves(run, events).map(({ event }) => {
    // A simulated move has a microsecond of its own, in which its event is not always the first.
    const { hasVirtualTime } =
      driverCapabilities[driverAt({ driver, segments: segmentsOf(run.parent) }, event)]
    return { event, before: { atUs: event.timeUs - (hasVirtualTime ? 1 : 0), seq: event.seq - 1 } }
  })
}

/** The moves that were made since the run was continued. */
export function ownMoves(run: ManualRun, events: readonly TraceEvent[]): BranchDifference {
  const inheritedSeq = segmentsOf(run.parent).at(-1)?.untilSeq ?? 0
  const moves = recordedMoves(run, events).filter(({ event }) => event.seq > inheritedSeq)
  const injections = [...faultEventsOf(withExplicitFaults(run.experiment).faults, events)]
  const faultsWith = (kind: 'fault' | 'heal'): BranchDifference['added'] =>
    injections.flatMap(([fault, event]) => (hasMove(moves, kind, event.fault) ? fault : []))
  return {
    added: faultsWith('fault'),
    leftOut: [],
    healed: faultsWith('heal'),
    deeds: interventionsOf(moves),
  }
}

function hasMove(moves: readonly Move[], kind: 'fault' | 'heal', fault: string): boolean {
  return moves.some((move) => move.kind === kind && move.fault.fault === fault)
}

function interventionsOf(moves: readonly Move[]): BranchDifference['deeds'] {
  return moves.flatMap((move) => (move.kind === 'intervention' ? move.action : []))
}

/** The run without the moves after the event `seq`. `events` are those of the whole run. */
export function withoutLaterMoves(
  run: ManualRun,
  events: readonly TraceEvent[],
  seq: number,
): { experiment: Experiment; manual: ManualRecord } {
  const explicit = withExplicitFaults(run.experiment)
  const { deeds = [] } = explicit
  const manual = manualRecordOf(run)
  const moves = recordedMoves(run, events)
  const kept = moves.filter(({ event }) => event.seq <= seq)
  const injections = faultEventsOf(explicit.faults, events)
  const faults = explicit.faults.flatMap((fault) => {
    const event = injections.get(fault)
    if (event === undefined) return fault
    if (event.seq > seq && hasMove(moves, 'fault', event.fault)) return []
    const heal = manual.heals.find((one) => one.fault === event.fault)
    return heal === undefined || hasMove(kept, 'heal', heal.fault)
      ? fault
      : { ...fault, untilMs: heal.untilMs }
  })
  const made = new Set(interventionsOf(kept))
  const keptDeeds = deeds.filter((deed, i) => i < manual.scheduledDeeds || made.has(deed))
  const nodes = initialNodesOf(explicit).length + addedNodesOf({ deeds: keptDeeds }).length
  return {
    experiment: { ...explicit, nodes, faults, deeds: keptDeeds },
    manual: {
      faults: manual.faults.filter((id) => hasMove(kept, 'fault', id)),
      heals: manual.heals.filter(({ fault }) => hasMove(kept, 'heal', fault)),
      scheduledDeeds: manual.scheduledDeeds,
    },
  }
}
