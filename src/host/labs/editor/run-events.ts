/** The events of a task's solution that can be its goals, each with the number of runs that have it. */
import type { RunEvent } from '../../../contract/lab-editor.ts'
import { happeningsInRun } from '../../../core/lab/checks/event-check.ts'
import type { OfferedEvent } from '../../../core/lab/editing/event-choice.ts'
import { inListedOrder, offeredEvents, unnamedNodes } from '../../../core/lab/editing/offered-events.ts'
import type { EventGoal } from '../../../core/lab/events/event-goal.ts'
import { matchedEvents, matches } from '../../../core/lab/events/event-match.ts'
import type { Happening } from '../../../core/lab/events/happenings.ts'
import type { ExperimentStep } from '../../../core/lab/lab.ts'
import { matchSchedule } from '../../../core/lab/rules/schedule-match.ts'
import { collectRunData, type LabRun } from '../../../core/lab/run/run-data.ts'
import { isOwnClient } from '../../../core/model/identity.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'

/** The first run of the solution has the author's seed. `whole` is the same with its messages. */
export function runEvents(
  step: ExperimentStep,
  whole: LabRun,
  runs: { readonly solution: readonly LabRun[]; readonly nothing: readonly LabRun[] },
): RunEvent[] {
  const { faults, deeds, heals } = matchSchedule(step.experiment, whole.experiment).added
  const moves = [...faults, ...deeds, ...heals]
  const sinceFirst = (run: LabRun): Happening[] => {
    const { added } = matchSchedule(step.experiment, run.experiment)
    const own = [...added.faults, ...added.deeds, ...added.heals]
    const timesMs = (own.length > 0 ? own : moves).map(({ atMs }) => atMs)
    const fromUs = timesMs.length === 0 ? 0 : Math.floor(1000 * Math.min(...timesMs))
    return happeningsInRun(collectRunData(run)).filter(({ timeUs }) => timeUs >= fromUs)
  }
  const [solved, idle] = [runs.solution.map(sinceFirst), runs.nothing.map(sinceFirst)]
  const happenings = inListedOrder(solved[0]!)
  const offered = offeredEvents({
    info: protocolInfoOf(step.experiment),
    happenings,
    earlier: happeningsInRun(collectRunData(runs.solution[0]!)).filter(
      ({ seq }) => seq < (solved[0]![0]?.seq ?? 0),
    ),
    trace: [...whole.events],
    isOwnClient,
    lettered: unnamedNodes(happenings.filter(({ event }) => event.kind === 'fault')),
    repeatsMax: 1,
  })
  return withoutChanceLetters(offered, solved).map((one) => {
    const countIn = (all: readonly Happening[][]): number =>
      all.filter((some) => some.some((happening) => matches(one.goal.event, happening))).length
    const [solvedCount, idleCount] = [countIn(solved), countIn(idle)]
    // An event that needs luck, or that happens anyway, makes a poor goal.
    const isMain =
      one.isMain && solvedCount === solved.length && (idle.length === 0 || idleCount < idle.length)
    return { ...one, isMain, solvedCount, idleCount, runCount: solved.length }
  })
}

/** An event keeps its letters if they cost it no seed, after the faults before it. */
function withoutChanceLetters(
  offered: readonly OfferedEvent[],
  runs: readonly Happening[][],
): OfferedEvent[] {
  const faults: EventGoal[] = []
  const countWith = (goal: EventGoal): number =>
    runs.filter((happenings) => matchedEvents([...faults, goal], happenings).every(Boolean)).length
  return offered.map((one) => {
    const { letters, ...plain } = one.goal
    const isChance = letters !== undefined && countWith(one.goal) < countWith(plain)
    const kept = isChance ? { ...one, goal: plain, nodes: {} } : one
    if (plain.event.kind === 'fault' && plain.event.after === undefined) faults.push(kept.goal)
    return kept
  })
}
