/** Paxos on the board: the values that are chosen, whether or not a node knows it. */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { ballotText, type Ballot } from '../../model/algorithms/ballot.ts'
import type { Fact } from '../../model/display/guide.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Guide, Observer } from '../_parts/guide.ts'
import { majorityOf } from './membership.ts'
import { questions, reasons, rewordedBy, type PaxosReason } from './reasons.ts'
import type { PaxosNode } from './state.ts'

export const guide: Guide<PaxosNode, PaxosReason> = {
  area: 'paxos',
  reasons,
  rewordedBy,
  questions,
  operandText(name, operand) {
    if (name === 'value' || name === 'ownValue') return canonicalJson((operand ?? null) as Json)
    return operand instanceof Object && 'round' in operand ? ballotText(operand as Ballot) : undefined
  },
  createObserver,
}

interface Proposal {
  readonly key: string
  readonly ballot: string
  readonly value: string
  readonly acceptors: Set<NodeId>
}

/** A value is chosen once a majority has accepted it in one ballot, whatever they accept later (section 2.2). */
function createObserver(): Observer<PaxosNode> {
  const proposals = new Map<string, Proposal>()
  /** For each decree and value, the first proposal that chose it. */
  const chosen = new Map<string, Proposal>()
  return {
    observe({ self, decrees, roles }) {
      for (const { key, vote } of decrees.values()) {
        if (vote === null) continue
        const [ballot, value] = [ballotText(vote.ballot), canonicalJson(vote.value)]
        const id = `${key} ${ballot} ${value}`
        const proposal = proposals.getOrInsertComputed(id, () => ({
          key,
          ballot,
          value,
          acceptors: new Set(),
        }))
        const isChosen = proposal.acceptors.add(self).size >= majorityOf(roles.acceptors)
        if (isChosen && !chosen.has(`${key} ${value}`)) chosen.set(`${key} ${value}`, proposal)
      }
    },
    facts: (nodes) => [
      ...choices([...chosen.values()], nodes),
      ...nodes.flatMap((node) => errorsOf(node, chosen)),
    ],
  }
}

function choices(chosen: readonly Proposal[], nodes: readonly PaxosNode[]): Fact[] {
  return chosen.map((proposal): Fact => {
    const { ballot, value, acceptors } = proposal
    const first = chosen.find(({ key }) => key === proposal.key)!
    if (first !== proposal) {
      const text = textFor('fact.paxos.twoChosen', { value, first: first.value })
      return { id: 'twoChosen', nodes: [...acceptors], tone: 'bad', text, rules: [] }
    }
    const total = nodes[0]!.roles.acceptors.length
    const text = textFor('fact.paxos.chosen', { ballot, value, count: acceptors.size, total })
    return { id: 'chosen', nodes: [...acceptors], tone: 'good', text, rules: ['chosen'] }
  })
}

function errorsOf({ self: node, learned }: PaxosNode, chosen: ReadonlyMap<string, Proposal>): Fact[] {
  return [...learned].flatMap(([key, learnedValue]): Fact[] => {
    const value = canonicalJson(learnedValue)
    if (chosen.has(`${key} ${value}`)) return []
    const text = textFor('fact.paxos.notChosen', { node, value })
    return [{ id: 'notChosen', nodes: [node], tone: 'bad', text, rules: [] }]
  })
}
