/** The driver whose nodes are real processes. */
import { startThread } from '#platform/threads.ts'
import type { Launch } from '../../../contract/launch.ts'
import { UserError } from '../../../contract/user-error.ts'
import { allFaults } from '../../../core/experiment/all-faults.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { Port } from '../../../platform/worker-call.ts'
import type { Driver, DriverEntry, DriverListener } from '../../../drivers/driver.ts'
import { requiredLaunch } from '../../../drivers/required-launch.ts'
import { threadDriver } from '../../../drivers/thread-driver.ts'
import type { ExternalWorkerData } from './external.worker.ts'
import { checkCanPause } from './process-signals.ts'

export const externalDriver: DriverEntry = {
  start: startExternal,
  async isFound({ bin, args }) {
    const { findProgram, detectMachine } = await import('./find-program.ts')
    try {
      return findProgram(bin, args, process.cwd(), await detectMachine()) !== null
    } catch (error) {
      if (error instanceof UserError) return false
      throw error
    }
  },
  async describeSystem(path, config, signal) {
    return (await import('./adapter/adapter-process.ts')).describeSystem(path, config, signal)
  },
  async powerLossProblem() {
    return (await import('./power/power-probe.ts')).powerLossProblem()
  },
  async run(experiment, sink, options) {
    const launch = checkedLaunch(experiment, options.launch)
    const [{ runExternal }, { createSystem }] = await Promise.all([
      import('./run-external.ts'),
      import('./systems.ts'),
    ])
    return runExternal(experiment, (context) => createSystem(launch, context), sink, options)
  },
}

/** Rejects a launch that would otherwise abort the run halfway. */
function checkedLaunch(experiment: Experiment, launch: Launch | undefined): Launch {
  if (allFaults(experiment).some(({ kind }) => kind === 'pause')) checkCanPause()
  return requiredLaunch(experiment, launch)
}

function startExternal(
  experiment: Experiment,
  tracePort: Port,
  listener: DriverListener,
  launch?: Launch,
): Driver {
  const data: ExternalWorkerData = { experiment, launch: checkedLaunch(experiment, launch), tracePort }
  return threadDriver(startThread('external', import.meta.url, { data, ports: [tracePort] }), listener)
}
