/** An external run that sends frames to the workbench and takes its faults and interventions. */
import { UserError } from '../../../contract/user-error.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { Fault } from '../../../core/model/fault.ts'
import type { InterventionAction } from '../../../core/model/intervention.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import type { Port } from '../../../platform/worker-call.ts'
import type { DriverListener } from '../../../drivers/driver.ts'
import { PacedSimulation } from '../../../drivers/simulated/paced-simulation.ts'
import { backpressureTraceSink } from '../../../drivers/trace-sink.ts'
import { ExternalRun, type ScheduleRecorder, type SystemFactory } from './external-run.ts'
import type { ProcessGroups } from './process-groups.ts'
import { checkCanPause } from './process-signals.ts'

const frameMs = 50
/** The maximum batch size, so that a flood of events is detected even between two frames. */
const batchLength = 2_048

/** Starts the run and returns its controls. An unexpected error is left unhandled, and so fails the thread. */
export function startInteractiveRun(
  experiment: Experiment,
  create: SystemFactory,
  tracePort: Port,
  listener: Pick<DriverListener, 'onFrame' | 'onEnd'>,
) {
  let batch: TraceEvent[] = []
  let isStopped = false
  let processes: ProcessGroups
  const run = new ExternalRun(experiment, (context) => {
    processes = context.processes
    return create(context)
  })
  // As in a headless run, a system that floods the recorder is slowed down by its pipes.
  const trace = backpressureTraceSink(tracePort, (isFull) => processes.setReading(!isFull))
  const flush = (): void => {
    trace.take(batch, paced.takeMoveRows())
    batch = []
  }
  const onEvent = (event: TraceEvent): void => {
    run.observe(event)
    if (batch.push(event) >= batchLength) flush()
  }
  const paced = new PacedSimulation(experiment, onEvent, run.setup)

  function sendFrame(): void {
    run.advance()
    flush()
    const frame = paced.frame()
    listener.onFrame({ ...frame, phase: !run.isStarted ? 'starting' : run.isFrozen ? 'paused' : frame.phase })
  }

  /** Applies a change at the run's current time. */
  function applyNow<T>(change: () => T): T {
    if (run.isOver) throw new UserError(textFor('run.nodesShutDown'))
    if (!run.isStarted) throw new UserError(textFor('process.stillStarting'))
    run.advance()
    const result = change()
    run.advance()
    return result
  }

  const frameTimer = setInterval(sendFrame, frameMs)
  const episodes: ScheduleRecorder = {
    inject: (fault) => paced.inject(fault, 'schedule'),
    heal: (id) => paced.heal(id, 'schedule'),
    finish: () => paced.finish(),
  }
  const ended = run.run(paced.simulation, episodes).then(() => {
    clearInterval(frameTimer)
    if (isStopped) return
    sendFrame()
    trace.end()
    listener.onEnd(paced.end())
  })
  return {
    inject(fault: Fault) {
      if (fault.kind === 'pause') checkCanPause()
      return applyNow(() => paced.inject(fault))
    },
    heal: (id: string) => applyNow(() => paced.heal(id)),
    act: (intervention: InterventionAction) => applyNow(() => paced.act(intervention)),
    inFlight: () => paced.inFlight(),
    pause() {
      checkCanPause()
      applyNow(() => run.setFrozen(true))
    },
    resume: () => run.setFrozen(false),
    finish: () =>
      applyNow(() => {
        run.setFrozen(false)
        paced.finish()
      }),
    disks(): never {
      throw new UserError(textFor('process.diskUnreadable'))
    },
    async stop() {
      isStopped = true
      run.stop()
      await ended
    },
  }
}
