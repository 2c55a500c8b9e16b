import { type ManualMove, manualRows, momentBefore } from '../../core/branch/undo.ts'
import { eventPositionOf, untimedAction } from '../../core/trace/move-row.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import type { WrittenRun } from './replayed-run.ts'

/**
 * The user's moves in the form that the API has had since 0.7.0, in which each has an event. A lost move has none, and is
 * left out. One that is still pending in a run in progress gets a placeholder after the end of the trace.
 */
export function movesOfRun(run: WrittenRun): ManualMove[] {
  const rows = manualRows(run.record.moveRows)
  if (rows.length === 0) return []
  const major = new Map(Array.from(run.majorEvents, (event) => [event.seq, event]))
  const isInProgress = run.record.durationUs === undefined
  return rows.flatMap((row): ManualMove | [] => {
    const before = momentBefore(row, run.record)
    const seq = eventPositionOf(row)?.seq
    // The event of an administrative command is not among the major events.
    if (seq !== undefined) return { event: major.get(seq) ?? eventAt(run, seq), before }
    const mayStillHappen = isInProgress && row.outcome.kind === 'pending'
    if (!mayStillHappen || row.kind !== 'intervention') return []
    const placeholder = { deed: untimedAction(row), seq: run.trace.length + 1, timeUs: row.timeUs }
    return { event: { kind: 'intervened', ...placeholder }, before }
  })
}

function eventAt(run: WrittenRun, seq: number): TraceEvent {
  const previousSeq = seq - 1
  return run.events(previousSeq, 1)[0]!
}
