/**
 * Says what a proposer or a learner is waiting for before a decree's value is chosen. A decree is one instance of Paxos,
 * for one key. A campaign is a proposer's attempt to get a value chosen for it.
 */
import type { NodeId } from '../../model/identity.ts'
import type { RequestSubject, Wait, WaitSource, WaitSubject } from '../../model/wait.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { fromNodes, fromNodesOrDisk, fromTimer, redirecting, waiting } from '../_parts/waits.ts'
import { proposerFor } from './proposer.ts'
import { retryTimer, type Campaign, type Decree, type PaxosNode } from './state.ts'

export function waitOf(node: PaxosNode, subject: WaitSubject): Wait | null {
  if (subject.kind === 'key') return learnerWait(node, subject.key)
  if (subject.kind !== 'request') return null
  const { operation } = subject
  if (operation.f === 'read') return node.isLearner ? null : referral(node, node.roles.learners[0]!, subject)
  if (operation.f !== 'propose') return null
  if (!node.isProposer) return referral(node, proposerFor(node), subject)
  const decree = node.decrees.get(operation.key)
  return decree === undefined || decree.campaign === null ? null : campaignWait(node, decree, decree.campaign)
}

/**
 * A campaign backs off before its next ballot (`waiting`), collects promises (`prepare`), or has sent its proposal and
 * waits to learn that it is chosen. `tallies` has the acceptors that have voted for each proposal.
 */
function campaignWait(node: PaxosNode, { key, tallies }: Decree, campaign: Campaign): Wait {
  const { self, roles, rules } = node
  const alsoEndedBy = otherBallots(node)
  if (campaign.phase === 'waiting') {
    const text = textFor('wait.paxos.backOff', { node: self, key })
    return waiting(text, [fromTimer(retryTimer(key))], { rule: 'retry', reason: 'contention', alsoEndedBy })
  }
  if (campaign.phase === 'prepare') {
    const voters = campaign.promises.map(({ from }) => from)
    const size = roles.acceptors.length
    const count = { has: voters.length, needs: rules.promisesNeeded(rules.quorum(size), size) }
    const text = textFor('wait.paxos.promises', { node: self, key, lost: campaign.lost, ...count })
    return waiting(text, silentAcceptors(node, voters, 'Promise'), {
      count,
      rule: 'majority-promises',
      reason: campaign.lost > 0 ? 'contention' : 'work',
      timeoutAt: self,
      alsoEndedBy,
    })
  }
  const learner = roles.learners[0]!
  // A proposer that is a learner counts the votes itself, unless they go only to another, distinguished learner.
  const countsVotes = node.isLearner && (!node.settings.isDistinguished || learner === self)
  if (countsVotes)
    return votesWait(node, key, tallies.get(rules.tallyOf(campaign.ballot, campaign.proposal)) ?? [])
  const text = textFor('wait.paxos.learner', { node: self, key, learner })
  return waiting(text, fromNodes([learner], ['Chosen'], { kind: 'key', key }), {
    rule: 'chosen',
    alsoEndedBy,
  })
}

/** A learner does not know which ballot will succeed, so it states the one with the most votes. */
function learnerWait(node: PaxosNode, key: string): Wait | null {
  if (!node.isLearner || node.learned.has(key)) return null
  const tallies = [...(node.decrees.get(key)?.tallies.values() ?? [])]
  return votesWait(node, key, tallies.toSorted((a, b) => b.length - a.length)[0] ?? [])
}

/** PAXOS-7: a value is chosen once a quorum of acceptors has accepted it. */
function votesWait(node: PaxosNode, key: string, voters: readonly NodeId[]): Wait {
  const count = { has: voters.length, needs: node.rules.quorum(node.roles.acceptors.length) }
  const text = textFor('wait.paxos.votes', { node: node.self, key, ...count })
  return waiting(text, silentAcceptors(node, voters, 'Accepted'), {
    count,
    rule: 'chosen',
    timeoutAt: node.self,
    alsoEndedBy: otherBallots(node),
  })
}

function silentAcceptors(
  { self, roles }: PaxosNode,
  voters: readonly NodeId[],
  message: string,
): WaitSource[] {
  const missing = roles.acceptors.filter((acceptor) => !voters.includes(acceptor))
  return fromNodesOrDisk(self, missing, [message])
}

/** A value that is chosen in any ballot answers the client. */
function otherBallots({ self, nodes, roles, isLearner }: PaxosNode): WaitSource[] {
  const announcements = fromNodes(
    nodes.filter((other) => other !== self),
    ['Chosen'],
  )
  return isLearner
    ? [...announcements, ...fromNodesOrDisk(self, roles.acceptors, ['Accepted'])]
    : announcements
}

function referral({ self }: PaxosNode, to: NodeId, request: RequestSubject): Wait {
  return redirecting(textFor('wait.shared.refers', { node: self, to }), { to, request })
}
