/** Preference lists: which nodes store a key. Membership is fixed; the sharding protocol covers moving ranges. */
import { required } from '../../base/assert.ts'
import { ringPositionOf, type HashRing } from '../../model/algorithms/hash-ring.ts'
import type { NodeId } from '../../model/identity.ts'
import type { DynamoMessage } from './messages.ts'
import type { DynamoNode, Slot } from './state.ts'

/** One missed forward may be a lost message. After this many, the peer is assumed not to receive messages. */
const missedForwardsMax = 2

/** DYN-2: the preference list of a key: the first N distinct nodes clockwise from its position on the ring. */
function preferenceList(node: DynamoNode, key: string): readonly NodeId[] {
  return node.lists.getOrInsertComputed(key, () =>
    node.rules.preference(node.ring, ringPositionOf(key), node.settings.copies),
  )
}

export function isReplicaOf(node: DynamoNode, key: string, candidate: NodeId = node.self): boolean {
  return preferenceList(node, key).includes(candidate)
}

/** The slots of an operation. DYN-6: nodes that are already suspected get substitutes at once. */
export function slotsOf(node: DynamoNode, key: string): Slot[] {
  const slots = preferenceList(node, key).map((primary): Slot => ({
    primary,
    substitute: null,
    answeredBy: primary === node.self ? primary : null,
  }))
  assignSubstitutes(node, key, slots)
  return slots
}

/**
 * Assigns a substitute to every unanswered slot whose primary is suspected and has none. Returns the slots that got
 * one.
 */
export function assignSubstitutes(node: DynamoNode, key: string, slots: readonly Slot[]): Slot[] {
  if (!node.rules.mayUseSubstitutes(node.settings.isSloppy)) return []
  const taken = new Set(slots.flatMap((slot) => [slot.primary, slot.substitute]))
  const candidates = nodesFrom(node.ring, ringPositionOf(key), node)
    .filter((other) => !taken.has(other) && !node.suspects.has(other))
    .values()
  return slots.filter((slot) => {
    const isOpen = slot.answeredBy === null && slot.substitute === null && node.suspects.has(slot.primary)
    if (!isOpen) return false
    const next = candidates.next()
    slot.substitute = next.done === true ? null : next.value
    return slot.substitute !== null
  })
}

function nodesFrom(ring: HashRing, position: number, { nodes, rules }: DynamoNode): NodeId[] {
  return [...new Set(rules.preference(ring, position, nodes.length))]
}

/**
 * DYN-2: returns the coordinator for a key. If all replicas are suspected, returns the replica that was suspected
 * longest ago.
 */
export function coordinatorFor(node: DynamoNode, key: string): NodeId {
  const list = preferenceList(node, key)
  const alive = list.filter((replica) => !node.suspects.has(replica))
  const next =
    alive.find((replica) => (node.missedForwards.get(replica) ?? 0) < missedForwardsMax) ??
    [...node.missedForwards.keys()].find((replica) => alive.includes(replica)) ??
    [...node.suspects].find((replica) => list.includes(replica))
  return required(next, `Nobody keeps ${key}.`)
}

/** Any message shows that the peer is alive; only a response shows that it also receives. */
export function heardFrom(node: DynamoNode, peer: NodeId, { type }: DynamoMessage): void {
  node.suspects.delete(peer)
  if (type === 'Answer' || type === 'Got' || type === 'Stored') node.missedForwards.delete(peer)
}

/** A node that timed out is skipped until it is heard from again. The latest suspect is last. */
export function markSuspected(node: DynamoNode, peer: NodeId): boolean {
  if (peer === node.self) return false
  const isNew = !node.suspects.delete(peer)
  node.suspects.add(peer)
  return isNew
}
