import { chmodSync, mkdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { formatText } from '../../../src/core/text/format.ts'
import { openDataFolder, openFolderProblem } from '../../../src/host/data-folder.ts'
import { scratchFolder } from './scratch-folder.ts'

/** The mode and the notice of a data folder once it is open. Without `mode`, it does not exist before. */
function opened(mode?: number): [number, string | null] {
  const path = join(scratchFolder(), 'data')
  if (mode !== undefined) {
    mkdirSync(path)
    chmodSync(path, mode)
  }
  const folder = openDataFolder(path)
  folder.release()
  const problem = openFolderProblem(folder.path)
  return [statSync(path).mode & 0o777, problem && formatText(problem, 'en')]
}

const withModes = test.skipIf(process.platform === 'win32')
const notice: unknown = expect.stringContaining('Other accounts on this computer may be able to read')

withModes('a new data folder, and one that an earlier release made, is closed to other accounts', () => {
  expect(opened()).toEqual([0o700, null])
  expect(opened(0o755)).toEqual([0o700, null])
})

withModes("a folder that is shared, or another account's, opens unchanged and with a notice", () => {
  expect(opened(0o777)).toEqual([0o777, notice])
  const spy = vi.spyOn(process, 'getuid').mockReturnValue(process.getuid!() + 1)
  onTestFinished(() => spy.mockRestore())
  expect(opened(0o755)).toEqual([0o755, notice])
})
