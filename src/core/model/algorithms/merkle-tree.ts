/**
 * A Merkle tree over leaves that hold keys: two replicas compare hashes from the root down and look only where they
 * differ (Merkle 1987; Dynamo, section 4.7). Binary and complete: node 1 is the root, node i has the children 2i
 * and 2i + 1, and the leaves are at 2^depth and after.
 */
import { assert } from '../../base/assert.ts'
import { hashOf } from '../../base/hash.ts'
import { ringPositionOf, ringSize } from './hash-ring.ts'

export interface MerkleTree {
  readonly depth: number
  /** The hashes, indexed by node number. Index 0 is unused. */
  readonly hashes: readonly string[]
}

/** One key of a leaf and the digest of what is stored under it. */
export type KeyDigest = readonly [key: string, digest: string]

/** A tree of 2^depth leaves, each with the keys that `leafOf` gives it. */
export function merkleTree(
  digests: readonly KeyDigest[],
  depth: number,
  leafOf: (key: string) => number = (key) => leafOfKey(key, depth),
): MerkleTree {
  const count = 2 ** depth
  const leaves = Array.from({ length: count }, (): string[] => [])
  for (const [key, digest] of digests) {
    const leaf = leafOf(key)
    assert(leaf >= 0 && leaf < count, `Key ${key} is put into leaf ${leaf} of ${count}.`)
    leaves[leaf]!.push(`${JSON.stringify(key)}:${digest}`)
  }
  const hashes = new Array<string>(2 * count).fill('')
  leaves.forEach(
    (keys, leaf) => (hashes[count + leaf] = keys.length === 0 ? '' : hashOf(keys.sort().join('|'))),
  )
  for (let i = count - 1; i >= 1; i--) {
    const children = `${hashes[2 * i]!}+${hashes[2 * i + 1]!}`
    hashes[i] = children === '+' ? '' : hashOf(children)
  }
  return { depth, hashes }
}

/** The leaf of a key in a tree of that depth: keys are spread as on a hash ring. */
export function leafOfKey(key: string, depth: number): number {
  return Math.floor(ringPositionOf(key) / (ringSize / 2 ** depth))
}

export function hashAt(tree: MerkleTree, node: number): string {
  const hash = tree.hashes[node]
  assert(hash !== undefined && node >= 1, `A tree of depth ${tree.depth} has no node ${node}.`)
  return hash
}

/** The leaf index of a tree node, or null for an inner node. */
export function leafAt({ depth }: MerkleTree, node: number): number | null {
  return node >= 2 ** depth ? node - 2 ** depth : null
}
