/**
 * Version vectors (Parker et al. 1983): the number of updates of each actor that a value has seen. Plain data with its
 * actors sorted, so that equal vectors give equal JSON. An absent actor counts as 0.
 */
export type VersionVector = { readonly [actor: string]: number }

export const emptyVector: VersionVector = {}

/** True when `a` has seen all that `b` has: it is equal or later. */
export function descends(a: VersionVector, b: VersionVector): boolean {
  return Object.keys(b).every((actor) => countOf(a, actor) >= countOf(b, actor))
}

/** The join: the least vector that descends from both. */
export function mergeVectors(a: VersionVector, b: VersionVector): VersionVector {
  const counts = new Map(Object.entries(a))
  for (const [actor, count] of Object.entries(b)) counts.set(actor, Math.max(counts.get(actor) ?? 0, count))
  return sorted(counts)
}

/** The vector after one more update by this actor. */
export function incrementVector(vector: VersionVector, actor: string): VersionVector {
  return sorted(new Map([...Object.entries(vector), [actor, countOf(vector, actor) + 1]]))
}

/** The number of the actor's updates that the vector has seen. */
export function countOf(vector: VersionVector, actor: string): number {
  return vector[actor] ?? 0
}

/** The paper's notation: `[Sx,2][Sy,1]`; `[]` for the empty vector. */
export function vectorText(vector: VersionVector): string {
  const parts = Object.keys(vector)
    .sort()
    .map((actor) => `[${actor},${countOf(vector, actor)}]`)
  return parts.length === 0 ? '[]' : parts.join('')
}

function sorted(counts: ReadonlyMap<string, number>): VersionVector {
  return Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** The total of all counts. */
export function sumOf(vector: VersionVector): number {
  return Object.values(vector).reduce((sum, count) => sum + count, 0)
}
