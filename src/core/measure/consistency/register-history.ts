import { countWhile } from '../../base/count-while.ts'
import type { Json } from '../../base/json.ts'
import { mapKeyOf, type MapKey } from '../../base/map-key.ts'
import type { Access, Call, KeyHistory, Loss, Observation, ReplicaEvidence } from './key-history.ts'

/** One write of a value. */
interface Version {
  readonly write: Pick<Call, 'returnUs' | 'hasFailed'>
  /**
   * The time at which a read first returned the value. The write had taken effect by then, even if it is never
   * acknowledged.
   */
  seenUs: number
  /** The compare-and-set that replaced it. */
  replacedBy: Call | null
}

interface RegisterRead extends Observation {
  /** The latest time at which the returned value may have been written. */
  readonly writtenByUs: number
  readonly replacedBy: Call | null
  /** The write of the returned value, if there was only one. */
  readonly source: Version['write'] | null
}

/**
 * A register. A read misses a write if that write precedes the read and is provably newer than the returned value: it
 * was invoked after every write of that value had taken effect, or it is a compare-and-set from that value.
 */
export class RegisterHistory implements KeyHistory<RegisterRead> {
  readonly #versions = new Map<MapKey, Version[]>()
  /** In order of acknowledgement, each with the latest invocation up to it, which allows a binary search. */
  readonly #acknowledged: { readonly write: Call; readonly callUsMax: number }[] = []
  /** The last invoked stale read of each value. It misses every write that the earlier reads of that value miss. */
  readonly #staleReads = new Map<number, RegisterRead>()

  constructor() {
    this.#addVersion(null, { returnUs: -Infinity, hasFailed: false })
  }

  invoke(access: Access, call: Call): boolean {
    if (access.f !== 'write' && access.f !== 'cas') return access.f === 'read'
    this.#addVersion(access.f === 'cas' ? access.to : access.value, call)
    return true
  }

  complete(access: Access, call: Call, result: Json): RegisterRead | null {
    if (call.hasFailed) return null
    if (access.f === 'read') return this.#observe(result, call, null)
    const callUsMax = Math.max(call.callUs, this.#acknowledged.at(-1)?.callUsMax ?? 0)
    this.#acknowledged.push({ write: call, callUsMax })
    return access.f === 'cas' ? this.#observe(access.from, call, call) : null
  }

  loss(finalReads: readonly RegisterRead[], { isRolledBack, retentionOf }: ReplicaEvidence): Loss {
    const staleReads = [...this.#staleReads.values()]
    const isLost = (write: Call): boolean => {
      const retention = retentionOf(write)
      if (retention === 'kept') return false
      if (retention === 'discarded') return true
      const later = finalReads.filter(({ read }) => write.returnUs < read.callUs)
      if (later.length > 0 && later.every((read) => misses(read, write))) return true
      // A deposed leader may still return the write. It is lost unless a later write has replaced it.
      if (retention === 'gone' && later.some(({ source }) => source === write)) return true
      return isRolledBack?.(write) === true && staleReads.some((read) => misses(read, write))
    }
    return { calls: this.#acknowledged.map(({ write }) => write).filter(isLost) }
  }

  #addVersion(value: Json, write: Version['write']): void {
    const key = mapKeyOf(value)
    this.#versions.set(key, [
      ...(this.#versions.get(key) ?? []),
      { write, seenUs: Infinity, replacedBy: null },
    ])
  }

  #observe(value: Json, read: Call, replacer: Call | null): RegisterRead {
    const sources = (this.#versions.get(mapKeyOf(value)) ?? []).filter(({ write }) => !write.hasFailed)
    // A value that nobody wrote is corrupt, not stale.
    let writtenByUs = sources.length === 0 ? Infinity : -Infinity
    for (const { write, seenUs } of sources)
      writtenByUs = Math.max(writtenByUs, Math.min(write.returnUs, seenUs))
    const soleSource = sources.length === 1 ? sources[0]! : null
    const replacedBy = soleSource?.replacedBy ?? null
    if (soleSource !== null) {
      soleSource.seenUs = Math.min(soleSource.seenUs, read.returnUs)
      soleSource.replacedBy ??= replacer
    }
    const newer =
      this.#acknowledged[countWhile(this.#acknowledged, (entry) => entry.callUsMax <= writtenByUs)]
    const sinceUs = Math.min(newer?.write.returnUs ?? Infinity, replacedBy?.returnUs ?? Infinity)
    const isStale = sinceUs < read.callUs
    const source = soleSource?.write ?? null
    const observation = { read, writtenByUs, replacedBy, source, staleSinceUs: isStale ? sinceUs : null }
    if (isStale && read.callUs > (this.#staleReads.get(writtenByUs)?.read.callUs ?? -1))
      this.#staleReads.set(writtenByUs, observation)
    return observation
  }
}

function misses({ read, writtenByUs, replacedBy }: RegisterRead, write: Call): boolean {
  return write.returnUs < read.callUs && (writtenByUs < write.callUs || write === replacedBy)
}
