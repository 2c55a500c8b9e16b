/** Both protocols on the board: the outcome that some node does not know yet, and the bank's total. */
import { openingBalance, type Write } from '../../../model/clients/bank.ts'
import type { Fact } from '../../../model/display/guide.ts'
import type { NodeId } from '../../../model/identity.ts'
import type { Txid } from '../../../model/algorithms/transaction-id.ts'
import { textFor } from '../../../text/catalogue-text.ts'
import { namesText, type Observer } from '../guide.ts'
import type { AnyCoordinator, AnyParticipant } from './state.ts'
import { writeText } from './votes.ts'

type CommitNode = AnyCoordinator | AnyParticipant

export function commitOperandText(name: string, operand: unknown): string | undefined {
  // Messages format these as transaction ids, which they can do only with plain text.
  if (name === 'txids' || name === 'holders')
    return [...(operand as Iterable<Txid>)].sort().join(', ') || 'none'
  return name === 'writes' ? (operand as Write[]).map(writeText).join(', ') || 'none' : undefined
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
