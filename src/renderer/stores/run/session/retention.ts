/** Limits the data that the renderer keeps of a sandbox run. */
import type { TraceEvent } from '../../../../core/trace/event.ts'
import { isRecorded } from '../../../../core/trace/recording.ts'
import { indexAfter } from '../../../kit/index-after.ts'
import type { ReceivedMark } from './received-messages.ts'

/** The renderer retains a sandbox's operations and messages for this long; older ones are read from the recording. */
const retentionUs = 60_000_000
/** A sandbox keeps this many of its latest protocol notes, such as votes and commits. */
const retainedNotesMax = 1_000

/** The number of leading events that are older than `retentionUs`. */
export function expiredCount(operations: readonly TraceEvent[]): number {
  return indexAfter(operations, (operations.at(-1)?.timeUs ?? 0) - retentionUs)
}

/**
 * Drops the messages that are older than `retentionUs`. Messages in flight are kept, because an intervention may be
 * holding them.
 */
export function recentMessages(received: readonly ReceivedMark[]): readonly ReceivedMark[] {
  const fromUs = (received.at(-1)?.sentUs ?? 0) - retentionUs
  const isRetained = ({ sentUs, fate }: ReceivedMark): boolean => sentUs > fromUs || fate === null
  return received.every(isRetained) ? received : received.filter(isRetained)
}

/**
 * Drops the oldest protocol notes. Role changes, crashes and faults stay, because the state at any past time is derived
 * from them.
 */
export function withRecentNotes(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const isNote = (event: TraceEvent): boolean => !isRecorded(event, 'light')
  let surplus = events.filter(isNote).length - retainedNotesMax
  return surplus <= 0 ? events : events.filter((event) => !isNote(event) || surplus-- <= 0)
}
