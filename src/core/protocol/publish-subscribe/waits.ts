/**
 * Says what a publisher is waiting for before it acknowledges an entry: enough subscribers must have it. Any other node
 * redirects the request to the topic's publisher. Reads are answered at once (PS-7), and so have no wait.
 */
import type { Wait, WaitSubject } from '../../model/wait.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { fromNodes, redirecting, waiting } from '../_parts/waits.ts'
import { publisherOf } from './membership.ts'
import type { PubSubNode } from './state.ts'

export function waitOf(node: PubSubNode, subject: WaitSubject): Wait | null {
  if (subject.kind !== 'request' || subject.operation.f !== 'append') return null
  const { self } = node
  const topic = subject.operation.key
  const to = publisherOf(topic, node.publishers)
  if (to !== self)
    return redirecting(textFor('wait.publish-subscribe.refers', { node: self, topic, to }), {
      to,
      request: subject,
    })
  const publication = node.publications.get(topic)
  const entry = publication?.waiting.find(({ client, op }) => client === subject.client && op === subject.seq)
  if (publication === undefined || entry === undefined) return null
  const subscribers = node.nodes.filter((other) => other !== self)
  const missing = subscribers.filter((other) => (publication.acked.get(other) ?? 0) < entry.seq)
  const count = { has: subscribers.length - missing.length, needs: node.settings.acknowledgements }
  const text = textFor('wait.publish-subscribe.copies', { node: self, topic, seq: entry.seq, ...count })
  // If the publisher has begun its numbering again, old acknowledgements seem to cover the entry. It is then released by
  // the next acknowledgement of any subscriber.
  const awaited = count.has < count.needs ? missing : subscribers
  return waiting(text, fromNodes(awaited, ['Ack']), { count, rule: 'await-subscriber' })
}
