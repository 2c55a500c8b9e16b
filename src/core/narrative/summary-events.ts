/** Filters a trace down to the events that a summary reads. */
import { discardNotes } from '../model/note.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { laneOf } from '../trace/lane.ts'
import { sourcesFor } from './key-figures/sources.ts'
import { narrate } from './narration.ts'

/**
 * The events that a summary needs: faults, crashes and roles, the notes that a result counts, and the first narrated
 * note of every other kind. A whole trace and the `story` lane of its run file give the same result.
 */
export function summaryEvents(info: ProtocolInfo, trace: Iterable<TraceEvent>): readonly TraceEvent[] {
  const isInSummary = summaryFilter(info)
  const events: TraceEvent[] = []
  for (const event of trace) if (isInSummary(event)) events.push(event)
  return events
}

/** The filter of `summaryEvents` as a stateful predicate, to be called once for each event, in order. */
export function summaryFilter(info: ProtocolInfo): (event: TraceEvent) => boolean {
  const counted = new Set([
    'quorumLost',
    ...discardNotes,
    ...sourcesFor(info).flatMap(({ notes }) => notes ?? []),
  ])
  const seen = new Set<string>()
  const isNeeded = (event: TraceEvent): boolean =>
    event.kind === 'noted' &&
    (counted.has(event.note.kind) || !seen.has(event.note.kind)) &&
    isNarrated(info, event)
  return (event) => {
    if (laneOf(event, isNeeded) !== 'story') return false
    if (event.kind === 'noted') seen.add(event.note.kind)
    return true
  }
}

function isNarrated(info: ProtocolInfo, event: EventOf<'noted'>): boolean {
  try {
    return narrate(event, (note, node) => info.explain(note, node)).length > 0
  } catch {
    // A note recorded by another version of the protocol.
    return false
  }
}
