import type { FaultKind } from '../../model/fault.ts'
import type { AdminCommand } from '../../model/input.ts'
import type { FaultDefinition } from './fault-definition.ts'
import * as listed from './list.ts'

const kinds: { readonly [K in FaultKind]: FaultDefinition<K> } = listed

/** The default kinds of random fault schedules. Known seeds depend on this list and its order, so it must not change. */
export const stormKinds: readonly FaultKind[] = [
  'crash',
  'pause',
  'wipe',
  'partition',
  'loss',
  'delay',
  'duplicate',
  'reorder',
  'transfer-leadership',
  'add-member',
  'add-learner',
  'remove-member',
  'promote',
  'byzantine',
  'clock',
]

export const faultKinds: readonly FaultKind[] = [
  ...new Set([...stormKinds, ...(Object.keys(kinds) as FaultKind[]).sort()]),
]

/** The disk faults other than a complete wipe. */
export const diskFaults = faultKinds.filter((kind) => kinds[kind].group === 'disk' && kind !== 'wipe')

/** Whether the fault changes data that was already durable. */
export function isDamaging({ kind }: { readonly kind: FaultKind }): boolean {
  return kinds[kind].damage !== undefined
}

/** The definition of a fault kind. The caller must pass it only faults of that kind. */
export function kindOfFault(kind: FaultKind): FaultDefinition {
  return kinds[kind] as FaultDefinition
}

/** Like `kindOfFault`, for a name from a trace, which may be any string. */
export function findFaultKind(name: string): FaultDefinition | undefined {
  return faultKinds.includes(name as FaultKind) ? kindOfFault(name as FaultKind) : undefined
}

/** Whether a fault of this kind, named as in a trace, acts only at its start. */
export function isInstant(name: string): boolean {
  const kind = findFaultKind(name)
  return kind?.isInstant === true || kind?.command !== undefined
}

/** Whether the fault applies to a protocol that supports these operator commands. An external system lists its faults itself. */
export function isFaultSupported(
  kind: FaultKind,
  administers: readonly AdminCommand['kind'][] = [],
): boolean {
  const { command, needsAdapter } = kinds[kind]
  return needsAdapter !== true && (command === undefined || administers.includes(command))
}
