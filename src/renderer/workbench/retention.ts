import type { TraceEvent } from '../../core/trace/event.ts'
import { isRecorded } from '../../core/trace/recording.ts'
import { indexAfter } from '../kit/index-after.ts'

/** A sandbox keeps the operations of this last stretch of time in the page; older ones are read from the recording. */
export const operationsKeptUs = 60_000_000
/** A sandbox keeps this many of its latest protocol notes, such as votes and commits. */
export const notesKeptMax = 1_000

/** The number of leading events that are older than `operationsKeptUs`. */
export function expiredCount(operations: readonly TraceEvent[]): number {
  return indexAfter(operations, (operations.at(-1)?.timeUs ?? 0) - operationsKeptUs)
}

/** Drops the oldest protocol notes. Role changes, crashes and faults stay: the state at any past moment is derived from them. */
export function withRecentNotes(story: readonly TraceEvent[]): readonly TraceEvent[] {
  const isNote = (event: TraceEvent): boolean => !isRecorded(event, 'light')
  let surplus = story.filter(isNote).length - notesKeptMax
  return surplus <= 0 ? story : story.filter((event) => !isNote(event) || surplus-- <= 0)
}
