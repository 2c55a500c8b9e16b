/** Matches the entries of a run's schedule with their events. */
import type { ScheduleProgress } from '../driver/continuation.ts'
import { withExplicitFaults } from '../experiment/all-faults.ts'
import type { Experiment } from '../experiment/experiment.ts'
import type { Fault } from '../model/fault.ts'
import type { Intervention } from '../model/intervention.ts'
import { interventionEventsOf } from '../moves/recorded.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'

/** Faults of one kind are injected in the order of the schedule. */
export class FaultMatcher {
  /** The faults that no event has matched. */
  readonly remaining: Fault[]

  constructor(faults: readonly Fault[]) {
    this.remaining = [...faults]
  }

  match({ faultKind }: EventOf<'injected'>): Fault | undefined {
    const index = this.remaining.findIndex(({ kind }) => kind === faultKind)
    return index === -1 ? undefined : this.remaining.splice(index, 1)[0]
  }
}

/** The event of each fault that has begun. `faults` are in order of time. */
export function faultEventsOf(
  faults: readonly Fault[],
  events: readonly TraceEvent[],
): Map<Fault, EventOf<'injected'>> {
  const matcher = new FaultMatcher(faults)
  const injections = new Map<Fault, EventOf<'injected'>>()
  for (const event of events) {
    if (event.kind !== 'injected') continue
    const fault = matcher.match(event)
    if (fault !== undefined) injections.set(fault, event)
  }
  return injections
}

/** How far the experiment's schedule has got with these events, which end at `atUs`. */
export function scheduleProgress(
  faults: readonly Fault[],
  interventions: readonly Intervention[],
  events: readonly TraceEvent[],
  atUs: number,
): ScheduleProgress {
  const injections = faultEventsOf(faults, events)
  const matched = interventionEventsOf(interventions, events)
  // A command for a node that is down leaves no event.
  const isLost = ({ kind, atMs }: Intervention): boolean =>
    kind === 'administer' && Math.round(atMs * 1000) < atUs
  return {
    applied: events.flatMap((event) =>
      event.kind === 'intervened' && event.isVain !== true ? [event.deed] : [],
    ),
    dueFaults: faults.filter((fault) => !injections.has(fault)),
    dueInterventions: interventions.filter((one) => !matched.has(one) && !isLost(one)),
  }
}

/** The experiment in which a fault that a live run has injected early, just before `atUs`, has the time of its event. */
export function withEarlyFaults(
  experiment: Experiment,
  events: readonly TraceEvent[],
  atUs: number,
): Experiment {
  const explicit = withExplicitFaults(experiment)
  const early = new Map(
    [...faultEventsOf(explicit.faults, events)].filter(([{ atMs }]) => atMs >= atUs / 1000),
  )
  const faults = explicit.faults.map((fault) =>
    early.has(fault) ? { ...fault, atMs: early.get(fault)!.timeUs / 1000 } : fault,
  )
  return early.size === 0 ? experiment : { ...explicit, faults }
}
