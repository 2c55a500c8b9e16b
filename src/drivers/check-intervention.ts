import { UserError } from '../contract/user-error.ts'
import {
  addedNodesProblem,
  growthProblem,
  sizeProblem,
  withAnotherNode,
} from '../core/experiment/added-nodes.ts'
import type { Experiment } from '../core/experiment/experiment.ts'
import { interventionProblem } from '../core/experiment/validation/intervention-problem.ts'
import { runningConfigProblem } from '../core/experiment/validation/settings-change-problem.ts'
import { scheduleLengthMax, type InterventionAction } from '../core/model/intervention.ts'
import { protocolInfoOf } from '../core/protocol/protocol-info-of.ts'
import { prefixed, problemAt, textFor } from '../core/text/catalogue-text.ts'
import type { Fault } from '../core/model/fault.ts'
import { moveProblem } from '../core/experiment/validation/experiment-problem.ts'
import { meaningProblem } from '../core/experiment/validation/meaning-problem.ts'
import { hasMeaning, isFaultMove, type ScheduledMove } from '../core/model/meaning.ts'

/** Refuses a manual intervention that does not fit the run in progress. */
export function checkIntervention(
  intervention: InterventionAction,
  experiment: Experiment,
  nowUs: number,
): void {
  checkRoom(experiment.deeds ?? [])
  if (intervention.kind === 'addNode') return checkAddition(intervention, experiment, nowUs)
  const problem = interventionProblem(intervention, experiment, protocolInfoOf(experiment))
  if (problem !== null) throw new UserError(prefixed('deed.', problem))
  // A user's protocol runs only in the nodes' sandboxes.
  if (intervention.kind !== 'configure' || experiment.code !== undefined) return
  const conflict = runningConfigProblem(experiment, (nowUs + 1) / 1000, intervention.config ?? {})
  if (conflict !== null) throw new UserError(conflict)
}

/** Refuses a manual fault that waits for anything, or for which the schedule has no room. */
export function checkFault(fault: Fault, { faults }: Experiment): void {
  checkRoom(faults)
  if (hasMeaning(fault) || fault.momentNode !== undefined)
    throw new UserError(problemAt('fault', textFor('experiment.meaning.notByHand')))
}

/** Refuses a script of the user's that does not fit the run in progress. */
export function checkScript(moves: readonly ScheduledMove[], experiment: Experiment, nowUs: number): void {
  checkRoom([...experiment.faults, ...moves.slice(1)])
  for (const [index, move] of moves.entries()) {
    if (!isFaultMove(move)) checkIntervention(move, experiment, nowUs)
    const check = isFaultMove(move) ? moveProblem : meaningProblem
    const problem = check({ ...move, order: index }, experiment, protocolInfoOf(experiment))
    if (problem !== null) throw new UserError(prefixed(`moves[${index}].`, problem))
  }
}

/** Refuses a move that would make the schedule too long for the run's file to open. */
function checkRoom({ length }: readonly unknown[]): void {
  if (length >= scheduleLengthMax)
    throw new UserError(textFor('run.scheduleFull', { max: scheduleLengthMax }))
}

function checkAddition(addition: InterventionAction, experiment: Experiment, nowUs: number): void {
  const protocol = protocolInfoOf(experiment)
  const unsupported = growthProblem(experiment, protocol)
  if (unsupported !== null) throw new UserError(textFor('text.sentence', { text: unsupported }))
  const deeds = [...(experiment.deeds ?? []), { ...addition, atMs: (nowUs + 1) / 1000 }]
  const grown = { ...withAnotherNode(experiment, protocol), deeds }
  const problem =
    sizeProblem(experiment, protocol) ??
    addedNodesProblem(grown, protocol) ??
    interventionProblem(addition, grown, protocol)
  if (problem !== null) throw new UserError(problem)
}
