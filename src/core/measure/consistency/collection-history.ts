import type { Json } from '../../base/json.ts'
import { mapKeyOf, type MapKey } from '../../base/map-key.ts'
import type { Access, Call, KeyHistory, Loss, Observation, ReplicaEvidence } from './key-history.ts'

/** Selects which of the final reads after a write must miss the write for it to count as lost. */
export type LossRule = 'every' | 'any' | 'last'

interface Element {
  readonly additions: Call[]
  /** The removals of the element. `successor` is the sibling that a put wrote in its place. */
  readonly removals: { readonly call: Call; readonly successor: Element | null }[]
  /** The latest read that returned the element. This avoids building a set for each read. */
  lastReadBy: Call | null
}

interface CollectionRead extends Observation {
  readonly missed: ReadonlySet<Call>
}

/**
 * A set, a list, or the siblings of a key, where a put adds its value and removes those it had read. A read misses an
 * addition if the element is absent and nobody may have removed it, and a removal if the element is still present.
 */
export class CollectionHistory implements KeyHistory<CollectionRead> {
  readonly #rule: LossRule
  readonly #elements = new Map<MapKey, Element>()
  /** Elements without an acknowledged removal: only these can be missing. */
  readonly #live = new Set<Element>()
  readonly #everMissed = new Set<Call>()

  constructor(rule: LossRule) {
    this.#rule = rule
  }

  invoke(access: Access, call: Call): boolean {
    if (access.f === 'add') this.#element(access.element).additions.push(call)
    else if (access.f === 'append' || access.f === 'put') this.#element(access.value).additions.push(call)
    else if (access.f !== 'remove') return isRead(access)
    const successor = access.f === 'put' ? this.#element(access.value) : null
    for (const value of removedBy(access)) this.#element(value).removals.push({ call, successor })
    return true
  }

  complete(access: Access, call: Call, result: Json): CollectionRead | null {
    if (call.hasFailed) return null
    for (const value of removedBy(access)) this.#live.delete(this.#element(value))
    if (!isRead(access)) return null
    const values =
      access.f === 'read-siblings' ? (result as { values?: Json } | null)?.values : (result ?? [])
    return Array.isArray(values) ? this.#observe(values, call) : null
  }

  loss(finalReads: readonly CollectionRead[], { isRolledBack, retentionOf }: ReplicaEvidence): Loss {
    if (finalReads.length === 0 && isRolledBack === null) return { calls: [] }
    const isMissedAtEnd = (write: Call): boolean => {
      const later = finalReads.filter(({ read }) => write.returnUs < read.callUs)
      const deciding = this.#rule === 'last' ? later.slice(-1) : later
      const missing = deciding.filter(({ missed }) => missed.has(write)).length
      return missing > 0 && (this.#rule === 'any' || missing === deciding.length)
    }
    const missed = [...this.#everMissed].filter(
      (write) => retentionOf(write) !== 'kept' && (isMissedAtEnd(write) || isRolledBack?.(write) === true),
    )
    // A deposed leader may still return an element that the others lack.
    const gone = [...this.#live]
      .filter(({ removals }) => removals.every(({ call }) => call.hasFailed))
      .flatMap(({ additions }) => (additions.length === 1 ? additions : []))
      .filter((write) => finalReads.length > 0 && write.returnUs < Infinity && retentionOf(write) === 'gone')
    return { calls: [...new Set([...missed, ...gone])] }
  }

  #element(value: Json): Element {
    const key = mapKeyOf(value)
    let element = this.#elements.get(key)
    if (element === undefined) {
      this.#elements.set(key, (element = { additions: [], removals: [], lastReadBy: null }))
      this.#live.add(element)
    }
    return element
  }

  #observe(values: readonly Json[], read: Call): CollectionRead {
    const removed: Element[] = []
    for (const value of values) {
      const element = this.#elements.get(mapKeyOf(value))
      if (element === undefined) continue
      element.lastReadBy = read
      // An element that was added twice may be present again because of the second addition.
      if (element.removals.length > 0 && element.additions.length === 1) removed.push(element)
    }
    const missed = new Set<Call>()
    for (const { removals } of removed)
      for (const { call, successor } of removals)
        if (call.returnUs < read.callUs && successor?.lastReadBy !== read) missed.add(call)
    for (const { lastReadBy, additions, removals } of this.#live) {
      if (lastReadBy === read || removals.some(({ call }) => !call.hasFailed)) continue
      for (const call of additions) if (call.returnUs < read.callUs) missed.add(call)
    }
    let sinceUs = Infinity
    for (const write of missed) {
      this.#everMissed.add(write)
      sinceUs = Math.min(sinceUs, write.returnUs)
    }
    return { read, missed, staleSinceUs: missed.size === 0 ? null : sinceUs }
  }
}

function isRead({ f }: Access): boolean {
  return f === 'read' || f.startsWith('read-')
}

function removedBy(access: Access): readonly Json[] {
  if (access.f === 'put') return access.over
  return access.f === 'remove' ? [access.element] : []
}
