/**
 * Values with dotted version vectors (Preguiça, Baquero and others 2012). Each write has a unique dot (actor,
 * count) apart from its causal past, so two writes through one actor can be concurrent.
 *
 * Invariant: a replica that has seen dot (a, n), as a live or replaced value, has seen all dots of `a` below n.
 * Sibling sets are therefore always transferred whole.
 */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { countOf, emptyVector, incrementVector, mergeVectors, type VersionVector } from './version-vector.ts'

export type Dot = readonly [actor: string, count: number]

export interface Version {
  readonly dot: Dot
  /** The writer's causal context. This version replaces everything in it. */
  readonly past: VersionVector
  readonly value: Json
  /** The timestamp for last-writer-wins. It increases along every causal chain of writes. */
  readonly stamp: number
  /**
   * Set if no disk has the value any more. The version keeps its dot reserved, and represents its actor's earlier
   * versions that were lost with it. The value is `void` if none of these versions was acknowledged, and `lost` if any
   * may have been.
   */
  readonly gone?: 'void' | 'lost'
}

/** Mutually concurrent versions, sorted by dot. */
export type Siblings = readonly Version[]

/** The version's vector clock in the sense of Dynamo's paper: its past and itself. */
export function vectorOf({ dot: [actor, count], past }: Version): VersionVector {
  return mergeVectors(past, { [actor]: count })
}

/** The causal context of a reader of these versions, for its next write. */
export function contextOf(siblings: Siblings): VersionVector {
  const counts = new Map<string, number>()
  for (const { dot, past } of siblings)
    for (const [actor, count] of [...Object.entries(past), dot])
      counts.set(actor, Math.max(counts.get(actor) ?? 0, count))
  return mergeVectors(emptyVector, Object.fromEntries(counts))
}

/** The versions of both that no other version supersedes. Commutative, associative, idempotent. */
export function mergeSiblings(a: Siblings, b: Siblings): Siblings {
  // The common case: one version, on one side or on both.
  const only = a.length === 0 || a[0] === b[0] ? b : b.length === 0 ? a : null
  if (only?.length === 1 && a.length <= 1 && !includes(only[0]!.past, only[0]!.dot)) return only
  const all = new Map<string, Version>()
  for (const version of [...a, ...b]) {
    const name = dotText(version.dot)
    // For the same dot, a recovered value takes precedence over `lost`, and `lost` over `void`.
    if (version.gone === undefined || !all.has(name) || all.get(name)!.gone === 'void') all.set(name, version)
  }
  const isReplaced = includedInAny([...all.values()].map(({ past }) => past))
  return [...all.keys()]
    .sort()
    .map((name) => all.get(name)!)
    .filter(({ dot }) => !isReplaced(dot))
}

/** Tests whether any of the vectors includes a dot. Blind writes leave hundreds of siblings, so each actor is looked up once. */
function includedInAny(vectors: readonly VersionVector[]): (dot: Dot) => boolean {
  const highest = new Map<string, number>()
  return ([actor, count]) => {
    return (
      highest.getOrInsertComputed(actor, () =>
        vectors.reduce(
          (most, vector) => (countOf(vector, actor) > most ? countOf(vector, actor) : most),
          -Infinity,
        ),
      ) >= count
    )
  }
}

/** Returns the siblings after a write with causal context `context`, coordinated by an actor that holds `stored`. */
export function writeOver(
  stored: Siblings,
  { actor, context, value, nowUs }: { actor: string; context: VersionVector; value: Json; nowUs: number },
): { readonly siblings: Siblings; readonly version: Version } {
  const count = countOf(incrementVector(mergeVectors(contextOf(stored), context), actor), actor)
  const stamp = Math.max(nowUs, ...stored.map((version) => version.stamp + 1))
  const version: Version = { dot: [actor, count], past: context, value, stamp }
  return { siblings: mergeSiblings(stored, [version]), version }
}

/** Whether these versions contain that write, or one that supersedes or represents it. */
export function hasSeen(siblings: Siblings, dot: Dot): boolean {
  return siblings.some(
    (version) =>
      (version.dot[0] === dot[0] && version.dot[1] === dot[1]) ||
      includes(version.gone === undefined ? version.past : vectorOf(version), dot),
  )
}

/** Whether `siblings` has seen every version of `other`. */
export function covers(siblings: Siblings, other: Siblings): boolean {
  const held = new Set(siblings)
  return other.every((version) => held.has(version) || hasSeen(siblings, version.dot))
}

/** The versions whose values still exist. */
export function withValues(siblings: Siblings): Siblings {
  return siblings.filter(({ gone }) => gone === undefined)
}

/** Whether the value of a possibly acknowledged version has been lost. */
export function hasLoss(siblings: Siblings): boolean {
  return siblings.some(({ gone }) => gone === 'lost')
}

/** The last-writer-wins choice: the highest timestamp, with the highest dot as tie-breaker. */
export function lastWriter(siblings: Siblings): Version | null {
  return siblings.reduce<Version | null>(
    (last, version) => (last === null || version.stamp >= last.stamp ? version : last),
    null,
  )
}

export function dotText([actor, count]: Dot): string {
  return `${actor}:${String(count).padStart(9, '0')}`
}

/** A cache: versions and sibling sets are immutable, and are serialized often. */
const texts = new WeakMap<Siblings | Version, string>()

/** A canonical text, equal for equal sets of versions. */
export function siblingsText(siblings: Siblings): string {
  return texts.getOrInsertComputed(siblings, () => `[${siblings.map(versionText).join(',')}]`)
}

function versionText(version: Version): string {
  return texts.getOrInsertComputed(version, () => canonicalJson(version as unknown as Json))
}

function includes(vector: VersionVector, [actor, count]: Dot): boolean {
  return countOf(vector, actor) >= count
}
