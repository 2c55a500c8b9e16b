import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { RecordedRun } from '../../../src/host/recording/recorded-run.ts'
import { openRunFile, writeRunFile, type RunFile } from '../../../src/host/recording/run-file.ts'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'

/** The run as an open file, until the test ends. */
export function savedRun(run: RecordedRun): { file: RunFile; path: string } {
  const folder = temporaryFolder()
  const path = join(folder.path, 'run.faultline')
  writeRunFile(path, run)
  const file = openRunFile(path, 'trusting')
  onTestFinished(() => {
    file.close()
    folder.remove()
  })
  return { file, path }
}
