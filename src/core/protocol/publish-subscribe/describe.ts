import type { NodeId } from '../../model/identity.ts'
import type { LogRow, NodeView } from '../../model/display/node-view.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { isFirstPublisher } from './subscription.ts'
import { publisherOf } from './membership.ts'
import type { TopicReplica, PubSubNode } from './state.ts'

const rowsMax = 50

/** A node's state for display. */
export function describe(node: PubSubNode): NodeView {
  const publishes = node.publishers.includes(node.self)
  const replicas = [...node.copies].sort(([a], [b]) => (a < b ? -1 : 1))
  const length = replicas.reduce((sum, [, { last }]) => sum + last, 0)
  const missed = replicas.reduce((sum, [, replica]) => sum + replica.missed, 0)
  return {
    role: `publish-subscribe.role.${publishes ? 'publisher' : 'subscriber'}`,
    shape: publishes ? 'leader' : 'follower',
    leads: isFirstPublisher(node),
    epoch: 1,
    epochText: null,
    leader: node.publishers[0] ?? null,
    progress: { decided: replicas.reduce((sum, [, { values }]) => sum + values.length, 0), length },
    facts: [
      fact('topics', replicas.map(([topic, { last }]) => `${topic}: ${last}`).join(', ')),
      fact('missed', String(missed)),
      fact(
        'fetching',
        replicas.flatMap(([topic, replica]) => (replica.fetchedUs === null ? [] : [topic])).join(' '),
      ),
      ...(publishes ? publishingFacts(node) : []),
    ],
    log: replicas.flatMap(([topic, replica]) => rowsOf(topic, replica)).slice(-rowsMax),
    trouble: problemOf(node, missed),
    store: Object.fromEntries(replicas.map(([topic, { values }]) => [topic, values.slice(-rowsMax)])),
  }
}

function publishingFacts(node: PubSubNode): { label: string; value: string }[] {
  const { isLog } = node.settings
  if (!isLog) return [fact('subscribers', [...node.subscribers].sort().join(' '))]
  const lags = node.nodes
    .filter((other) => other !== node.self)
    .map((other) => `${other}: ${lagOf(node, other)}`)
  const waiting = [...node.publications.values()].reduce((sum, { waiting: open }) => sum + open.length, 0)
  return [fact('lag', lags.join(', ')), fact('waiting', String(waiting))]
}

/** Entries of this publisher that the subscriber has not acknowledged. */
function lagOf(node: PubSubNode, other: NodeId): number {
  let lag = 0
  for (const [topic, { last }] of node.copies)
    if (publisherOf(topic, node.publishers) === node.self)
      lag += last - (node.publications.get(topic)?.acked.get(other) ?? 0)
  return lag
}

function rowsOf(topic: string, { numbers, values }: TopicReplica): LogRow[] {
  const first = Math.max(0, values.length - 10)
  return values.slice(first).map((value, i) => ({
    index: `${topic}/${numbers[first + i]}`,
    epoch: '',
    text: JSON.stringify(value),
    status: 'applied',
  }))
}

function problemOf(node: PubSubNode, missed: number): CatalogueText | null {
  const behind = [...node.copies].find(([, { fetchedUs }]) => fetchedUs !== null)
  if (behind !== undefined) {
    const [topic, { last }] = behind
    return textFor('publish-subscribe.trouble.behind', {
      topic,
      last,
      publisher: publisherOf(topic, node.publishers),
    })
  }
  return missed === 0 ? null : textFor('publish-subscribe.trouble.missed', { count: missed })
}

function fact(name: string, value: string): { label: string; value: string } {
  return { label: `publish-subscribe.fact.${name}`, value: value === '' ? '–' : value }
}
