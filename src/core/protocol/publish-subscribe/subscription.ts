/** Subscriptions and their periodic renewal. Roles never change. */
import type { NodeId } from '../../model/identity.ts'
import { note, sendEarly, setTimer } from '../_parts/effects.ts'
import type { PubSubNode } from './state.ts'

export function noteRole(node: PubSubNode): void {
  const publishes = node.publishers.includes(node.self)
  note(node, {
    kind: 'role',
    role: `publish-subscribe.role.${publishes ? 'publisher' : 'subscriber'}`,
    leads: isFirstPublisher(node),
    epoch: 1,
  })
}

/** The first publisher counts as the leader wherever a single node is needed. */
export function isFirstPublisher({ self, publishers }: PubSubNode): boolean {
  return self === publishers[0]
}

/** PS-8: a publisher keeps its subscribers only in memory, and relearns them from renewals after a restart. */
export function onRenew(node: PubSubNode): void {
  if (node.publishers.every((publisher) => publisher === node.self)) node.say?.('nothingToRenew')
  subscribe(node)
}

export function subscribe(node: PubSubNode): void {
  for (const publisher of node.publishers) {
    if (publisher === node.self) continue
    node.say?.('subscribes', { publisher })
    sendEarly(node, publisher, { type: 'Subscribe' })
  }
  const { renewUs } = node.settings
  setTimer(node, 'renew', renewUs)
}

export function onSubscribe(node: PubSubNode, from: NodeId): void {
  node.say?.(node.settings.isLog || node.subscribers.has(from) ? 'subscriberKnown' : 'subscriberAdded', {
    from,
  })
  node.subscribers.add(from)
}
