import { isAbortNote, type AbortNote } from '../../model/external/process-note.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { undecided } from '../../model/results/finding.ts'

export function abortNoteOf(event: TraceEvent): AbortNote | null {
  return event.kind === 'noted' && isAbortNote(event.note) ? event.note : null
}

/**
 * An aborted run lacks its final reads, so it passes no check. A violation found before the abort is still reported.
 */
export function markUnknownIfAborted(verdict: Verdict, abort: AbortNote | null): Verdict {
  if (abort === null || verdict.answer === 'illegal') return verdict
  const reason = undecided('aborted-run', 'external.aborted', { reason: abort.reason })
  return { ...verdict, ...reason, witness: noWitness }
}
