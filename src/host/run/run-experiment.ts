/** Runs an experiment to its end without the workbench. */
import { machineText } from '#platform/machine.ts'
import { appVersion, buildId } from '#platform/shipped.ts'
import { UserError } from '../../contract/user-error.ts'
import type { RunParent } from '../../core/branch/branch.ts'
import { driverCapabilities, type Experiment } from '../../core/experiment/experiment.ts'
import { summaryFilter } from '../../core/narrative/summary-events.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import type { DriverOptions, RunSink } from '../../drivers/driver.ts'
import { yieldOrAbort, throwIfAborted } from '../../platform/event-loop.ts'
import type { CheckedRun, RunHead, RunRecord } from '../recording/recorded-run.ts'
import { fileOutput, type OpenOutput } from '../recording/run-output.ts'
import { RunPipeline } from '../recording/run-pipeline.ts'
import { checkRunnable, checkSpeed, driverOf } from './driver-of.ts'
import { withBlame } from './run-blame.ts'
import { profiledEventsMax } from './run-waits.ts'
import { newRunId } from './run-id.ts'
import { loadCode } from '../../drivers/code/load-code.ts'

export interface RunProgress {
  readonly phase: 'running' | 'checking'
  readonly nowUs: number
  readonly eventCount: number
  /** The check that is running; null while the driver runs. */
  readonly check: string | null
}

export interface RunOptions extends Omit<DriverOptions, 'onTime'> {
  /** Opens the run's output file. If omitted, the run is not saved. */
  readonly output?: OpenOutput | undefined
  /** Set for a branch. */
  readonly parent?: RunParent
  readonly onProgress?: (progress: RunProgress) => void
  /** Called for every event, in order. An exception ends the run. */
  readonly onEvent?: (event: TraceEvent) => void
  /** Leaves the blame inferred. `withBlame` can add it later. */
  readonly skipsBlame?: boolean
  /** Completes the record before it is saved, or rejects the run by throwing. */
  readonly beforeSave?: (record: RunRecord) => RunRecord
}

/** Runs an experiment headless, and checks and saves its events as they come. Memory grows only with the history. */
export async function runExperiment(experiment: Experiment, options: RunOptions = {}): Promise<CheckedRun> {
  const { onProgress, onEvent, beforeSave = (record) => record, signal } = options
  throwIfAborted(signal)
  checkRunnable(experiment, options.launch)
  if (options.databasesFolder !== undefined && !driverCapabilities[experiment.driver].hasNodeThreads)
    throw new UserError(textFor('cli.databasesNeedLive'))
  if (options.speed !== undefined) {
    if (driverCapabilities[experiment.driver].hasVirtualTime)
      throw new UserError(textFor('cli.speedNeedsLive'))
    checkSpeed(experiment, options.speed)
  }
  const driver = driverOf(experiment.driver)
  await loadCode(experiment)
  const output = options.output?.(experiment, options.parent) ?? null
  try {
    const pipeline = new RunPipeline(output?.head ?? newRunHead(experiment, options.parent), output)
    const { checker } = pipeline
    const isInSummary = summaryFilter(protocolInfoOf(experiment))
    const summaryEvents: TraceEvent[] = []
    const isResumed = options.resumeFrom !== undefined
    const isRepeatable = driverCapabilities[experiment.driver].isDeterministic && !isResumed
    /** The start of a trace that can be neither read from a file nor simulated again. */
    const kept: TraceEvent[] | undefined = isRepeatable || output !== null ? undefined : []
    const sink: RunSink = {
      take(events, moveRows) {
        for (const event of events) {
          onEvent?.(event)
          if (isInSummary(event)) summaryEvents.push(event)
          if (event.seq <= profiledEventsMax) kept?.push(event)
        }
        pipeline.take(events, moveRows)
      },
      shorten(shortened) {
        output?.amend(shortened)
        checker.shorten(shortened)
      },
    }
    const report = (phase: RunProgress['phase'], nowUs: number, check: string | null = null): void =>
      onProgress?.({ phase, nowUs, eventCount: checker.length, check })
    if (options.resumeFrom !== undefined) sink.take([], options.resumeFrom.snapshot.moveRows)
    for (const events of options.resumeFrom?.pages ?? []) {
      sink.take(events)
      await yieldOrAbort(signal)
    }
    const end = await driver.run(experiment, sink, {
      ...options,
      onTime: (nowUs) => report('running', nowUs),
    })
    report('checking', end.durationUs)
    const checked = pipeline.end(end, { progress: ({ check }) => report('checking', end.durationUs, check) })
    // Checking is synchronous: a signal that arrived meanwhile is seen only now.
    await yieldOrAbort(signal)
    // From here on the run is complete, and a signal ends only the re-runs.
    const trace = output?.trace ?? kept
    const record = beforeSave(
      options.skipsBlame === true ? checked : await withBlame(checked, { signal, isResumed, trace }),
    )
    output?.end(record)
    return { record, eventCount: checker.length, summaryEvents, history: checker.history }
  } catch (error) {
    output?.abandon()
    throw error
  }
}

/** The identity and origin of a run that starts now. */
export function newRunHead(experiment: Experiment, parent?: RunParent): RunHead {
  const recordedAt = new Date().toISOString()
  return {
    id: newRunId(recordedAt),
    experiment,
    appVersion: appVersion(),
    ...(!driverCapabilities[experiment.driver].isDeterministic && { machine: machineText() }),
    protocolVersion: buildId(),
    recordedAt,
    ...(parent && { parent }),
  }
}

/** Saves a run under a path, which may depend on its id. */
export function saveAs(pathOf: (id: string) => string): OpenOutput {
  return (experiment, parent) => {
    const head = newRunHead(experiment, parent)
    return fileOutput(pathOf(head.id), head)
  }
}
