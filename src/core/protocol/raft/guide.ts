/** Raft on the board: the facts that no single node can see. */
import type { Fact } from '../../model/display/guide.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Guide, Observer } from '../_parts/guide.ts'
import { entryText } from './explain.ts'
import { markOf } from './face.ts'
import { configurationOf } from './membership.ts'
import type { RaftMessage } from './messages.ts'
import { correctRules } from './mutants.ts'
import { questions, reasons, rewordedBy, type RaftReason } from './reasons.ts'
import { entryAt, isSameEntry, type Entry, type RaftNode } from './state.ts'

export const guide: Guide<RaftNode, RaftReason> = {
  area: 'raft',
  reasons,
  rewordedBy,
  questions,
  operandText: (name, operand) => (name === 'entry' ? entryText(operand as Entry) : undefined),
  createObserver,
  // The paper lets a leader send any number of entries at a time. This implementation always sends all.
  shortened(sent) {
    const message = sent as RaftMessage
    const hasSeveral = message.type === 'AppendEntries' && message.entries.length > 1
    return hasSeveral ? { entries: message.entries.slice(0, -1) } : null
  },
  logOf: (node, isUp) => ({
    omitted: node.base.index,
    entries: node.log.map((entry, i) => ({
      term: entry.term,
      text: entryText(entry),
      mark: markOf(node, node.base.index + i + 1, isUp),
    })),
  }),
}

interface PlacedEntry {
  readonly index: number
  readonly entry: Entry
}

/** An entry is committed once a majority has stored it during the entry's own term (paper, sections 5.3 and 5.4.2). */
function createObserver(): Observer<RaftNode> {
  const holders = new Map<string, Set<NodeId>>()
  let committed: PlacedEntry | null = null
  /** The first entry that any node executed at each index. */
  const executed = new Map<number, Entry>()
  let diverged: Fact | null = null
  return {
    observe(node) {
      const majority = correctRules.quorumSize(configurationOf(node).voters.length)
      for (const [offset, entry] of node.log.entries()) {
        const index = node.base.index + offset + 1
        if (index <= node.applied) {
          const first = executed.getOrInsert(index, entry)
          if (!isSameEntry(first, entry)) diverged ??= divergence(node, { index, entry }, first)
        }
        if (entry.term !== node.term || index <= (committed?.index ?? 0)) continue
        const place = `${index} ${entry.term} ${entryText(entry)}`
        const nodes = (holders.get(place) ?? new Set()).add(node.self)
        holders.set(place, nodes)
        if (nodes.size >= majority) committed = { index, entry }
      }
    },
    facts: (nodes) => [
      ...(diverged === null ? [] : [diverged]),
      ...(committed === null ? [] : commitFacts(nodes, committed)),
      ...leaderFacts(nodes),
    ],
  }
}

function divergence({ self: node }: RaftNode, { index, entry }: PlacedEntry, first: Entry): Fact {
  const text = textFor('fact.raft.diverged', {
    node,
    index,
    entry: entryText(entry),
    first: entryText(first),
  })
  return { id: 'diverged', nodes: [node], tone: 'bad', text, rules: [] }
}

function commitFacts(nodes: readonly RaftNode[], { index, entry }: PlacedEntry): Fact[] {
  const has = (node: RaftNode): boolean =>
    index <= node.base.index || isSameEntry(entryAt(node, index), entry)
  const holders = nodes.filter(has).map(({ self }) => self)
  const values = { index, entry: entryText(entry), count: holders.length, total: nodes.length }
  const leader = nodes.find((node) => node.role === 'leader' && node.term > entry.term && !has(node))
  if (leader !== undefined) {
    const text = textFor('fact.raft.leaderLacks', { ...values, leader: leader.self })
    return [{ id: 'leaderLacks', nodes: [leader.self], tone: 'bad', text, rules: [] }]
  }
  if (holders.length < correctRules.quorumSize(configurationOf(nodes[0]!).voters.length))
    return [{ id: 'lost', nodes: holders, tone: 'bad', text: textFor('fact.raft.lost', values), rules: [] }]
  const text = textFor('fact.raft.committed', values)
  return [{ id: 'committed', nodes: holders, tone: 'good', text, rules: ['majority-commits'] }]
}

function leaderFacts(nodes: readonly RaftNode[]): Fact[] {
  const [latest, ...others] = nodes.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term)
  if (latest === undefined) return []
  return others.map(({ self: node, term }): Fact => {
    const values = { node, leader: latest.self, term: latest.term }
    if (term < latest.term) {
      const text = textFor('fact.raft.replaced', values)
      return { id: 'replaced', nodes: [node], tone: 'warning', text, rules: [] }
    }
    const text = textFor('fact.raft.twoLeaders', values)
    return { id: 'twoLeaders', nodes: [latest.self, node], tone: 'bad', text, rules: [] }
  })
}
