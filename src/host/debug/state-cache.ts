import { inside } from '#platform/files.ts'
import { signedCacheAt } from '#platform/signed-cache.ts'
import { Refusal } from '../../contract/refusal.ts'
import type { KeptState } from '../../core/debug/replay/replayer.ts'
import { appVersion, buildId } from '#platform/shipped.ts'
import type { SignedCache } from '../../platform/signed-cache.ts'
import { keepBeside, type RunFile } from '../recording/run-file.ts'

/** Another word when a state holds other things: labs of one version may differ. */
const kind = 'state 4'

/**
 * States of a run's nodes, kept in its own file while it is stepped for the first time, so that any moment opens from the
 * nearest one. They are sealed with a key of this lab: what another one wrote, or another version, is not looked at, and
 * they are worked out again. So they are where the file cannot be written.
 */
export class StateCache {
  readonly #file: RunFile
  readonly #path: string
  readonly #run: string
  readonly #cache: SignedCache | null
  #waiting: { readonly seq: number; readonly atUs: number; readonly bytes: Uint8Array }[] = []

  /** `labFolder`: where this lab keeps its key. */
  constructor(file: RunFile, path: string, labFolder: string) {
    const { id, fingerprint } = file.record
    this.#file = file
    this.#path = path
    this.#run = `${id} ${fingerprint} ${appVersion()} ${buildId()}`
    this.#cache = signedCacheAt(inside(labFolder, 'kept-states.key'))
  }

  /** The last state that is no later than that moment. */
  before(timeUs: number): KeptState | null {
    const kept = this.#file.kept(kind, timeUs)
    if (this.#cache === null || kept === null) return null
    return this.#cache.unseal(this.#nameOf(kept.seq), kept.bytes) as KeptState | null
  }

  /** Packs a state; `flush` writes it. */
  put(state: KeptState): void {
    if (this.#cache === null) return
    const { seq, timeUs } = state
    this.#waiting.push({ seq, atUs: timeUs, bytes: this.#cache.seal(this.#nameOf(seq), state) })
  }

  flush(): void {
    const waiting = this.#waiting
    this.#waiting = []
    try {
      if (waiting.length > 0) keepBeside(this.#path, kind, waiting)
    } catch (error) {
      // It lies in a folder of somebody else's, or the disk is full.
      if (!(error instanceof Refusal)) throw error
    }
  }

  /** What a state belongs to: a place in this run, as this version of the lab steps it. */
  #nameOf(seq: number): string {
    return `${this.#run} ${seq}\n`
  }
}
