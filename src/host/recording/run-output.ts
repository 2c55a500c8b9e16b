/** The file to which a headless run is saved. */
import { prepareReplacement, remove } from '#platform/files.ts'
import { UserError } from '../../contract/user-error.ts'
import type { RunParent } from '../../core/branch/branch.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import type { RunHead, RunRecord } from './recorded-run.ts'
import { RunFileWriter } from './run-file.ts'
import type { GrowingFile } from './run-pipeline.ts'

/** The destination of a headless run. An existing file is replaced only by a complete run. */
export interface RunOutput extends GrowingFile {
  readonly head: RunHead
  /** The events that have been appended. */
  readonly trace: Iterable<TraceEvent>
  end(run: RunRecord): void
  /** Called if the run failed or was stopped. */
  abandon(): void
}

/** Opens the output, once the experiment is known. */
export type OpenOutput = (experiment: Experiment, parent?: RunParent) => RunOutput

/** An output that leaves nothing behind if the run does not complete. */
export function fileOutput(path: string, head: RunHead): RunOutput {
  const temporary = prepareReplacement(path)
  const withFinalName = <T>(work: () => T): T => {
    try {
      return work()
    } catch (error) {
      throw error instanceof UserError ? error.withFileName(temporary, path) : error
    }
  }
  remove(temporary)
  let file: RunFileWriter
  try {
    file = withFinalName(() => RunFileWriter.begin(temporary, head, { isTemporary: true }))
  } catch (error) {
    remove(temporary)
    throw error
  }
  return {
    head,
    trace: { [Symbol.iterator]: () => file.store().after(0) },
    append: (events, moveRows) => withFinalName(() => file.append(events, moveRows)),
    amend: (experiment) => withFinalName(() => file.amend(experiment)),
    end: (run) => void withFinalName(() => file.end(run, path)),
    abandon() {
      file.close()
      remove(temporary)
    },
  }
}
