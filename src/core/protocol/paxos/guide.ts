/** Paxos on the board: a node's card, and the values that are chosen, whether or not a node knows it. */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { ballotText, type Ballot } from '../../model/algorithms/ballot.ts'
import type { Fact, Tile, TileRow } from '../../model/display/guide.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, verbatim } from '../../text/catalogue-text.ts'
import { chipsRow, tallyRow, textRow, type Guide, type Observer } from '../guide.ts'
import { majorityOf } from './membership.ts'
import { questions, reasons, rewordedBy, rules, type PaxosReason } from './reasons.ts'
import type { Decree, PaxosNode } from './state.ts'

export const guide: Guide<PaxosNode, PaxosReason> = {
  area: 'paxos',
  rules,
  reasons,
  rewordedBy,
  questions,
  operandText(name, operand) {
    if (name === 'value' || name === 'ownValue') return canonicalJson((operand ?? null) as Json)
    return operand instanceof Object && 'round' in operand ? ballotText(operand as Ballot) : undefined
  },
  tileOf,
  createObserver,
}

/** It shows the decree that the node heard of last. */
function tileOf(node: PaxosNode): Tile {
  const decree = [...node.decrees.values()].at(-1)
  const campaign = decree?.campaign ?? null
  const roles = [node.isProposer && 'Proposer', node.isAcceptor && 'Acceptor', node.isLearner && 'Learner']
  return {
    title: textFor(`paxos.role.is${roles.filter(Boolean).join('')}`),
    subtitle:
      campaign && textFor('tile.paxos.ballot', { ballot: ballotText(campaign.ballot), ...campaign.ballot }),
    rows: [
      ...(decree === undefined ? [] : proposerRows(node, decree)),
      ...(node.isAcceptor ? acceptorRows(decree) : []),
      ...(node.isLearner || node.isProposer ? [resultRow(node, decree)] : []),
    ],
  }
}

function proposerRows(
  { rules, roles, isLearner }: PaxosNode,
  { campaign, tallies, maxRound }: Decree,
): TileRow[] {
  if (campaign === null) return maxRound === 0 ? [] : [textRow('paxos.lastRound', maxRound)]
  const total = roles.acceptors.length
  const tally = (label: string, count: number): TileRow =>
    tallyRow(textFor(`tile.paxos.${label}`), count, rules.quorum(total), total)
  const promises = tally('promises', campaign.promises.length)
  if (campaign.phase !== 'accept') return [textRow('paxos.wants', canonicalJson(campaign.wish)), promises]
  const voters = tallies.get(rules.tallyOf(campaign.ballot, campaign.proposal)) ?? []
  const proposal = textRow('paxos.proposes', canonicalJson(campaign.proposal))
  return [proposal, isLearner ? tally('acceptances', voters.length) : promises]
}

function acceptorRows(decree: Decree | undefined): TileRow[] {
  const votes = decree?.vote ? [decree.vote] : []
  const chips = votes.map(({ ballot, value }) => ({
    text: verbatim(`${ballotText(ballot)}: ${canonicalJson(value)}`),
    // An acceptor does not know whether its value is chosen.
    mark: null,
  }))
  const promised = decree?.promised ? ballotText(decree.promised) : textFor('tile.none')
  return [textRow('paxos.promised', promised), chipsRow('paxos.accepted', chips)]
}

function resultRow({ learned }: PaxosNode, decree: Decree | undefined): TileRow {
  const value = decree && learned.get(decree.key)
  return textRow('paxos.result', value === undefined ? textFor('tile.paxos.unknown') : canonicalJson(value))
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
        const proposal = proposals.get(id) ?? { key, ballot, value, acceptors: new Set() }
        proposals.set(id, proposal)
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
