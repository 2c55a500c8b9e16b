/** Judges the recording of an attempt at an incident. */
import { initialNodesOf } from '../../model/intervention.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { LabCheckResult } from '../lab.ts'
import type { LabRun } from '../run/run-data.ts'
import { rulesOf } from '../run/run-rules.ts'
import { runMismatchProblem } from '../checks/run-match.ts'
import { AttemptFold } from './attempt-fold.ts'
import type { AttemptOutcome, AttemptState } from './attempt.ts'
import type { IncidentStep } from './incident.ts'

export type EndedAttempt = AttemptState & { readonly outcome: AttemptOutcome }
type Recording = Pick<LabRun, 'experiment' | 'events' | 'appVersion'>

/** Reads the events only up to the outcome, or to the end of the workload, where all faults are healed. */
export function attemptOf(step: IncidentStep, { experiment, events, appVersion }: Recording): EndedAttempt {
  const fold = new AttemptFold(step, rulesOf(appVersion))
  const problem =
    runMismatchProblem(step, experiment) ??
    (initialNodesOf(experiment).length === step.experiment.nodes ? null : textFor('incident.void.opening'))
  if (problem !== null) return { ...fold.state, outcome: { kind: 'void', atUs: 0, sentence: problem } }
  const endUs = Math.round(experiment.durationSeconds * 1_000_000)
  let lastUs = 0
  for (const event of events) {
    lastUs = Math.min(event.timeUs, endUs)
    // A simulation may be finished at the very time of the answer that decides the attempt.
    if (event.timeUs > endUs || (event.timeUs >= endUs - 1 && event.kind === 'healed')) break
    fold.observe(event)
    if (fold.outcome !== null) break
  }
  const outcome = fold.end(lastUs)
  return { ...fold.state, outcome }
}

/** One item for each goal, or a single one if the attempt is void or its goals do not explain the failure. */
export function resultOfAttempt({ goals, outcome }: EndedAttempt): LabCheckResult {
  const passed = outcome.kind === 'repaired'
  const items = goals.map(({ status, sentence }) => ({ passed: status === 'met', sentence }))
  const isExplained = outcome.kind !== 'void' && items.every((item) => item.passed) === passed
  return { passed, items: isExplained ? items : [{ passed, sentence: outcome.sentence }] }
}
