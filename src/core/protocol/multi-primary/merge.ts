/** Conflict resolution: applying an update to a replica's state, and merging two states. */
import { assert } from '../../base/assert.ts'
import { unreachable } from '../../base/unreachable.ts'
import { dotOf, emptyStore, type Dot } from '../../model/crdt/dot-store.ts'
import type { LwwRegister } from '../../model/crdt/lww-register.ts'
import { writeVersion, type MvRegister } from '../../model/crdt/mv-register.ts'
import { addElement, removeElement, type OrSet } from '../../model/crdt/or-set.ts'
import { mergeCounters, zeroCounter, type PnCounter } from '../../model/crdt/pn-counter.ts'
import { mergeVectors, type VersionVector } from '../../model/algorithms/version-vector.ts'
import { note } from '../_parts/effects.ts'
import type { Update } from './messages.ts'
import type { Rules } from './mutants.ts'
import type { MultiPrimaryNode } from './state.ts'

/** A last-writer-wins value, with the updates that led to it. */
export interface LwwValue extends LwwRegister {
  readonly history: VersionVector
}

export type ReplicaData =
  | { readonly kind: 'register'; readonly written: LwwValue | null }
  | { readonly kind: 'versions'; readonly versions: MvRegister }
  | { readonly kind: 'counter'; readonly counter: PnCounter }
  | { readonly kind: 'set'; readonly set: OrSet }

/** A node's replica of one key. `seen` holds each actor's last update that it contains. */
export interface KeyReplica {
  readonly seen: VersionVector
  readonly data: ReplicaData
}

/** All nodes are always primaries. */
export function becomePrimary(node: MultiPrimaryNode): void {
  note(node, { kind: 'role', role: 'multi-primary.role.primary', leads: false, epoch: 0 })
}

export function emptyReplica(kind: ReplicaData['kind']): KeyReplica {
  const data = (): ReplicaData => {
    switch (kind) {
      case 'register':
        return { kind, written: null }
      case 'versions':
        return { kind, versions: emptyStore }
      case 'counter':
        return { kind, counter: zeroCounter }
      case 'set':
        return { kind, set: emptyStore }
      default:
        return unreachable(kind)
    }
  }
  return { seen: {}, data: data() }
}

export function dotOfLwwValue({ stamp }: LwwRegister): Dot {
  return dotOf(stamp.actor, stamp.counter)
}

/**
 * Returns the replica after one more update. Updates must be applied in causal order, so that a removal finds its
 * addition (MMP-3).
 */
export function withUpdate(replica: KeyReplica, update: Update, rules: Rules): KeyReplica {
  const seen = mergeVectors(replica.seen, { [update.actor]: update.counter })
  return { seen, data: applyChange(replica.data, update, rules) }
}

function applyChange(data: ReplicaData, { actor, counter, change }: Update, rules: Rules): ReplicaData {
  const dot = dotOf(actor, counter)
  if (change.kind === 'write' && data.kind === 'register') {
    const { value, stamp, history } = change
    return { ...data, written: winner(data.written, { value, stamp, history }, rules) }
  }
  if (change.kind === 'version' && data.kind === 'versions')
    return { ...data, versions: writeVersion(data.versions, dot, change) }
  if (change.kind === 'count' && data.kind === 'counter')
    return { ...data, counter: mergeCounters(data.counter, change.totals) }
  if (change.kind === 'add' && data.kind === 'set')
    return { ...data, set: addElement(data.set, dot, change.element) }
  assert(change.kind === 'remove' && data.kind === 'set', `A ${change.kind} does not fit a ${data.kind}.`)
  return { ...data, set: removeElement(data.set, dot, change.dots) }
}

/** Merges two replicas into one that contains the updates of both (MMP-5). */
export function mergeReplicas(local: KeyReplica, other: KeyReplica, rules: Rules): KeyReplica {
  return { seen: mergeVectors(local.seen, other.seen), data: mergeData(local.data, other.data, rules) }
}

function mergeData(local: ReplicaData, other: ReplicaData, rules: Rules): ReplicaData {
  if (local.kind === 'register' && other.kind === 'register')
    return {
      ...local,
      written: other.written === null ? local.written : winner(local.written, other.written, rules),
    }
  if (local.kind === 'versions' && other.kind === 'versions')
    return { ...local, versions: rules.mergeVersions(local.versions, other.versions) }
  if (local.kind === 'counter' && other.kind === 'counter')
    return { ...local, counter: rules.mergeCounters(local.counter, other.counter) }
  assert(local.kind === 'set' && other.kind === 'set', `A ${local.kind} does not merge with a ${other.kind}.`)
  return { ...local, set: rules.mergeSets(local.set, other.set) }
}

function winner(local: LwwValue | null, incoming: LwwValue, rules: Rules): LwwValue {
  return local === null || rules.wins(incoming, local) ? incoming : local
}
