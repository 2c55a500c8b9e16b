import { runExperiment } from './traced-run.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import type { RecordedRun } from '../../../src/host/recording/recorded-run.ts'
import type { RunOptions } from '../../../src/host/run/run-experiment.ts'

/** Runs a short simulation with one crash. Only its id and date differ between calls. */
export function sampleRun(change: object = {}, options?: RunOptions): Promise<RecordedRun> {
  return runExperiment(
    validExperiment({
      name: 'A sample',
      protocol: 'raft',
      nodes: 3,
      driver: 'simulated',
      durationSeconds: 2,
      seed: 11,
      notes: 'made by a test',
      faults: [{ kind: 'crash', target: 'leader', atMs: 800, untilMs: 1500 }],
      ...change,
    }),
    options,
  )
}
