import { countOf, mergeVectors, type VersionVector } from '../algorithms/version-vector.ts'

/** The unique id of an update: its actor and that actor's counter, such as `n2@0#7`. */
export type Dot = string

export function dotOf(actor: string, counter: number): Dot {
  return `${actor}#${counter}`
}

function dotParts(dot: Dot): { readonly actor: string; readonly counter: number } {
  const at = dot.lastIndexOf('#')
  return { actor: dot.slice(0, at), counter: Number(dot.slice(at + 1)) }
}

/** Orders dots by actor, then by counter. Any total order works if all replicas use the same. */
function compareDots(a: Dot, b: Dot): number {
  const [first, other] = [dotParts(a), dotParts(b)]
  if (first.actor !== other.actor) return first.actor < other.actor ? -1 : 1
  return first.counter - other.counter
}

/** Whether a replica with this context has seen the update, even if it was later replaced or removed. */
export function isCovered(context: VersionVector, dot: Dot): boolean {
  const { actor, counter } = dotParts(dot)
  return countOf(context, actor) >= counter
}

/** The context extended by one update. */
export function withDot(context: VersionVector, dot: Dot): VersionVector {
  const { actor, counter } = dotParts(dot)
  return mergeVectors(context, { [actor]: counter })
}

/**
 * The live updates, and a causal context of all updates seen. An update that is in the context but not in the
 * entries was replaced or removed, so no tombstones are needed (Almeida, Shoker, Baquero 2018, causal CRDTs).
 * Invariant: the context covers every entry.
 */
export interface DotStore<V> {
  readonly entries: { readonly [dot: Dot]: V }
  readonly context: VersionVector
}

export const emptyStore: DotStore<never> = { entries: {}, context: {} }

/** Keeps the entries that both stores have, and those that one has and the other has never seen. */
export function mergeStores<V>(a: DotStore<V>, b: DotStore<V>): DotStore<V> {
  const merged = [...survivingEntries(a, b), ...survivingEntries(b, a).filter(([dot]) => !(dot in a.entries))]
  return { entries: sortedEntries(merged), context: mergeVectors(a.context, b.context) }
}

function survivingEntries<V>(first: DotStore<V>, other: DotStore<V>): [Dot, V][] {
  return Object.entries(first.entries).filter(
    ([dot]) => dot in other.entries || !isCovered(other.context, dot),
  )
}

/** A canonical order, so that equal stores serialize equally. */
export function sortedEntries<V>(entries: readonly [Dot, V][]): { readonly [dot: Dot]: V } {
  return Object.fromEntries([...entries].sort(([a], [b]) => compareDots(a, b)))
}
