/** A run of a real system cannot be repeated, so each is recorded in a temporary folder, and kept if it fails. */
import { copyFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { UserError } from '../contract/user-error.ts'
import type { RunRecord } from '../host/recording/recorded-run.ts'
import type { OpenOutput } from '../host/recording/run-output.ts'
import { saveAs } from '../host/run/run-experiment.ts'
import { safeFileName } from '../host/run-store/safe-file-name.ts'
import { withDiskErrors } from '../platform/disk-problem.ts'
import { makeFolder, move, prepareReplacement } from '../platform/node/files.ts'
import { defaultDataFolder, temporaryFolder } from '../platform/node/folders.ts'

export class TemporaryRun {
  readonly #folder = temporaryFolder()
  readonly #path = join(this.#folder.path, 'run.faultline')
  /** Each run replaces the one before it. */
  readonly output: OpenOutput = saveAs(() => this.#path)

  /** Copies the run to `out` or, by default, to the data folder. Returns its path. */
  keep({ id, experiment }: RunRecord, out?: string): string {
    if (out !== undefined) return this.#copyTo(out)
    const name = `${safeFileName(experiment.system?.name ?? '', 'system')}-${id}.faultline`
    try {
      return this.#copyTo(join(defaultDataFolder(), 'counterexamples', name))
    } catch (error) {
      // A user such as `nobody` has no data folder.
      if (!(error instanceof UserError)) throw error
      return this.#copyTo(join(tmpdir(), name))
    }
  }

  remove(): void {
    this.#folder.remove()
  }

  #copyTo(path: string): string {
    withDiskErrors(path, () => {
      makeFolder(dirname(path))
      const temporary = prepareReplacement(path)
      copyFileSync(this.#path, temporary)
      move(temporary, path)
    })
    return path
  }
}
