/** The checkpoints of a saved run, inside its file. */
import { fileSize, joinPath } from '#platform/files.ts'
import { packValue, signedCacheAt, unpackValue } from '#platform/signed-cache.ts'
import { UserError } from '../../contract/user-error.ts'
import type { SavedReplayState } from '../../core/replay/replayer.ts'
import { appVersion, buildId } from '#platform/shipped.ts'
import type { SignedCache } from '../../platform/signed-cache.ts'
import type { Extra } from '../recording/run-content.ts'
import { writeExtras, type RunFile } from '../recording/run-file.ts'
import { thinned, type Checkpoint } from './checkpoints.ts'

/** Increment when the snapshot format changes, because builds with the same version can differ. */
const kind = 'state 8'
/** Saving adds checkpoints up to this fraction of the file's size. */
const savedFractionMax = 0.2

/** A file that is still being written has no checkpoints to read. */
type CachedFile = Pick<RunFile, 'record'> & Partial<Pick<RunFile, 'latestExtra' | 'allExtras'>>

/**
 * Checkpoints are written at saving and during long replays, and signed with this installation's key. A damaged one,
 * and one from another installation, version or run, is ignored. Nothing is cached in a read-only file.
 */
export class StateCache {
  readonly #file: CachedFile
  readonly #path: string
  readonly #run: string
  readonly #cache: SignedCache | null
  #pending: Extra[] = []

  /** `dataFolder` holds the signing key. */
  constructor(file: CachedFile, path: string, dataFolder: string) {
    const { id, fingerprint } = file.record
    this.#file = file
    this.#path = path
    this.#run = `${id} ${fingerprint} ${appVersion()} ${buildId()}`
    this.#cache = signedCacheAt(joinPath(dataFolder, 'kept-states.key'))
  }

  get all(): Checkpoint[] {
    return (this.#file.allExtras?.(kind) ?? []).flatMap((stored) => {
      const state = this.#unseal(stored)
      return state === null ? [] : { seq: stored.seq, atUs: stored.atUs, state }
    })
  }

  /** The latest state at or before that time. */
  before(timeUs: number): SavedReplayState | null {
    for (let untilUs = timeUs; untilUs >= 0;) {
      const stored = this.#file.latestExtra?.(kind, untilUs) ?? null
      if (stored === null || !Number.isSafeInteger(stored.atUs)) break
      const state = this.#unseal(stored)
      if (state !== null) return unpackValue(state) as SavedReplayState | null
      untilUs = stored.atUs - 1
    }
    return null
  }

  /** Serializes a state; `flush` writes it. */
  put(saved: SavedReplayState): void {
    const state = packValue(saved)
    if (state !== null) this.#add({ seq: saved.seq, atUs: saved.timeUs, state })
  }

  /** Writes some of the checkpoints that were taken during the run. */
  adopt(all: readonly Checkpoint[]): void {
    if (this.#cache === null) return
    for (const checkpoint of thinned(all, savedFractionMax * fileSize(this.#path))) this.#add(checkpoint)
    this.flush()
  }

  flush(): void {
    const pending = this.#pending
    this.#pending = []
    try {
      if (pending.length > 0) writeExtras(this.#path, kind, pending)
    } catch (error) {
      // The file is not writable, or the disk is full.
      if (!(error instanceof UserError)) throw error
    }
  }

  #add({ seq, atUs, state }: Checkpoint): void {
    if (this.#cache !== null && ArrayBuffer.isView(state))
      this.#pending.push({ seq, atUs, bytes: this.#cache.seal(this.#keyOf(seq, atUs), state) })
  }

  #unseal({ seq, atUs, bytes }: Extra): Uint8Array | null {
    return this.#cache?.unseal(this.#keyOf(seq, atUs), bytes) ?? null
  }

  /** The cache key: the run, the position in it, and the version that replayed it. */
  #keyOf(seq: number, atUs: number): string {
    return `${this.#run} ${seq} ${atUs}\n`
  }
}
