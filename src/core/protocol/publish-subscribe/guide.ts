/** Publish/subscribe on the board: the messages that a subscriber lacks, has twice, or has in place of others. */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { Fact } from '../../model/display/guide.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { namesText, type Guide } from '../_parts/guide.ts'
import { publisherOf } from './membership.ts'
import { questions, reasons, rewordedBy, type PubSubReason } from './reasons.ts'
import type { PubSubNode } from './state.ts'

export const guide: Guide<PubSubNode, PubSubReason> = {
  area: 'pubSub',
  reasons,
  rewordedBy,
  questions,
  operandText: (name, operand) => (name === 'value' ? canonicalJson(operand as Json) : undefined),
  isIdleTimer: ({ self, publishers }, timer) =>
    timer === 'renew' ? publishers.every((node) => node === self) : !publishers.includes(self),
  createObserver: () => ({ facts: (nodes, _, { down }) => facts(nodes, down) }),
}

const valuesMax = 4

interface Entry {
  readonly seq: number
  readonly value: string
}

function facts(nodes: readonly PubSubNode[], down: readonly NodeId[]): Fact[] {
  const { publishers = [] } = nodes[0] ?? {}
  const topics = new Set(nodes.flatMap(({ copies }) => [...copies.keys()]))
  return [
    ...publishers
      .filter((node) => down.includes(node))
      .map((node) => fact('publisherDown', 'warning', node, {})),
    ...[...topics].flatMap((topic) => {
      const publisher = nodes.find(({ self }) => self === publisherOf(topic, publishers))!
      return nodes.flatMap((node) =>
        node === publisher ? [] : differences(node.self, entriesOf(node, topic), entriesOf(publisher, topic)),
      )
    }),
  ]
}

function differences(node: NodeId, own: readonly Entry[], published: readonly Entry[]): Fact[] {
  const values = new Map(own.map(({ seq, value }) => [seq, value]))
  const seen = new Set<number>()
  const repeated = own.find(({ seq }) => seen.has(seq) || !seen.add(seq))
  const clash = published.find(({ seq, value }) => values.has(seq) && values.get(seq) !== value)
  const lacking = published.filter(({ seq }) => !values.has(seq)).map(({ value }) => value)
  if (clash !== undefined) return [fact('sameNumber', 'bad', node, { ...clash, own: values.get(clash.seq)! })]
  if (repeated !== undefined) return [fact('twice', 'bad', node, { seq: repeated.seq })]
  if (lacking.length === 0) return []
  const shown = lacking.length > valuesMax ? [...lacking.slice(0, valuesMax), '…'] : lacking
  return [fact('lacks', 'warning', node, { values: namesText(shown) })]
}

function entriesOf({ copies }: PubSubNode, topic: string): Entry[] {
  const { numbers = [], values = [] } = copies.get(topic) ?? {}
  return numbers.map((seq, index) => ({ seq, value: canonicalJson(values[index] ?? null) }))
}

function fact(id: string, tone: Fact['tone'], node: NodeId, values: CatalogueText['values']): Fact {
  return { id, nodes: [node], tone, text: textFor(`fact.pubSub.${id}`, { node, ...values }), rules: [] }
}
