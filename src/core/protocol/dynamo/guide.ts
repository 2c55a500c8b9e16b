/** Quorum replication on the board: a node's card, and the replicas that are behind without knowing it. */
import { mergeSiblings, siblingsText, type Siblings } from '../../model/algorithms/dotted-versions.ts'
import type { Fact, Tile, TileRow } from '../../model/display/guide.ts'
import { textFor, verbatim } from '../../text/catalogue-text.ts'
import { chipsRow, namesText, tallyRow, textRow, type Guide } from '../guide.ts'
import { countResponses } from './coordinator.ts'
import { valuesText } from './explain.ts'
import { isReplicaOf } from './preference-list.ts'
import { questions, reasons, rules, type DynamoReason } from './reasons.ts'
import { versionsAt, type DynamoNode, type PendingOperation } from './state.ts'

export const guide: Guide<DynamoNode, DynamoReason> = {
  area: 'dynamo',
  rules,
  reasons,
  rewordedBy: {},
  questions,
  operandText(name, operand) {
    if (name === 'value') return operand === null ? 'none' : JSON.stringify(operand)
    return name === 'versions' ? valuesText(operand as Siblings) || 'none' : undefined
  },
  tileOf,
  createObserver: () => ({ facts }),
}

function tileOf(node: DynamoNode): Tile {
  const { versions, hints } = node.durable
  const { copies, readQuorum, writeQuorum } = node.settings
  const data = [...versions].flatMap(([key, siblings]) =>
    siblings.map((version) => ({ text: verbatim(`${key}=${valuesText([version])}`), mark: null })),
  )
  const kept = [...hints.values()].map((hint) => `${hint.owner}: ${hint.key}=${valuesText(hint.versions)}`)
  return {
    // In a larger cluster, a node is a replica of only some keys.
    title: textFor(copies === node.nodes.length ? 'dynamo.role.replica' : 'tile.dynamo.node'),
    subtitle: textFor('tile.dynamo.sizes', { copies, readQuorum, writeQuorum }),
    rows: [
      chipsRow('data', data, 'empty'),
      ...(kept.length === 0 ? [] : [textRow('dynamo.hints', kept.join('; '))]),
      ...[...node.works.values()].slice(-1).map((pending) => tallyOf(node, pending)),
    ],
  }
}

function tallyOf({ rules, settings }: DynamoNode, pending: PendingOperation): TileRow {
  const { kind } = pending.phase
  const needed = rules.quorum(kind === 'reading' ? settings.readQuorum : settings.writeQuorum)
  return tallyRow(
    textFor(`tile.dynamo.${kind}`, { needed }),
    countResponses(pending),
    needed,
    pending.slots.length,
  )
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
