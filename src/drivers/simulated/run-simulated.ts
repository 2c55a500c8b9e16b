import { withoutLivenessMonitor } from '../../core/experiment/all-faults.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { runSetup } from '../../core/experiment/run-setup.ts'
import { Simulation } from '../../core/simulator/simulation.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { yieldOrAbort } from '../../platform/event-loop.ts'
import type { DriverEnd, DriverOptions, RunSink } from '../driver.ts'
import { durationUsMin } from './paced-simulation.ts'
import { RunSchedule } from '../../core/experiment/run-schedule.ts'

/** Virtual time between two yields to the event loop. */
const sliceUs = 250_000
/** Small, so that events are garbage before the young generation is collected. */
const batchLength = 512

/** Runs a simulation as fast as possible on the caller's thread. */
export async function runSimulated(
  experiment: Experiment,
  sink: RunSink,
  { onTime, signal, resumeFrom, shouldFinish }: DriverOptions,
): Promise<DriverEnd> {
  let batch: TraceEvent[] = []
  const schedule = new RunSchedule(experiment, resumeFrom?.snapshot.moveRows)
  const flush = (): void => {
    const moveRows = simulation.takeMoveRows()
    schedule.follow(simulation.scriptProgress)
    schedule.take(moveRows)
    if (shortened === null && simulation.durationUs !== durationUs) {
      durationUs = simulation.durationUs
      sink.shorten(schedule.experiment)
    }
    if (batch.length + moveRows.length > 0) sink.take(batch, moveRows)
    batch = []
  }
  const from =
    resumeFrom === undefined ? {} : { from: resumeFrom.snapshot, authenticator: resumeFrom.authenticator }
  const setup = { ...runSetup(experiment), ...from, fingerprinted: false }
  const simulation = new Simulation(setup, (event) => batch.push(event))
  let shortened: Experiment | null = null
  let { durationUs } = simulation
  while (!simulation.isFinished) {
    // A slice starts at the next event, so that a quiet period longer than a slice does not stall the loop.
    const untilUs = simulation.nextAtUs + sliceUs
    while (simulation.nextAtUs <= untilUs && simulation.step()) if (batch.length >= batchLength) flush()
    flush()
    onTime?.(simulation.nowUs)
    await yieldOrAbort(signal)
    if (shortened === null && simulation.nowUs + 1 < durationUs && shouldFinish?.() === true) {
      // Between two events, so that the shortened experiment replays to the same trace.
      const endUs = Math.max(durationUsMin, simulation.nowUs + 1)
      shortened = { ...withoutLivenessMonitor(experiment), durationSeconds: endUs / 1_000_000 }
      sink.shorten(shortened)
      simulation.advance(endUs)
      simulation.finish()
    }
  }
  flush()
  if (schedule.experiment === experiment)
    return { experiment: shortened ?? experiment, durationUs: simulation.nowUs }
  const exact = {
    ...schedule.experiment,
    durationSeconds: (shortened ?? schedule.experiment).durationSeconds,
  }
  sink.shorten(exact)
  return { experiment: exact, durationUs: simulation.nowUs }
}
