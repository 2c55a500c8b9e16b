import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import type { CheckedRun, RecordedRun } from '../../../src/host/recording/recorded-run.ts'
import * as pipeline from '../../../src/host/run/run-experiment.ts'
import { presetRecording } from './presets/preset-recordings.ts'

/** Collects the events of a run, for tests that look at its whole trace. */
export async function traced(
  run: (options: pipeline.RunOptions) => Promise<CheckedRun>,
): Promise<RecordedRun> {
  const events: TraceEvent[] = []
  const { record } = await run({ onEvent: (event) => events.push(event) })
  return { ...record, events }
}

/** Runs an experiment and keeps its whole trace. Without options, an unchanged preset comes from its shared recording. */
export async function runExperiment(
  experiment: Experiment,
  options?: pipeline.RunOptions,
): Promise<RecordedRun> {
  const recording = options === undefined ? await presetRecording(experiment) : null
  if (recording !== null) return { ...recording.run.record, events: recording.events }
  return traced((tracing) => pipeline.runExperiment(experiment, { ...options, ...tracing }))
}

/** Converts a run with a full trace to the form that the pipeline returns. */
export function asChecked({ events, ...record }: RecordedRun): CheckedRun {
  return { record, eventCount: events.length, summaryEvents: events, history: historyOf(events) }
}
