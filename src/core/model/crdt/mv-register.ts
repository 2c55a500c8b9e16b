import type { Json } from '../../base/json.ts'
import { mergeVectors, type VersionVector } from '../algorithms/version-vector.ts'
import { isCovered, sortedEntries, withDot, type Dot, type DotStore } from './dot-store.ts'

/**
 * Multi-value register: concurrent versions are kept as siblings until a write supersedes them all (Shapiro et al.
 * 2011, 3.2.2; Dynamo 4.4; one dot for each version as in Preguiça et al. 2012). Replicas are merged by
 * `mergeStores`.
 */
export type MvRegister = DotStore<Json>

/** Writes a version that replaces exactly the versions in `covers`. */
export function writeVersion(
  register: MvRegister,
  dot: Dot,
  { value, covers }: { value: Json; covers: VersionVector },
): MvRegister {
  if (isCovered(register.context, dot))
    return { ...register, context: mergeVectors(register.context, covers) }
  const concurrent = Object.entries(register.entries).filter(([entryDot]) => !isCovered(covers, entryDot))
  return {
    entries: sortedEntries([...concurrent, [dot, value]]),
    context: withDot(mergeVectors(register.context, covers), dot),
  }
}

export function versionsOf(register: MvRegister): Json[] {
  return Object.values(register.entries)
}
