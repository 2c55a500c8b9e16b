import type { Experiment } from '../../../core/experiment/experiment.ts'
import { Simulation } from '../../../core/simulator/simulation.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { throwIfAborted } from '../../../platform/event-loop.ts'
import type { DriverEnd, DriverOptions, RunSink } from '../../../drivers/driver.ts'
import { RunSchedule } from '../../../core/experiment/run-schedule.ts'
import { durationUsMin } from '../../../drivers/simulated/paced-simulation.ts'
import { ExternalRun, type ScheduleRecorder, type SystemFactory } from './external-run.ts'
import type { MoveRow } from '../../../core/trace/move-row.ts'

const tickMs = 50
/** Events are recorded on this thread, so a system that floods the run is slowed down by its pipes. */
const batchLength = 512

/** Runs an external system headless, on the caller's thread. */
export async function runExternal(
  experiment: Experiment,
  create: SystemFactory,
  sink: RunSink,
  { onTime, onAborted, signal, shouldFinish }: DriverOptions,
): Promise<DriverEnd> {
  let batch: TraceEvent[] = []
  const unflushedRows: MoveRow[] = []
  let isSteering = false
  const takeRows = (): void => {
    const rows = simulation.takeMoveRows()
    schedule.take(rows, isSteering)
    unflushedRows.push(...rows)
  }
  const flush = (): void => {
    const events = batch
    batch = []
    takeRows()
    const moveRows = unflushedRows.splice(0)
    if (events.length + moveRows.length > 0) sink.take(events, moveRows)
  }
  const run = new ExternalRun(experiment, create)
  const simulation = new Simulation(run.setup, (event) => {
    run.observe(event)
    if (batch.push(event) >= batchLength) flush()
  })
  const schedule = new RunSchedule(experiment)
  let shortened: Experiment | null = null
  let isFinishDue = false
  /** Makes a move that was not scheduled. */
  const steer = <T>(move: () => T): T => {
    takeRows()
    isSteering = true
    const result = move()
    takeRows()
    isSteering = false
    return result
  }
  const recorder: ScheduleRecorder = {
    inject: (fault) => steer(() => simulation.inject(fault)),
    heal: (id) => void steer(() => simulation.heal(id)),
    finish: () => (isFinishDue = true),
  }
  const tick = (): void => {
    run.advance()
    flush()
    const { nowUs } = simulation
    if (run.isStarted) onTime?.(nowUs)
    const canShorten = shortened === null && nowUs >= durationUsMin && nowUs + 1 < run.setup.durationUs
    if (!canShorten || !(isFinishDue || shouldFinish?.() === true)) return
    shortened = { ...schedule.experiment, durationSeconds: (nowUs + 1) / 1_000_000 }
    sink.shorten(shortened)
    simulation.advance(nowUs + 1)
    simulation.finish()
  }
  const tickTimer = setInterval(() => {
    try {
      if (!run.isOver) tick()
    } catch (error) {
      run.fail(error)
    }
  }, tickMs)
  const stop = (): void => run.stop()
  signal?.addEventListener('abort', stop)
  if (signal?.aborted === true) stop()
  try {
    const reason = await run.run(simulation, recorder)
    flush()
    throwIfAborted(signal)
    if (reason !== null) onAborted?.(reason)
    return { experiment: shortened ?? schedule.experiment, durationUs: simulation.nowUs }
  } finally {
    clearInterval(tickTimer)
    signal?.removeEventListener('abort', stop)
  }
}
