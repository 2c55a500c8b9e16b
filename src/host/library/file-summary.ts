import type { RunSummary } from '../../contract/run.ts'
import { summaryOf } from '../recording/recorded-run.ts'
import type { RunFile } from '../recording/run-file.ts'

/** A run file's entry in the list of runs. Closes the file. */
export function summarizeAndClose(file: RunFile): RunSummary {
  try {
    return summaryOf(file.record, file.trace.length, file.storyEvents)
  } finally {
    file.close()
  }
}
