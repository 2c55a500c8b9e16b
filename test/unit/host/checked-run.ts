import { isAnswer } from '../../../src/core/measure/availability/answer.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { runLines } from '../../../src/host/run-store/run-lines.ts'
import { runResult } from '../../../src/host/run-store/run-result.ts'
import { runExperiment, type RunOptions } from '../../../src/host/run/run-experiment.ts'
import { presetRecording } from './presets/preset-recordings.ts'

/** Runs an experiment, and returns its output beside the requests of its workload, taken from the history. */
export async function outputOf(experiment: Experiment, options?: RunOptions) {
  const simulated = { ...experiment, driver: 'simulated' } as const
  const run = (await presetRecording(simulated))?.run ?? (await runExperiment(simulated, options))
  const json = runResult(run, 'en')
  const requests = run.history
    .filter(({ callUs }) => callUs < experiment.durationSeconds * 1e6)
    .map((item) => {
      const latencyMs = item.returnUs === null ? Infinity : (item.returnUs - item.callUs) / 1000
      const state = !isAnswer(item) ? 'unanswered' : latencyMs > json.deadlineMs ? 'slow' : 'onTime'
      return { ...item, latencyMs, state }
    })
  return { ...json, run, requests, lines: (language = 'en', flags = {}) => runLines(run, language, flags) }
}
