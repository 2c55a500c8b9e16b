/**
 * Stores checkpoints inside a saved run's file, so that a later look at the run need not replay it from the start. A
 * checkpoint is the state of a replay, or of the measures, after some event. The file keeps them as extras: rows beside
 * the trace that can be added at any time.
 */
import { fileSize, joinPath } from '#platform/files.ts'
import { packValue, signedCacheAt, unpackValue } from '#platform/signed-cache.ts'
import { UserError } from '../../contract/user-error.ts'
import type { SavedReplayState } from '../../core/replay/replayer.ts'
import { appVersion, buildId } from '#platform/shipped.ts'
import type { SignedCache } from '../../platform/signed-cache.ts'
import type { Extra } from '../recording/run-content.ts'
import { writeExtras, type RunFile } from '../recording/run-file.ts'
import { thinned, type Checkpoint } from './checkpoints.ts'
import type { MeasuredPrefix, MeasuresCheckpoint } from './kept-measures.ts'

/**
 * The labels of the two kinds of extras, each with the version of its format. Increment that number when the format
 * changes, because builds with the same app version can differ.
 */
const kinds = { replay: 'state 9', measures: 'state measures 1' }
/** Saving adds checkpoints up to these fractions of the file's size. */
const savedFractionMax = { replay: 0.2, measures: 0.1 }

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
  readonly #pending: Checkpoint[] = []

  /** `dataFolder` holds the signing key. */
  constructor(file: CachedFile, path: string, dataFolder: string) {
    const { id, fingerprint } = file.record
    this.#file = file
    this.#path = path
    this.#run = `${id} ${fingerprint} ${appVersion()} ${buildId()}`
    this.#cache = signedCacheAt(joinPath(dataFolder, 'kept-states.key'))
  }

  get all(): Checkpoint[] {
    return this.#read(kinds.replay)
  }

  get measures(): MeasuresCheckpoint[] {
    return this.#read(kinds.measures)
  }

  /** The latest state at or before that time. */
  before(timeUs: number): SavedReplayState | null {
    for (let untilUs = timeUs; untilUs >= 0;) {
      const stored = this.#file.latestExtra?.(kinds.replay, untilUs) ?? null
      if (stored === null || !Number.isSafeInteger(stored.atUs)) break
      const state = this.#unseal(kinds.replay, stored)
      if (state !== null) return unpackValue(state) as SavedReplayState | null
      // Its signature does not match, so the one before it is tried.
      untilUs = stored.atUs - 1
    }
    return null
  }

  /** Serializes a state; `flush` writes it. */
  put(saved: SavedReplayState): void {
    const state = packValue(saved)
    if (state !== null) this.#pending.push({ seq: saved.seq, atUs: saved.timeUs, state })
  }

  /** Writes the checkpoints that were taken during the run, thinned out to their share of the file's size. */
  adopt(states: readonly Checkpoint[], measures: readonly MeasuresCheckpoint[] = []): void {
    const bytes = fileSize(this.#path)
    this.#write(kinds.replay, thinned(states, savedFractionMax.replay * bytes))
    this.#write(kinds.measures, thinned(measures, savedFractionMax.measures * bytes))
  }

  putMeasures(prefix: MeasuredPrefix): void {
    const state = packValue(prefix)
    if (state !== null) this.#write(kinds.measures, [{ seq: prefix.seq, atUs: prefix.timeUs, state }])
  }

  flush(): void {
    this.#write(kinds.replay, this.#pending.splice(0))
  }

  #write(kind: string, checkpoints: readonly Checkpoint<unknown>[]): void {
    const cache = this.#cache
    if (cache === null) return
    const extras = checkpoints.flatMap(({ seq, atUs, state }) =>
      ArrayBuffer.isView(state)
        ? { seq, atUs, bytes: cache.seal(this.#keyOf(kind, seq, atUs), state as Uint8Array) }
        : [],
    )
    try {
      if (extras.length > 0) writeExtras(this.#path, kind, extras)
    } catch (error) {
      // The file is not writable, or the disk is full.
      if (!(error instanceof UserError)) throw error
    }
  }

  #read(kind: string): Checkpoint<never>[] {
    return (this.#file.allExtras?.(kind) ?? []).flatMap((stored) => {
      const state = this.#unseal(kind, stored)
      return state === null ? [] : { seq: stored.seq, atUs: stored.atUs, state }
    })
  }

  #unseal(kind: string, { seq, atUs, bytes }: Extra): Uint8Array | null {
    return this.#cache?.unseal(this.#keyOf(kind, seq, atUs), bytes) ?? null
  }

  /** The cache key: the run, the version that replayed it, the format, and the position in the run. */
  #keyOf(kind: string, seq: number, atUs: number): string {
    return `${this.#run} ${kind} ${seq} ${atUs}\n`
  }
}
