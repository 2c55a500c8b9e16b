/**
 * Consistent hashing (Karger et al. 1997): nodes own points on a ring of 2^32 positions. A key belongs to the first
 * point at or after its position, clockwise, wrapping around at the top.
 */
import { countWhile } from '../../base/count-while.ts'
import { assert } from '../../base/assert.ts'
import { textHash } from '../../base/hash.ts'

export const ringSize = 2 ** 32

export interface RingPoint {
  /** From 0 to `ringSize` - 1. */
  readonly position: number
  readonly owner: string
}

/** Points in ascending order of position, no two at the same position. */
export type HashRing = readonly RingPoint[]

/** The position of a key or virtual node on the ring, uniformly distributed. */
export function ringPositionOf(text: string): number {
  if (cachedPositions.size > cachedPositionsMax) cachedPositions.clear()
  return cachedPositions.getOrInsertComputed(text, () => hashedPosition(text))
}

const cachedPositions = new Map<string, number>()
const cachedPositionsMax = 10_000

function hashedPosition(text: string): number {
  const hash = textHash()
  hash.add(text)
  let position = parseInt(hash.digest().slice(0, 8), 16) ^ parseInt(hash.digest().slice(8), 16)
  // Murmur3's finalizer: neighbouring names must not be neighbours on the ring.
  position = Math.imul(position ^ (position >>> 16), 0x85ebca6b)
  position = Math.imul(position ^ (position >>> 13), 0xc2b2ae35)
  return (position ^ (position >>> 16)) >>> 0
}

/** A ring on which every owner has that many points (virtual nodes). The same owners give the same ring. */
export function ringOf(owners: readonly string[], pointsPerOwner: number): HashRing {
  assert(pointsPerOwner >= 1, `A ring needs at least one point an owner, not ${pointsPerOwner}.`)
  const points = owners.flatMap((owner) =>
    Array.from({ length: pointsPerOwner }, (_, i) => ({ position: ringPositionOf(`${owner}#${i}`), owner })),
  )
  points.sort((a, b) => a.position - b.position || (a.owner < b.owner ? -1 : 1))
  return points.filter((point, i) => i === 0 || point.position !== points[i - 1]!.position)
}

/** The index of the point that a position belongs to. */
export function pointAt(ring: HashRing, position: number): number {
  const index = countWhile(ring, (point) => point.position < position)
  return index === ring.length ? 0 : index
}

/** The first `count` distinct owners clockwise from a position, or all owners if there are fewer. */
export function distinctOwners(ring: HashRing, position: number, count: number): string[] {
  const owners: string[] = []
  const first = pointAt(ring, position)
  for (let i = 0; i < ring.length && owners.length < count; i++) {
    const { owner } = ring[(first + i) % ring.length]!
    if (!owners.includes(owner)) owners.push(owner)
  }
  return owners
}

/** Returns the fraction of the ring, from 0 to 1, that each owner is responsible for. */
export function ringShares(ring: HashRing): Map<string, number> {
  const fractions = new Map<string, number>()
  ring.forEach(({ position, owner }, i) => {
    const before = i === 0 ? ring.at(-1)!.position - ringSize : ring[i - 1]!.position
    fractions.set(owner, (fractions.get(owner) ?? 0) + (position - before) / ringSize)
  })
  return fractions
}
