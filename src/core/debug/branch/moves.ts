/** The moves that a user has made in a run, and the run without the later ones. */
import { withExplicitFaults } from '../../experiment/all-faults.ts'
import { type Experiment, driverCapabilities } from '../../experiment/experiment.ts'
import { addedNodesOf, initialNodesOf } from '../../model/intervention.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { type RunMoment, driverAt } from '../replay/segment.ts'
import { type BranchDifference, type RunParent, segmentsOf } from './branch.ts'
import { faultEventsOf, interventionEventsOf } from './schedule-events.ts'

/** Tells the user's moves from the schedule. A run's experiment has both. */
export interface ManualRecord {
  /** The ids of the faults that the user has injected. */
  readonly faults: readonly string[]
  /** The faults that the user has healed, each with the end that it had before. */
  readonly heals: readonly { readonly fault: string; readonly untilMs: number | null }[]
  /** The experiment's `deeds` begin with this many scheduled ones. */
  readonly scheduledDeeds: number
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

/** The moves among the events, in order. A change to a node's file by another program is a move too. */
export function movesAmong(run: ManualRun, events: readonly TraceEvent[]): ManualMove[] {
  const { deeds = [], driver } = run.experiment
  const { faults, heals, scheduledDeeds } = manualRecordOf(run)
  const matched = interventionEventsOf(deeds, events)
  const interventions = new Set(deeds.slice(scheduledDeeds).map((deed) => matched.get(deed)))
  const isMove = (event: TraceEvent): boolean => {
    if (event.kind === 'injected') return faults.includes(event.fault) || event.outside !== undefined
    return event.kind === 'healed'
      ? heals.some(({ fault }) => fault === event.fault)
      : interventions.has(event)
  }
  return events.filter(isMove).map((event) => {
    // A simulated move has a microsecond of its own, in which its event is not always the first.
    const { hasVirtualTime } =
      driverCapabilities[driverAt({ driver, segments: segmentsOf(run.parent) }, event)]
    return { event, before: { atUs: event.timeUs - (hasVirtualTime ? 1 : 0), seq: event.seq - 1 } }
  })
}

/** The moves that were made since the run was continued. */
export function ownMoves(run: ManualRun, events: readonly TraceEvent[]): BranchDifference {
  const inheritedSeq = segmentsOf(run.parent).at(-1)?.untilSeq ?? 0
  const moves = movesAmong(run, events).flatMap(({ event }) => (event.seq > inheritedSeq ? event : []))
  const { faults, deeds = [] } = withExplicitFaults(run.experiment)
  const faultsWith = (kind: 'injected' | 'healed'): BranchDifference['added'] =>
    [...faultEventsOf(faults, events)].flatMap(([fault, { fault: id }]) =>
      moves.some((event) => event.kind === kind && event.fault === id) ? fault : [],
    )
  return {
    added: faultsWith('injected'),
    leftOut: [],
    healed: faultsWith('healed'),
    deeds: [...interventionEventsOf(deeds, events)].flatMap(([deed, event]) =>
      moves.includes(event) ? deed : [],
    ),
  }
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
  const moves = movesAmong(run, events).map(({ event }) => event)
  const kept = new Set<TraceEvent | undefined>(moves.filter((event) => event.seq <= seq))
  const isKept = (kind: 'injected' | 'healed', id: string): boolean =>
    moves.some((event) => event.kind === kind && event.fault === id && kept.has(event))
  const injections = faultEventsOf(explicit.faults, events)
  const faults = explicit.faults.flatMap((fault) => {
    const event = injections.get(fault)
    if (event === undefined) return fault
    if (moves.includes(event) && !kept.has(event)) return []
    const heal = manual.heals.find((one) => one.fault === event.fault)
    return heal === undefined || isKept('healed', heal.fault) ? fault : { ...fault, untilMs: heal.untilMs }
  })
  const matched = interventionEventsOf(deeds, events)
  const keptDeeds = deeds.filter((deed, i) => i < manual.scheduledDeeds || kept.has(matched.get(deed)))
  const nodes = initialNodesOf(explicit).length + addedNodesOf({ deeds: keptDeeds }).length
  return {
    experiment: { ...explicit, nodes, faults, deeds: keptDeeds },
    manual: {
      faults: manual.faults.filter((id) => isKept('injected', id)),
      heals: manual.heals.filter(({ fault }) => isKept('healed', fault)),
      scheduledDeeds: manual.scheduledDeeds,
    },
  }
}
