/** Both protocols on the board: a node's card, the outcome that some node does not know yet, and the bank's total. */
import { openingBalance, type Write } from '../../model/clients/bank.ts'
import type { Chip, Fact, Tile, TileRow } from '../../model/display/guide.ts'
import type { NodeId } from '../../model/identity.ts'
import { compareTxids, type Txid } from '../../model/algorithms/transaction-id.ts'
import { textFor, verbatim } from '../../text/catalogue-text.ts'
import { chipsRow, namesText, tallyRow, type Observer } from '../guide.ts'
import type { AnyCoordinator, AnyParticipant, Transaction } from './state.ts'
import { writeText } from './votes.ts'

type CommitNode = AnyCoordinator | AnyParticipant

const transactionsShownMax = 2
const marks: { readonly [state: string]: Chip['mark'] } = {
  commit: 'done',
  commitForgotten: 'done',
  abort: 'refused',
  abortForgotten: 'refused',
}

export function commitOperandText(name: string, operand: unknown): string | undefined {
  // Messages format these as transaction ids, which they can do only with plain text.
  if (name === 'txids' || name === 'holders')
    return [...(operand as Iterable<Txid>)].sort().join(', ') || 'none'
  return name === 'writes' ? (operand as Write[]).map(writeText).join(', ') || 'none' : undefined
}

/** `stageOf` names the state of a transaction for which a participant has voted yes, below `tile.commit.state`. */
export function commitTile(
  node: CommitNode,
  isUp: boolean,
  stageOf: (txid: Txid) => string = () => 'prepared',
): Tile {
  const title = textFor(`${node.dialect.protocol}.role.${node.role}`)
  const rows = node.role === 'coordinator' ? coordinatorRows(node, isUp) : participantRows(node, stageOf)
  return { title, subtitle: null, rows }
}

function coordinatorRows({ recent, volatile }: AnyCoordinator, isUp: boolean): TileRow[] {
  const stateOf = ({ phase }: Transaction): string => {
    // A coordinator recovers a transaction from its PRECOMMIT record, and a crashed one shows that record.
    if (phase === 'recovering' && !isUp) return 'pre-committed'
    return phase === 'committed' ? 'commit' : phase
  }
  const open = [...volatile.transactions.values()]
  const states = [
    ...recent.map(({ txid, decision }): TransactionState => [txid, `${decision}Forgotten`]),
    ...open.map((transaction): TransactionState => [transaction.txid, stateOf(transaction)]),
  ]
  return [transactionsRow(states), ...open.slice(-1).flatMap(talliesOf)]
}

function talliesOf({ phase, participants, votes, acks }: Transaction): TileRow[] {
  const tally = (label: string, count: number): TileRow[] => [
    tallyRow(textFor(`tile.commit.${label}`), count, participants.length, participants.length),
  ]
  if (phase === 'voting') return tally('votes', [...votes.values()].filter((vote) => vote !== 'no').length)
  return phase === 'committed' ? tally('acks', acks.size) : []
}

function participantRows({ durable, volatile }: AnyParticipant, stageOf: (txid: Txid) => string): TileRow[] {
  const named = (txids: Iterable<Txid>, stateOf: (txid: Txid) => string): TransactionState[] =>
    [...txids].map((txid) => [txid, stateOf(txid)])
  const states = [
    ...named(volatile.closed.keys(), (txid) => (volatile.closed.get(txid) === 'read' ? 'commit' : 'abort')),
    ...named(durable.commits.keys(), () => 'commit'),
    ...named(volatile.waiting.keys(), () => 'waiting'),
    ...named(volatile.reading.keys(), () => 'reading'),
    ...named(durable.prepared.keys(), stageOf),
  ]
  const accounts = [...durable.balances].map(([account, balance]): TileRow => ({
    kind: 'text',
    label: textFor('tile.commit.account', { account }),
    text: volatile.locks.held.has(account)
      ? textFor('tile.commit.locked', { balance })
      : verbatim(`${balance}`),
  }))
  return [transactionsRow(states), ...accounts]
}

type TransactionState = readonly [txid: Txid, state: string]

/** A later state of a transaction replaces an earlier one. */
function transactionsRow(states: readonly TransactionState[]): TileRow {
  const latest = [...new Map(states)].sort(([a], [b]) => compareTxids(a, b)).slice(-transactionsShownMax)
  const chips = latest.map(([txid, state]): Chip => ({
    text: textFor(`tile.commit.state.${state}`, { txid }),
    mark: marks[state] ?? 'open',
  }))
  return chipsRow('commit.transactions', chips, 'commit.noRecord')
}

/** `undecidedFacts` adds a protocol's own facts about a transaction that no node has committed. */
export function createCommitObserver(
  undecidedFacts: (txid: Txid, uncertain: NodeId[], nodes: readonly CommitNode[]) => Fact[] = () => [],
): Observer<CommitNode> {
  /** The first node that committed each transaction, and the first participant that aborted it. */
  const committedBy = new Map<Txid, NodeId>()
  const abortedBy = new Map<Txid, NodeId>()
  return {
    observe(node) {
      for (const txid of node.durable.commits.keys())
        if (!committedBy.has(txid)) committedBy.set(txid, node.self)
      if (node.role === 'coordinator') return
      for (const [txid, end] of node.volatile.closed)
        if (end === 'aborted' && !abortedBy.has(txid)) abortedBy.set(txid, node.self)
    },
    facts(nodes) {
      const participants = nodes.filter((node) => node.role === 'participant')
      const open = new Set(participants.flatMap(({ durable }) => [...durable.prepared.keys()]))
      const splits = [...committedBy].flatMap(([txid, committer]): Fact[] => {
        const aborter = abortedBy.get(txid)
        if (aborter === undefined) return []
        const text = textFor('fact.commit.split', { txid, committer, aborter })
        return [{ id: 'split', nodes: [aborter], tone: 'bad', text, rules: [] }]
      })
      const outcomes = [...open].flatMap((txid): Fact[] => {
        const uncertain = participants
          .filter(({ durable }) => durable.prepared.has(txid))
          .map(({ self }) => self)
        const committer = committedBy.get(txid)
        if (committer === undefined) return undecidedFacts(txid, uncertain, nodes)
        const text = textFor('fact.commit.committed', { txid, nodes: namesText(uncertain) })
        return [{ id: 'committed', nodes: [committer], tone: 'good', text, rules: ['write-then-announce'] }]
      })
      const isSettled = open.size === 0 && committedBy.size + abortedBy.size > 0
      return [...splits, ...outcomes, ...(isSettled ? [totalOf(participants)] : [])]
    },
  }
}

function totalOf(participants: readonly AnyParticipant[]): Fact {
  const balances = participants.flatMap(({ durable }) => [...durable.balances.values()])
  const total = balances.reduce((sum, balance) => sum + balance, 0)
  const expected = balances.length * openingBalance
  const id = total === expected ? 'balanced' : 'unbalanced'
  return {
    id,
    nodes: participants.map(({ self }) => self),
    tone: total === expected ? 'good' : 'bad',
    text: textFor(`fact.commit.${id}`, { sum: balances.join(' + '), total, expected }),
    rules: [],
  }
}
