import type { LabRun } from '../../core/lab/run/run-data.ts'
import type { RunFile } from '../recording/run-file.ts'

/** Adapts a run file for the labs' checks, which read it event by event. */
export function labRun({ record, trace }: RunFile): LabRun {
  return { ...record, events: trace }
}
