import { base64Of } from '#platform/bytes.ts'
import { joinPath, readBytes } from '#platform/files.ts'
import { temporaryFolder } from '#platform/folders.ts'
import { UserError } from '../../contract/user-error.ts'
import { isRepeatable } from '../../core/debug/branch/branch.ts'
import type { SubmittedRun } from '../../core/lab/submission.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { interruptedFingerprint } from '../../core/report/document.ts'
import { openRunFile, writeRunFile, type RunFile } from '../recording/run-file.ts'

/** A recorded run as it appears in a submission. */
export function submittedRun(path: string): SubmittedRun {
  const run = openRunFile(path)
  try {
    const { id, appVersion, fingerprint, experiment } = run.record
    // A replay would not stop where the app did. A live run is graded as far as it was recorded.
    if (fingerprint === interruptedFingerprint && isRepeatable(run.record))
      throw new UserError(problemAt(id, textFor('run.interruptedByExit')))
    return {
      id,
      appVersion,
      protocolVersion: run.record.protocolVersion ?? 'unknown',
      fingerprint,
      experiment,
      file: isRepeatable(run.record) ? null : base64Of(fileWithoutCaches(run)),
    }
  } finally {
    run.close()
  }
}

/** The run file without its caches, which can be most of it. */
function fileWithoutCaches({ record, trace }: RunFile): Uint8Array {
  const folder = temporaryFolder()
  try {
    const path = joinPath(folder.path, 'run')
    writeRunFile(path, { ...record, events: trace })
    return readBytes(path)
  } finally {
    folder.remove()
  }
}
