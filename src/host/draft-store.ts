import type { Draft } from '../contract/draft.ts'
import { draftGuard } from '../contract/guard/draft-guard.ts'
import { validateWith } from '../contract/guard/validate.ts'
import { storedFormats } from './stored-formats.ts'
import { UserError } from '../contract/user-error.ts'
import { withExperimentDefaults } from '../core/experiment/experiment-of.ts'
import { textFor, type CatalogueText } from '../core/text/catalogue-text.ts'
import { findProtocolInfo } from '../core/protocol/protocol-info-of.ts'
import { VersionedFile, type StoredFormat } from './versioned-file.ts'

/** An editor's draft, in a file that is replaced at every edit. The file is opened on first use, so it cannot prevent a start. */
export class DraftStore<T extends object> {
  readonly #path: string
  readonly #format: StoredFormat<T>
  #file: VersionedFile<T> | null = null

  constructor(path: string, validate: (value: unknown) => T, formatNumber: number = storedFormats.draft) {
    this.#path = path
    // Later formats only accept more, so an earlier draft needs no migration.
    this.#format = { number: formatNumber, migrations: [], validate }
  }

  get file(): VersionedFile<T> {
    return (this.#file ??= new VersionedFile(this.#path, this.#format))
  }

  get(): { readonly draft: T | null; readonly problem: CatalogueText | null } {
    this.file.refresh()
    const { content, problem } = this.file
    return { draft: content, problem: content === null ? problem : null }
  }

  /** A draft that has arrived since the last `get` or `set` is set aside. The result then says so. */
  set(draft: T): CatalogueText | null {
    const valid = this.#format.validate(draft)
    const { file } = this
    const hasArrived = file.refresh()
    const keptPath = hasArrived && file.problem === null ? file.setAside() : null
    file.write(valid)
    if (keptPath !== null) return textFor('file.changedElsewhere', { path: this.#path, keptPath })
    return hasArrived ? file.problem : null
  }
}

export function validDraft(value: unknown): Draft {
  const { experiment, ...rest } = validateWith(draftGuard, value)
  const info = findProtocolInfo(experiment)
  if (info === null)
    throw new UserError(textFor('experiment.draftHasUnknownProtocol', { protocol: experiment.protocol }))
  return { experiment: withExperimentDefaults(experiment, info), ...rest }
}
