/** Reads the user's moves from a recorded run. */
import { type ManualMove, movesAmong } from '../../core/debug/branch/moves.ts'
import { earlyUsMax } from '../../core/debug/branch/schedule-events.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import type { WrittenRun } from './replayed-run.ts'

export function movesOfRun(run: WrittenRun): ManualMove[] {
  return movesAmong(run.record, scheduleEventsOf(run))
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
