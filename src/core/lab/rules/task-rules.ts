/**
 * The rules that keep a run from earning points without its task (`docs/labs.md`). The schedule and the length are the
 * author's, and the student adds only the moves that the step offers.
 */
import { allFaults } from '../../experiment/all-faults.ts'
import { driverCapabilities, type Experiment } from '../../experiment/experiment.ts'
import { isOwnRequest } from '../../model/intervention.ts'
import { hasMeaning, isFaultMove, type ScheduledMove } from '../../model/meaning.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { OfferedFault } from '../../fault/offerable-moves.ts'
import {
  faultsAtOnce,
  isFaultOffered,
  isInterventionOffered,
  offeredMoves,
  offerOf,
  type StepRules,
} from './offered-moves.ts'
import { matchSchedule, toleranceMs, type ScheduleMatch } from './schedule-match.ts'

/** When a run may end, in milliseconds from its start. */
export interface RunEnd {
  readonly earliestMs: number
  readonly latestMs: number
}

/** The first rule that a finished run breaks, or null. */
export function brokenRule(step: StepRules, run: Experiment): CatalogueText | null {
  return movesProblem(step, run) ?? lengthProblem(step, run)
}

/** Why the moves of a run, which may be in progress, do not count; null if they do. */
export function movesProblem(step: StepRules, run: Experiment): CatalogueText | null {
  if (step.solved?.changesSchedule === true) return null
  const offered = offeredMoves(step)
  const { lacking, added } = matchSchedule(step.experiment, run)
  const changed =
    lacking[0] ?? added.heals.find(({ fault }) => !offered.heals.includes(fault.kind))?.fault ?? null
  if (changed !== null)
    return textFor('lab.rule.scheduleChanged', { move: moveName(changed), seconds: changed.atMs / 1000 })
  // Before format 11, `free` decides which moves may be added.
  if (step.moves === undefined) return null
  const unoffered =
    added.faults.find((fault) => !isFaultOffered(offered, fault)) ??
    added.deeds.find(
      (deed) => !(isOwnRequest(deed) ? offered.requests : isInterventionOffered(offered, deed.kind)),
    )
  if (unoffered !== undefined) return textFor('lab.rule.notOffered', { move: moveName(unoffered) })
  const count = faultsAtOnce(added.faults, run)
  return count > offered.atOnce ? textFor('lab.rule.tooManyAtOnce', { count, max: offered.atOnce }) : null
}

function lengthProblem(step: StepRules, run: Experiment): CatalogueText | null {
  const { earliestMs, latestMs } = runEndOf(step, run)
  const endMs = 1000 * run.durationSeconds
  const seconds = Math.floor(endMs / 100) / 10
  if (endMs > latestMs + toleranceMs)
    return textFor('lab.rule.tooLong', { seconds, length: step.experiment.durationSeconds })
  const hasFixedLength = earliestMs === latestMs
  if (endMs >= earliestMs - (hasFixedLength ? toleranceMs : 0)) return null
  const key = hasFixedLength ? 'lab.rule.endedEarly' : 'lab.rule.endedBeforeSchedule'
  return textFor(key, { seconds, until: Math.ceil(earliestMs / 100) / 10 })
}

/**
 * A step without moves counts only at its length, and one with moves once it is past its schedule. Before format 11, a run
 * may also end where the solution does. `run` may be in progress.
 */
export function runEndOf(step: StepRules, run: Experiment = step.experiment): RunEnd {
  const { experiment, solved, free } = step
  if (free.includes('durationSeconds')) return { earliestMs: 0, latestMs: Infinity }
  const match = matchSchedule(experiment, run)
  const latestMs = 1000 * experiment.durationSeconds + match.delayMs
  const dueMs = endsByHand(step)
    ? scheduleEndMs({ ...experiment, seed: run.seed }, match, latestMs)
    : latestMs
  return { earliestMs: Math.min(dueMs, solved?.finishAtMs ?? Infinity), latestMs }
}

/** Whether the student ends the run by clicking Finish, as in every task of moves. */
function endsByHand({ moves, solved, experiment }: StepRules): boolean {
  if (moves !== undefined) return moves !== null
  // Before format 11, only a simulated run whose solution is known to have no moves goes on to its end.
  return solved?.hasMoves !== false || !driverCapabilities[experiment.driver].hasVirtualTime
}

/** Just after the last start or end that the author has scheduled within the run. */
function scheduleEndMs(experiment: Experiment, { kept }: ScheduleMatch, lengthMs: number): number {
  const drawn = allFaults(experiment).filter((fault) => !experiment.faults.includes(fault))
  const scheduled = [...kept.map(({ listed }) => listed), ...drawn]
  const timesMs = scheduled.flatMap((move) => [earliestStartMs(move), faultEndMs(move) ?? 0])
  const lastMs = timesMs.reduce((last, ms) => (ms < lengthMs ? Math.max(last, ms) : last), 0)
  return lastMs === 0 ? 0 : Math.min(lengthMs, lastMs + 1)
}

/** If the run ended while a move of its script waited for a role or a moment, the move could only have come after that wait. */
function earliestStartMs(move: ScheduledMove): number {
  if (move.missed?.reason !== 'end' || !hasMeaning(move) || move.order === null) return move.atMs
  return move.atMs + move.missed.waitedMs
}

/** Null unless the move is a fault that was made and has an end. */
function faultEndMs(move: ScheduledMove): number | null {
  return isFaultMove(move) && move.missed === undefined ? move.untilMs : null
}

export function offerName(offer: OfferedFault): CatalogueText {
  const [kind, detail] = offer.split(':')
  if (detail === undefined) return textFor(`fault.kind.${kind}`)
  return kind === 'partition'
    ? textFor('lab.rule.oneWay')
    : textFor('lab.rule.byzantine', { behaviour: textFor(`fault.betrayal.${detail}`) })
}

export function moveName(move: ScheduledMove): CatalogueText {
  return isFaultMove(move) ? offerName(offerOf(move)) : textFor('lab.rule.intervention', { kind: move.kind })
}
