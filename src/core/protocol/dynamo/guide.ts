/** Quorum replication on the board: the replicas that are behind without knowing it. */
import { mergeSiblings, siblingsText, type Siblings } from '../../model/algorithms/dotted-versions.ts'
import type { Fact } from '../../model/display/guide.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { namesText, type Guide } from '../_parts/guide.ts'
import { valuesText } from './explain.ts'
import { isReplicaOf } from './preference-list.ts'
import { questions, reasons, type DynamoReason } from './reasons.ts'
import { versionsAt, type DynamoNode } from './state.ts'

export const guide: Guide<DynamoNode, DynamoReason> = {
  area: 'dynamo',
  reasons,
  rewordedBy: {},
  questions,
  operandText(name, operand) {
    if (name === 'value') return operand === null ? 'none' : JSON.stringify(operand)
    return name === 'versions' ? valuesText(operand as Siblings) || 'none' : undefined
  },
  createObserver: () => ({ facts }),
}

function facts(nodes: readonly DynamoNode[]): Fact[] {
  const keys = new Set(nodes.flatMap(({ durable }) => [...durable.versions.keys()]))
  return [...keys].flatMap((key): Fact[] => {
    const replicas = nodes.filter((node) => isReplicaOf(node, key))
    const latest = replicas.map((node) => versionsAt(node, key)).reduce(mergeSiblings, [])
    const behind = replicas
      .filter((node) => siblingsText(versionsAt(node, key)) !== siblingsText(latest))
      .map(({ self }) => self)
    if (behind.length === 0) return []
    const text = textFor('fact.dynamo.behind', {
      key,
      nodes: namesText(behind),
      replicas: namesText(replicas.map(({ self }) => self)),
    })
    return [{ id: 'behind', nodes: behind, tone: 'warning', text, rules: [] }]
  })
}
