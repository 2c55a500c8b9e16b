/**
 * Reads the moves of a recorded run: its faults, heals and interventions. A run's file has a `MoveRow` for each, except in
 * releases up to 0.8.0, for which the rows are inferred from the events.
 *
 * The major events are faults, crashes, roles and the like, which a file can list quickly. Finding any other event means
 * searching the trace.
 */
import { type ManualMove, manualRows, momentBefore } from '../../core/branch/undo.ts'
import { allFaults } from '../../core/experiment/all-faults.ts'
import { plannedExperiment } from '../../core/experiment/stopped-run.ts'
import { inferredRows } from '../../core/moves/inferred-rows.ts'
import { eventPositionOf, untimedAction, type MoveRow } from '../../core/trace/move-row.ts'
import { earlyUsMax } from '../../core/moves/recorded.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import type { WrittenRun } from './replayed-run.ts'

export function moveRowsOf(run: WrittenRun): readonly MoveRow[] {
  return run.record.moveRows ?? rowsOfOldRun(run)
}

/**
 * The user's moves in the form that the API has had since 0.7.0, in which each has an event. A lost move has none, and is
 * left out. One that is still pending in a run in progress gets a placeholder after the end of the trace.
 */
export function movesOfRun(run: WrittenRun): ManualMove[] {
  const rows = manualRows(moveRowsOf(run))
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

function rowsOfOldRun(run: WrittenRun): MoveRow[] {
  const { experiment, manual, durationUs = Infinity } = run.record
  const schedule = { ...experiment, faults: allFaults(plannedExperiment(run.record)) }
  const major = [...run.majorEvents]
  // A light recording has no events of commands.
  if (experiment.recording === 'light') return inferredRows({ experiment: schedule, events: major, manual })
  return inferredRows({
    experiment: schedule,
    events: [...major, ...commandEvents(run, major)].sort((a, b) => a.seq - b.seq),
    manual,
    completeUntilUs: Math.min(durationUs, Math.round(experiment.durationSeconds * 1_000_000)),
  })
}

/** The events of the experiment's administrative commands. They are not major events, so the trace is searched for each. */
function commandEvents(run: WrittenRun, major: readonly TraceEvent[]): Iterable<TraceEvent> {
  const commands = new Map<number, TraceEvent>()
  for (const deed of run.record.experiment.deeds ?? []) {
    if (deed.kind !== 'administer') continue
    // A live run may follow its schedule a little early.
    const fromUs = deed.atMs * 1000 - earlyUsMax
    const searchAfterSeq = major.findLast(({ timeUs }) => timeUs < fromUs)?.seq ?? 0
    const isItsEvent = (event: TraceEvent): boolean =>
      event.kind === 'administered' &&
      event.timeUs >= fromUs &&
      event.node === deed.node &&
      event.command.kind === deed.command.kind
    for (const event of run.after(searchAfterSeq)) {
      // Of two like commands, the second gets the second event.
      if (!isItsEvent(event) || commands.has(event.seq)) continue
      commands.set(event.seq, event)
      break
    }
  }
  return commands.values()
}
