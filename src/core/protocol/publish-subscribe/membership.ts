import { ringPositionOf } from '../../model/algorithms/hash-ring.ts'
import type { NodeId } from '../../model/identity.ts'

/** Membership is fixed. The first `count` nodes publish, or all of them if it is 0 (PS-1). */
export function publishersOf(nodes: readonly NodeId[], count: number): readonly NodeId[] {
  return count === 0 ? nodes : nodes.slice(0, count)
}

/** The single node that publishes a topic and assigns its sequence numbers. */
export function publisherOf(topic: string, publishers: readonly NodeId[]): NodeId {
  return publishers[ringPositionOf(topic) % publishers.length]!
}
