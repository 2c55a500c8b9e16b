/** An external run of the workbench, on a thread of its own. */
import { thisThread } from '#platform/threads.ts'
import type { Launch } from '../../../contract/launch.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { serveCalls, type Port } from '../../../platform/worker-call.ts'
import type { ThreadCalls } from '../../../drivers/thread-driver.ts'
import { startInteractiveRun } from './interactive-run.ts'
import { createSystem } from './systems.ts'

export interface ExternalWorkerData {
  readonly experiment: Experiment
  readonly launch: Launch
  readonly tracePort: Port
}

const { port, data } = thisThread()
const { experiment, launch, tracePort } = data as ExternalWorkerData
const calls = startInteractiveRun(experiment, (context) => createSystem(launch, context), tracePort, {
  onFrame: (frame) => port.postMessage({ kind: 'frame', frame }),
  onEnd: (end) => port.postMessage({ kind: 'end', end }),
})
serveCalls(port, calls satisfies ThreadCalls)
