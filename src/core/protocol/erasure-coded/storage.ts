/** A node as the holder of fragments: the server of CAS (Cadambe et al., section 4), with garbage collection. */
import { unreachable } from '../../base/unreachable.ts'
import { hashOf } from '../../base/hash.ts'
import type { Json } from '../../base/json.ts'
import { note, persist } from '../_parts/effects.ts'
import { compareTags, fragmentWith, highestTag, isIntact, type Fragment } from './fragments.ts'
import type { Label, MessageOf } from './messages.ts'
import { indexOf, shareOf, type ErasureNode, type Share } from './state.ts'

export type StorageRequest = MessageOf<'Query' | 'PreWrite' | 'Finalize' | 'Get'>
export type StorageResponse = MessageOf<'Queried' | 'PreWritten' | 'Finalized' | 'Got'>

/** Serves a coordinator's request. Null: a fragment was corrupted in flight, so the coordinator must send it again. */
export function serve(node: ErasureNode, request: StorageRequest): StorageResponse | null {
  const { id, key } = request
  const { isMember } = node
  const share = shareOf(node, key)
  switch (request.type) {
    case 'Query': {
      // Versions that were never finalized count too, so that the new version makes them garbage.
      const highest = highestTag([share.finalized, ...share.fragments.map(({ tag }) => tag)])
      return { type: 'Queried', id, highest, isMember }
    }
    case 'PreWrite':
      if (!isIntact(key, indexOf(node, node.self), request.fragment)) return null
      storeFragment(node, key, request.fragment)
      return { type: 'PreWritten', id, key, tag: request.fragment.tag }
    case 'Finalize':
      adoptLabel(node, key, { finalized: request.tag, isSettled: false })
      return { type: 'Finalized', id, key, tag: request.tag }
    case 'Get':
      return { type: 'Got', id, ...share, isMember }
    default:
      return unreachable(request)
  }
}

/** EC-2: a new fragment is stored beside the earlier ones. */
export function storeFragment(node: ErasureNode, key: string, fragment: Fragment): void {
  const share = shareOf(node, key)
  const isGarbage = share.isSettled && compareTags(fragment.tag, share.finalized) < 0
  if (isGarbage || fragmentWith(share.fragments, fragment.tag) !== undefined) return
  const earlier = node.rules.keepsEarlierVersions ? share.fragments : []
  persistShare(node, key, { ...share, fragments: [...earlier, fragment] })
}

/** Labels only advance. EC-6: a settled version makes the fragments of earlier ones garbage. */
export function adoptLabel(node: ErasureNode, key: string, { finalized, isSettled }: Label): void {
  const share = shareOf(node, key)
  const order = compareTags(finalized, share.finalized)
  if (order < 0 || (order === 0 && (share.isSettled || !isSettled))) return
  const fragments = share.fragments.filter(({ tag }) => !isSettled || compareTags(tag, finalized) >= 0)
  if (order > 0) node.unrecoverable.delete(key)
  persistShare(node, key, { finalized, isSettled, fragments })
}

function persistShare(node: ErasureNode, key: string, share: Share): void {
  node.shares.set(key, share)
  persist(node, [{ kind: 'put', table: 'fragments', key, value: rowOf(key, share) }])
  if (isIncomplete(share)) node.missing.add(key)
  else {
    node.missing.delete(key)
    node.unrecoverable.delete(key)
  }
  if (!node.isRepairing || node.missing.size > 0) return
  node.isRepairing = false
  note(node, { kind: 'whole' })
}

export function isIncomplete({ finalized, fragments }: Share): boolean {
  return finalized !== null && fragmentWith(fragments, finalized) === undefined
}

/** A share as it is stored. The label has a checksum of its own, so it can outlive a corrupt fragment. */
export function rowOf(key: string, { finalized, isSettled, fragments }: Share): Json {
  return { finalized, isSettled, checksum: hashOf(JSON.stringify([key, finalized, isSettled])), fragments }
}

/** The intact part of a row, or null if its label is corrupt. */
export function parseRow(key: string, index: number, row: Json): Share | null {
  const { finalized, isSettled, checksum, fragments } = (row ?? {}) as Share & { checksum: string }
  if (checksum !== hashOf(JSON.stringify([key, finalized, isSettled]))) return null
  const stored: readonly Json[] = Array.isArray(fragments) ? fragments : []
  return { finalized, isSettled, fragments: stored.filter((fragment) => isIntact(key, index, fragment)) }
}
