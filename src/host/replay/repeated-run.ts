import type { Experiment } from '../../core/experiment/experiment.ts'
import { experimentByMeaning, withRecoveryTime } from '../../core/experiment/run-experiment.ts'
import { isOpenEnded } from '../../core/experiment/sandbox.ts'
import { plannedExperiment } from '../../core/experiment/stopped-run.ts'
import { durationSecondsMin } from '../../core/model/settings/run-length.ts'
import { openRunFile } from '../recording/run-file.ts'

/**
 * The experiment that repeats a saved run with another seed, size or system. Its moves are given by their meaning: if the
 * user crashed n2 while that was the leader, it crashes whichever node leads.
 */
export function experimentOfRunFile(path: string): Experiment {
  const file = openRunFile(path)
  try {
    const experiment = experimentByMeaning({ ...file.record, experiment: plannedExperiment(file.record) })
    return withRecoveryTime(withFiniteDuration(experiment, file.record.durationUs))
  } finally {
    file.close()
  }
}

/** An open-ended run gets its duration when the user stops it. If it was interrupted instead, the recording gives one. */
function withFiniteDuration(experiment: Experiment, recordedUs: number): Experiment {
  if (!isOpenEnded(experiment)) return experiment
  const recordedSeconds = Math.max(durationSecondsMin, recordedUs / 1_000_000)
  return { ...experiment, durationSeconds: Math.min(experiment.durationSeconds, recordedSeconds) }
}
