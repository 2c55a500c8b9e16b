/** A run of a real system cannot be repeated, so each is recorded in a temporary folder, and kept if it fails. */
import { copyFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { UserError } from '../../../contract/user-error.ts'
import type { RunHead } from '../../../host/recording/recorded-run.ts'
import type { OpenOutput } from '../../../host/recording/run-output.ts'
import { safeFileName } from '../../../host/run-store/safe-file-name.ts'
import { withDiskErrors } from '../../../platform/disk-problem.ts'
import { makeFolder, move, pathExists, prepareReplacement } from '../../../platform/node/files.ts'
import { defaultDataFolder, temporaryFolder } from '../../../platform/node/folders.ts'
import { PartialRun, recoverPartialRun } from '../../../cli/run/partial-run.ts'

export class TemporaryRun {
  readonly #folder = temporaryFolder()
  readonly #path = join(this.#folder.path, 'run.faultline')
  #latest: PartialRun | null = null
  /** Each run replaces the one before it. */
  readonly output: OpenOutput = (experiment, parent) =>
    (this.#latest = new PartialRun(this.#path, experiment, parent))

  /** Copies the run to `out` or, by default, to the data folder. Returns its path. */
  keep(out?: string): string {
    return out === undefined ? keepByDefault(this.#path, this.#latest!.head) : copy(this.#path, out)
  }

  /** Checks an interrupted run as far as it went, and copies it to the data folder. Null if it has no events. */
  keepInterrupted(): string | null {
    const partial = this.#latest
    const recovered =
      partial !== null && pathExists(partial.path) ? recoverPartialRun(partial.path, 'user') : null
    return recovered && keepByDefault(recovered, partial!.head)
  }

  remove(): void {
    this.#folder.remove()
  }
}

function keepByDefault(source: string, { id, experiment }: RunHead): string {
  const name = `${safeFileName(experiment.system?.name ?? '', 'system')}-${id}.faultline`
  try {
    return copy(source, join(defaultDataFolder(), 'counterexamples', name))
  } catch (error) {
    // A user such as `nobody` has no data folder.
    if (!(error instanceof UserError)) throw error
    return copy(source, join(tmpdir(), name))
  }
}

function copy(source: string, path: string): string {
  withDiskErrors(path, () => {
    makeFolder(dirname(path))
    const temporary = prepareReplacement(path)
    copyFileSync(source, temporary)
    move(temporary, path)
  })
  return path
}
