import type { ModuleLaunch } from '../../../contract/launch.ts'
import { UserError } from '../../../contract/user-error.ts'
import type { ExperimentFile } from '../../../core/experiment/experiment-file.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { driverOf } from '../../../host/run/driver-of.ts'
import { runnableExperiment } from '../../../host/experiments/experiment-text.ts'
import { withSystem } from './system-experiment.ts'

/**
 * The adapter with which the app runs a real system. It is code without a sandbox, so its path comes only from the
 * command line or the operating system's dialog: no request, experiment or stored file can set it.
 */
export class ChosenAdapter {
  #path: string | null
  readonly #chooseFile: (() => Promise<string | null>) | undefined

  constructor(path: string | undefined, chooseFile: (() => Promise<string | null>) | undefined) {
    this.#path = path ?? null
    this.#chooseFile = chooseFile
  }

  get path(): string | null {
    return this.#path
  }

  /** Returns null, and keeps the earlier choice, if the user cancels or the shell has no dialog. */
  async choose(): Promise<string | null> {
    const path = (await this.#chooseFile?.()) ?? null
    this.#path = path ?? this.#path
    return path
  }

  /** Completes the fields with the adapter's description and defaults. Fields for another system are refused. */
  async prepare(
    fields: Partial<ExperimentFile>,
  ): Promise<{ readonly experiment: Experiment; readonly launch: ModuleLaunch }> {
    // The web edition has a better reason than that no adapter is chosen.
    driverOf('external')
    if (this.#path === null) throw new UserError(textFor('system.noAdapter'))
    const { file, launch } = await withSystem(this.#path, fields)
    const expected = fields.system?.name ?? file.system.name
    if (expected !== file.system.name)
      throw new UserError(textFor('system.otherSystem', { expected, name: file.system.name }))
    return { experiment: runnableExperiment(file), launch }
  }
}
