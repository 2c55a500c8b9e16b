import type { Draft, StoredDraft } from '../contract/draft.ts'
import { draftGuard } from '../contract/guard/draft-guard.ts'
import { guarded } from '../contract/guard/guarded.ts'
import { Refusal } from '../contract/refusal.ts'
import { completedExperiment } from '../core/experiment/experiment-of.ts'
import { phrase } from '../core/model/sentence.ts'
import { findCard } from '../core/protocol/card-of.ts'
import { VersionedFile } from './versioned-file.ts'

/** The editor's draft, in a file that is replaced at every edit. The file is opened on first use, so it cannot prevent a start. */
export class DraftStore {
  readonly #path: string
  #file: VersionedFile<Draft> | null = null
  #latest: Draft | null = null

  constructor(path: string) {
    this.#path = path
  }

  get(): StoredDraft {
    if (this.#latest !== null) return { draft: this.#latest, problem: null }
    const { initial, problem } = this.#open()
    return { draft: initial, problem }
  }

  set(draft: Draft): void {
    const valid = validDraft(draft)
    this.#open().write(valid)
    this.#latest = valid
  }

  #open(): VersionedFile<Draft> {
    return (this.#file ??= new VersionedFile(this.#path, { migrations: [], validate: validDraft }))
  }
}

function validDraft(value: unknown): Draft {
  const { experiment, rejected } = guarded(draftGuard, value)
  const card = findCard(experiment)
  if (card === null) throw new Refusal(phrase`the draft names an unknown protocol, "${experiment.protocol}"`)
  return { experiment: completedExperiment(experiment, card), rejected }
}
