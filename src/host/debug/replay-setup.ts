import { Refusal } from '../../contract/refusal.ts'
import { experimentProblem } from '../../core/experiment/validation/experiment-problem.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { runSetup } from '../../core/experiment/run-setup.ts'
import { cardOf } from '../../core/protocol/card-of.ts'
import { phrase } from '../../core/model/sentence.ts'
import type { ReplaySetup } from '../../core/debug/replay/replayer.ts'
import type { RunRecord } from '../recording/recorded-run.ts'
import { signaturesOf } from '../run/driver-of.ts'

/**
 * The experiment of a recorded run that is to be carried out again. To look at a run it need not be possible; here one that
 * an earlier lab took, or somebody invented, could fail anywhere or never end.
 */
export function repeatable({ experiment }: Pick<RunRecord, 'experiment'>): Experiment {
  const problem = experimentProblem(experiment, cardOf(experiment))
  if (problem === null) return experiment
  throw new Refusal(phrase`This version of Faultline cannot replay this run: experiment.${problem}.`)
}

/**
 * What is needed to step a recorded run again, up to that time and after it. One that was branched off a live run goes on
 * in virtual time, with the signatures of its live nodes.
 */
export function replaySetups(record: Pick<RunRecord, 'experiment' | 'parent'>): {
  readonly before: ReplaySetup
  readonly untilUs: number
  readonly after: ReplaySetup
} {
  const experiment = repeatable(record)
  const { liveUs = 0 } = record.parent ?? {}
  if (liveUs === 0) {
    const setup = replaySetup(experiment)
    return { before: setup, untilUs: Infinity, after: setup }
  }
  const before = replaySetup({ ...experiment, driver: 'live' })
  return { before, untilUs: liveUs, after: { ...before, driver: 'simulated' } }
}

/** What is needed to step a recorded run of the experiment again. */
export function replaySetup(experiment: Experiment): ReplaySetup {
  const { driver } = experiment
  return { ...runSetup(experiment), driver, authenticator: signaturesOf(experiment) }
}
