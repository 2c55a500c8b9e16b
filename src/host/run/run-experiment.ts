import type { Experiment } from '../../core/experiment/experiment.ts'
import { fingerprintOf } from '../../core/trace/fingerprint.ts'
import { breath } from '../../platform/event-loop.ts'
import type { RunOptions } from '../../drivers/driver.ts'
import { checkRun } from '../recording/run-checker.ts'
import type { RecordedRun } from '../recording/recorded-run.ts'
import { machineText } from '#platform/machine.ts'
import { appVersion, buildId } from '#platform/shipped.ts'
import { driverOf } from './driver-of.ts'
import { newRunId } from './run-id.ts'

/** Carries out an experiment without a screen, and judges it. */
export async function runExperiment(experiment: Experiment, options: RunOptions = {}): Promise<RecordedRun> {
  const recordedAt = new Date().toISOString()
  const trace = await driverOf(experiment.driver).run(experiment, options)
  const told = { phase: 'judging', nowUs: trace.durationUs, eventCount: trace.events.length } as const
  options.onProgress?.({ ...told, check: null })
  const assessment = checkRun(trace.experiment ?? experiment, trace.events, {
    progress: ({ check }) => options.onProgress?.({ ...told, check }),
  })
  // A signal that came while judging is heard now.
  await breath(options.signal)
  return {
    id: newRunId(recordedAt),
    experiment,
    appVersion: appVersion(),
    ...(experiment.driver === 'live' && { machine: machineText() }),
    protocolVersion: buildId(),
    recordedAt,
    notes: experiment.notes,
    ...trace,
    fingerprint: fingerprintOf(trace.events),
    ...assessment,
  }
}
