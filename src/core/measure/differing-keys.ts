import { canonicalJson } from '../base/canonical-json.ts'
import type { NodeView } from '../model/display/node-view.ts'

/**
 * The number of keys for which two replicas hold different values. A node without the key is ignored, because in
 * many protocols it is not meant to have it.
 */
export function differingKeys(stores: readonly NodeView['store'][]): number {
  const values = new Map<string, Set<string>>()
  for (const [key, value] of stores.flatMap((store) => Object.entries(store)))
    values.set(key, (values.get(key) ?? new Set<string>()).add(canonicalJson(value)))
  return [...values.values()].filter(({ size }) => size > 1).length
}
