/** The learner: counts votes, records the chosen value and announces it. */
import type { Json } from '../../base/json.ts'
import type { NodeId } from '../../model/identity.ts'
import { cancelTimer, note, sendEarly } from '../_parts/effects.ts'
import type { MessageOf } from './messages.ts'
import { noteRole } from './proposer.ts'
import { decreeOf, persistRow, reply, retryTimer, type PaxosNode } from './state.ts'

/** A value is chosen when a majority has accepted it in one ballot (PAXOS-7). */
export function onAccepted(
  node: PaxosNode,
  from: NodeId,
  { key, ballot, value }: MessageOf<'Accepted'>,
): void {
  if (!node.isLearner) return node.say?.('notLearner')
  if (node.learned.has(key)) return node.say?.('knownAlready', { value: node.learned.get(key) })
  const decree = decreeOf(node, key)
  const { rules } = node
  const tally = rules.tallyOf(ballot, value)
  const counted = decree.tallies.get(tally) ?? []
  if (!rules.isNewAnswer(counted, from)) return node.say?.('countedAlready', { from, ballot })
  const voters = [...counted, from]
  decree.heardUs = node.nowUs
  decree.tallies.set(tally, voters)
  const needed = rules.quorum(node.roles.acceptors.length)
  if (voters.length < needed) return node.say?.('acceptancesMissing', { ballot, value, voters, needed })
  node.say?.('learned', { ballot, value, voters, needed })
  learn(node, key, value)
}

/** A chosen value is final: ends the work on this decree and responds to its clients. */
export function learn(node: PaxosNode, key: string, value: Json): void {
  if (node.learned.has(key)) return
  const decree = decreeOf(node, key)
  node.learned.set(key, value)
  node.learnedOrder.push(key)
  node.open.delete(key)
  decree.tallies.clear()
  persistRow(node, { kind: 'put', table: 'learned', key: node.learnedOrder.length, value: { key, value } })
  note(node, { kind: 'learned', key, value })
  const { campaign } = decree
  if (campaign !== null) {
    for (const [client, seq] of campaign.clients) reply(node, client, seq, value)
    cancelTimer(node, retryTimer(key))
    decree.campaign = null
  }
  noteRole(node)
  notifyLearners(node, key, value)
}

/** The distinguished learner informs the nodes that the acceptors do not (PAXOS-8). */
function notifyLearners(node: PaxosNode, key: string, value: Json): void {
  const { learners, proposers } = node.roles
  if (learners[0] !== node.self) return
  const recipients = new Set(proposers.filter((proposer) => !learners.includes(proposer)))
  if (node.settings.isDistinguished) for (const learner of learners) recipients.add(learner)
  const message = { type: 'Chosen', decrees: [{ key, value }], upTo: null } as const
  for (const to of recipients) if (to !== node.self) sendEarly(node, to, message)
}
