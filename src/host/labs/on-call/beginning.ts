/** Simulates an incident up to the time at which the student is called. */
import { joinPath, remove } from '#platform/files.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { continuedSandbox, type ContinuedRun } from '../../branch/continue-run.ts'
import { openRunFile } from '../../recording/run-file.ts'
import { runFileExtension } from '../../recording/unfinished-runs.ts'
import { simulateAndSave } from '../../run-store/simulate-and-save.ts'

export interface Beginning {
  readonly run: ContinuedRun
  /** The events that the run begins with. */
  readonly events: readonly TraceEvent[]
}

/** The simulation is not kept, because the attempt has all of it that matters. */
export async function beginningOf(
  experiment: Experiment,
  calledAtMs: number,
  scratchFolder: string,
): Promise<Beginning> {
  const durationSeconds = Math.floor(calledAtMs / 1000) + 1
  const id = await simulateAndSave({ ...experiment, durationSeconds }, scratchFolder, {
    skipsBlame: true,
  })
  const path = joinPath(scratchFolder, id + runFileExtension)
  const file = openRunFile(path, 'trusting')
  try {
    const run = await continuedSandbox(
      file,
      { atUs: Math.round(calledAtMs * 1000) },
      { driver: experiment.driver },
    )
    return {
      // Unlike a sandbox, it must keep the lab's settings.
      run: { ...run, experiment },
      events: [...file.events(0, run.copiedCount), ...run.completions],
    }
  } finally {
    file.close()
    remove(path)
  }
}
