/**
 * A playhead between two moves of one pause. Those share a time, and the panels compare only times, so they get the run
 * with the moves set apart.
 */
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { Intervention } from '../../../core/model/intervention.ts'
import { earlyUsMax, interventionEventsOf } from '../../../core/moves/recorded.ts'
import { isBefore, type RunMoment } from '../../../core/replay/segment.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'

/** Gives the events that follow the moment a later time than it has. */
export function splitAt(events: readonly TraceEvent[], moment: RunMoment | null): readonly TraceEvent[] {
  if (moment === null) return events
  return events.map((event) =>
    event.timeUs > moment.atUs || isBefore(event, moment) ? event : { ...event, timeUs: moment.atUs + 1 },
  )
}

/** The experiment without the interventions that follow the moment. Old ones may be missing from `events`. */
export function experimentUpTo(
  experiment: Experiment,
  events: readonly TraceEvent[],
  moment: RunMoment,
): Experiment {
  if (experiment.deeds === undefined) return experiment
  const matched = interventionEventsOf(experiment.deeds, events)
  const later = interventionsAfter(experiment.deeds, events, moment)
  const deeds = experiment.deeds.filter((deed) => {
    if (later.has(deed)) return false
    const event = matched.get(deed)
    return deed.atMs * 1000 < moment.atUs - earlyUsMax || (event !== undefined && isBefore(event, moment))
  })
  return { ...experiment, deeds }
}

/**
 * The interventions whose events follow the moment. A live run records an event some time after its `atMs`, so the times
 * cannot tell. They are matched from the end, where no old event is missing.
 */
function interventionsAfter(
  interventions: readonly Intervention[],
  events: readonly TraceEvent[],
  moment: RunMoment,
): Set<Intervention> {
  const sorted = interventions.toSorted((a, b) => a.atMs - b.atMs)
  const later = new Set<Intervention>()
  for (const event of events.toReversed()) {
    if ((event.kind !== 'intervened' && event.kind !== 'administered') || isBefore(event, moment)) continue
    const own = sorted.findLast((one) => !later.has(one) && interventionEventsOf([one], [event]).has(one))
    if (own !== undefined) later.add(own)
  }
  return later
}
