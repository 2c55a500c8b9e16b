/** The node view that both protocols share. Each adds its own reason for blocking. */
import { abbreviateStore, type LogRow, type NodeView } from '../../../model/display/node-view.ts'
import { requestCells } from '../../../model/display/operation-text.ts'
import { txidText } from '../../../text/argument-types.ts'
import { textFor, type CatalogueText } from '../../../text/catalogue-text.ts'
import { type Txid } from '../../../model/algorithms/transaction-id.ts'
import { coordinatorOf } from './membership.ts'
import {
  recentMax,
  type AnyCoordinator,
  type AnyNode,
  type AnyParticipant,
  type Uncertainty,
} from './state.ts'
import { writeText } from './votes.ts'

export function coordinatorView(node: AnyCoordinator): NodeView {
  const { durable, volatile, self, recent, dialect } = node
  const all = [...volatile.transactions.values()]
  const unacknowledged = all.filter(({ phase }) => phase === 'committed')
  const open = all.filter(({ phase }) => phase !== 'committed')
  return {
    role: `${dialect.protocol}.role.coordinator`,
    shape: 'leader',
    leads: true,
    epoch: durable.epoch,
    epochText: textFor(`${dialect.protocol}.epoch`, { number: durable.epoch }),
    leader: self,
    progress: { decided: recent.length, length: recent.length + open.length },
    facts: factsOf(node, {
      epoch: String(durable.epoch),
      open: String(open.length),
      orders: String(volatile.orders.length),
      unacknowledged: unacknowledged.map(({ txid }) => txid).join(' '),
      lives: [...volatile.lives]
        .map(([participant, incarnation]) => `${participant}: ${incarnation}`)
        .join(', '),
    }),
    log: logOf(
      node,
      open.map((transaction) => ({
        index: transaction.txid,
        epoch: transaction.phase,
        ...requestCells(transaction.text, transaction),
        status: 'tentative',
      })),
    ),
    trouble: describeOverdueAcks(node),
    store: {},
  }
}

function describeOverdueAcks({ volatile, dialect }: AnyCoordinator): CatalogueText | null {
  const overdue = [...volatile.transactions.values()].filter(
    (transaction) => transaction.phase === 'committed' && transaction.isLate,
  )
  if (overdue.length === 0) return null
  const unresponsive = overdue.flatMap(({ participants, acks }) =>
    participants.filter((node) => !acks.has(node)),
  )
  const nodes = [...new Set(unresponsive)].sort().join(' ')
  return textFor(`${dialect.protocol}.trouble.acks`, { count: overdue.length, nodes })
}

/** `prepared` is the value of the fact of that name. `stageOf` gives the stage of a prepared transaction. */
export function participantView(
  node: AnyParticipant,
  prepared: string,
  stageOf: (txid: Txid) => string,
): Omit<NodeView, 'trouble'> {
  const { durable, volatile, nodes, recent, dialect } = node
  const isInDoubt = blockedTransactionsOf(node).length > 0
  const held = [...volatile.locks.held].map(([account, { txids }]): [string, string] => [
    account,
    [...txids].join(' '),
  ])
  return {
    role: `${dialect.protocol}.role.${isInDoubt ? 'inDoubt' : 'participant'}`,
    shape: isInDoubt ? 'blocked' : 'follower',
    leads: false,
    epoch: 0,
    epochText: null,
    leader: coordinatorOf(nodes),
    progress: { decided: recent.length, length: recent.length + durable.prepared.size },
    facts: factsOf(node, {
      life: String(durable.life),
      prepared,
      locks: Object.entries(abbreviateStore(new Map(held)))
        .map((lock) => lock.join(': '))
        .join(', '),
      waiting: [...volatile.waiting.keys()].join(' '),
      floor: volatile.floor,
    }),
    log: logOf(
      node,
      [...durable.prepared].map(([txid, { writes }]) => ({
        index: txid,
        epoch: stageOf(txid),
        text: writes.map(writeText).join(' '),
        status: 'tentative',
      })),
    ),
    store: abbreviateStore(durable.balances),
  }
}

/** The transactions on which the participant is blocked, oldest first. */
export function blockedTransactionsOf<D extends Uncertainty>({ volatile }: AnyParticipant<D>): [Txid, D][] {
  return [...volatile.doubts].filter(([, doubt]) => doubt.isNoted)
}

function logOf({ recent }: AnyNode, open: readonly LogRow[]): LogRow[] {
  const ended = recent.map(({ txid, decision, ...cells }): LogRow => ({
    index: txid,
    epoch: decision === 'commit' ? 'COMMITTED' : 'ABORTED',
    ...cells,
    status: decision === 'commit' ? 'applied' : 'decided',
  }))
  return [...ended, ...open].slice(-recentMax).map((row) => ({ ...row, index: txidText(String(row.index)) }))
}

function factsOf({ dialect }: AnyNode, facts: { readonly [name: string]: string }): NodeView['facts'] {
  return Object.entries(facts).map(([name, value]) => ({
    label: `${dialect.protocol}.fact.${name}`,
    value: value === '' ? '–' : txidText(value),
  }))
}
