/** Requests to peers. A peer is suspected while it has owed a response for longer than the timeout. */
import type { NodeId } from '../../model/identity.ts'
import { send } from '../_parts/effects.ts'
import type { ErasureMessage } from './messages.ts'
import type { ErasureNode } from './state.ts'

/** The other nodes, starting after this one, so that different nodes prefer different peers. */
export function peersOf({ nodes, self }: ErasureNode): NodeId[] {
  const position = nodes.indexOf(self)
  return [...nodes.slice(position + 1), ...nodes.slice(0, position)]
}

/** The peers that have owed a response for the longest time come last. */
export function peersByResponsiveness(node: ErasureNode): NodeId[] {
  const sinceUs = (peer: NodeId): number => node.awaitedSinceUs.get(peer) ?? Number.MAX_SAFE_INTEGER
  return peersOf(node).sort((a, b) => sinceUs(b) - sinceUs(a))
}

export function sendRequest(node: ErasureNode, to: NodeId, message: ErasureMessage): void {
  node.awaitedSinceUs.getOrInsert(to, node.nowUs)
  send(node, to, message)
}

export function isSuspected({ awaitedSinceUs, nowUs, settings }: ErasureNode, peer: NodeId): boolean {
  return nowUs - (awaitedSinceUs.get(peer) ?? Infinity) >= settings.timeoutUs
}

export function suspectsOf(node: ErasureNode): NodeId[] {
  return node.nodes.filter((peer) => isSuspected(node, peer))
}
