/** Reads the user's moves from a recorded run. */
import { type ManualMove, movesAmong } from '../../core/branch/undo.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { interventionMoves } from '../../core/moves/move-list.ts'
import { earlyUsMax } from '../../core/moves/recorded.ts'
import type { WrittenRun } from '../replay/replayed-run.ts'

export function movesOfRun(run: WrittenRun): ManualMove[] {
  return movesAmong(run.record, scheduleEventsOf(run))
}

/** A paused thread records a move only when it goes on. Until then, the move gets an event after the end of the trace. */
export function movesSoFar(run: WrittenRun): ManualMove[] {
  const events = scheduleEventsOf(run)
  const { experiment, manual } = run.record
  const seq = run.trace.length
  const lastUs = run.events(Math.max(0, seq - 1), 1)[0]?.timeUs ?? 0
  const waiting = interventionMoves(experiment, { events, manual })
    .filter(({ isManual, event, atUs }) => isManual && event === undefined && atUs >= lastUs - earlyUsMax)
    .map(({ action: { atMs, ...deed } }): ManualMove => {
      const atUs = Math.max(lastUs, Math.floor(atMs * 1000))
      return { event: { kind: 'intervened', deed, seq: seq + 1, timeUs: atUs }, before: { atUs, seq } }
    })
  return [...movesAmong(run.record, events), ...waiting]
}

/** The major events, and the commands of the experiment's interventions, which are stored among the details. */
export function scheduleEventsOf(run: WrittenRun): TraceEvent[] {
  const major = [...run.majorEvents]
  const commands = new Map<number, TraceEvent>()
  for (const deed of run.record.experiment.deeds ?? []) {
    if (deed.kind !== 'administer') continue
    const fromUs = deed.atMs * 1000 - earlyUsMax
    for (const event of run.after(major.findLast(({ timeUs }) => timeUs < fromUs)?.seq ?? 0)) {
      if (event.kind !== 'administered' || event.timeUs < fromUs || commands.has(event.seq)) continue
      if (event.node !== deed.node || event.command.kind !== deed.command.kind) continue
      commands.set(event.seq, event)
      break
    }
  }
  return [...major, ...commands.values()].sort((a, b) => a.seq - b.seq)
}
