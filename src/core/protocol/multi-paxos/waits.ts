/**
 * Says what a Multi-Paxos node with a request is waiting for, in each role.
 */
import type { NodeId } from '../../model/identity.ts'
import { isReadOnly } from '../../model/operation.ts'
import type { RequestSubject, Wait, WaitSource, WaitSubject } from '../../model/wait.ts'
import { textFor } from '../../text/catalogue-text.ts'
import {
  anyOneOf,
  fromNodes,
  fromNodesOrDisk,
  fromTimer,
  isFor,
  redirecting,
  refusing,
  waiting,
} from '../_parts/waits.ts'
import { bitOf, isIsolated, type Candidacy, type Leadership, type PaxosState, type Tally } from './state.ts'

const proposerMessages = ['Accept', 'Heartbeat']

export function waitOf(state: PaxosState, subject: WaitSubject): Wait | null {
  if (subject.kind !== 'request') return null
  const { role, sessions } = state.volatile
  const isExecuted = (sessions.get(subject.client)?.seq ?? 0) >= subject.seq
  if (isExecuted) return null
  if (role.kind === 'leader') return leaderWait(state, role, subject)
  if (state.volatile.preVotes !== null) return preVoteWait(state, state.volatile.preVotes)
  return role.kind === 'candidate' ? candidateWait(state, role) : followerWait(state, subject)
}

/**
 * A read first waits until a quorum confirms the leader. Then it waits, like a write, for the votes on the first open
 * slot. A request that the leader does not hold yet has a wait only if the leader would refuse it.
 */
function leaderWait(state: PaxosState, leadership: Leadership, request: RequestSubject): Wait | null {
  const node = state.self
  const alsoEndedBy = [fromTimer('heartbeat'), ...otherProposers(state)]
  const read = leadership.reads.find((one) => isFor(request, one))
  if (read !== undefined && state.rules.confirmsReads && read.round > leadership.confirmedRound) {
    const { count, sources } = confirmationsOf(state, leadership, read.round)
    return waiting(textFor('wait.multi-paxos.confirmations', { node, ...count }), sources, {
      count,
      alsoEndedBy,
    })
  }
  const isProposed = state.volatile.waiting.get(request.client) === request.seq
  if (read !== undefined || isProposed) {
    const slot = blockingSlotOf(state, leadership, request)
    const { count, missing } = tallyOf(state, leadership.votes.get(slot) ?? { voters: 0, count: 0 })
    const text = textFor('wait.multi-paxos.votes', { node, slot, ...count })
    return waiting(text, fromNodesOrDisk(node, missing, ['Accepted']), { count, alsoEndedBy })
  }
  const isRefused = isIsolated(state, leadership) && needsQuorum(state, request)
  return isRefused ? isolatedWait(state, leadership, alsoEndedBy) : null
}

/** Every request needs one, except a read that skips the log while an injected bug leaves out its confirmation. */
function needsQuorum({ settings, rules }: PaxosState, { operation }: RequestSubject): boolean {
  const skipsLog = isReadOnly(operation) && settings.reads === 'index'
  return skipsLog ? rules.confirmsReads : true
}

/** A leader that has not heard from a quorum for a while refuses new requests, until one confirms a further round. */
function isolatedWait(state: PaxosState, leadership: Leadership, alsoEndedBy: readonly WaitSource[]): Wait {
  const node = state.self
  const { count, sources } = confirmationsOf(state, leadership, leadership.confirmedRound + 1)
  return refusing(textFor('wait.multi-paxos.isolated', { node, ...count }), sources, { count, alsoEndedBy })
}

/**
 * The slot whose votes the request waits for. MPAXOS-9: slots are executed in order, so that is the first open one. Under
 * the injected bug `executes-past-a-gap`, it is the request's own.
 */
function blockingSlotOf(
  { durable, volatile, rules }: PaxosState,
  { votes }: Leadership,
  request: RequestSubject,
): number {
  const firstOpenSlot = volatile.executed + 1
  const requestSlot = [...votes.keys()].find((slot) => {
    const command = durable.slots.get(slot)?.command ?? null
    return command !== null && isFor(request, command)
  })
  if (requestSlot === undefined) return firstOpenSlot
  // Asks the rule in force, which may be the bug: if only the request's slot were chosen, would it be executed?
  const runsOnceChosen = rules.nextToExecute(volatile.executed, new Set([requestSlot])) === requestSlot
  return runsOnceChosen ? requestSlot : firstOpenSlot
}

/** MPAXOS-5: a candidate needs a quorum of promises, and then the chosen slots that it has missed. */
function candidateWait(state: PaxosState, { answers, promises }: Candidacy): Wait {
  const node = state.self
  const { count, missing } = tallyOf(state, answers)
  const alsoEndedBy = [fromTimer('suspect'), ...otherProposers(state)]
  if (count.has < count.needs) {
    const text = textFor('wait.multi-paxos.promises', { node, ...count })
    return refusing(text, fromNodesOrDisk(node, missing, ['Promise']), {
      count,
      reason: 'election',
      alsoEndedBy,
    })
  }
  const ahead = promises.filter(({ promise }) => promise.chosenUpTo > state.volatile.executed)
  const holders = ahead.map(({ from }) => from)
  return refusing(textFor('wait.multi-paxos.catchUp', { node }), fromNodes(holders, ['Chosen', 'Snapshot']), {
    reason: 'recovery',
    needs: anyOneOf(holders),
    alsoEndedBy,
  })
}

/** MPAXOS-19: a node starts a ballot only once a quorum has granted its pre-vote. */
function preVoteWait(state: PaxosState, preVotes: Tally): Wait {
  const { count, missing } = tallyOf(state, preVotes)
  const voters = missing.filter((node) => node !== state.self)
  const text = textFor('wait.multi-paxos.preVotes', { node: state.self, ...count })
  return refusing(text, fromNodes(voters, ['PreVoteGranted']), {
    count,
    reason: 'election',
    alsoEndedBy: otherProposers(state),
  })
}

function followerWait(state: PaxosState, request: RequestSubject): Wait {
  const { self: node, peers, volatile } = state
  const alsoEndedBy = otherProposers(state)
  const suspicion = fromTimer('suspect')
  if (volatile.leader !== null) {
    const to = volatile.leader
    const text = textFor('wait.multi-paxos.follows', { node, to })
    return redirecting(
      text,
      { to, request, messages: proposerMessages },
      { reason: 'timeout', alsoEndedBy: [suspicion, ...alsoEndedBy] },
    )
  }
  if (volatile.repair !== null)
    return refusing(textFor('wait.multi-paxos.repair', { node }), fromNodes(peers, ['RepairResponse']), {
      reason: 'recovery',
      needs: anyOneOf(peers),
      alsoEndedBy,
    })
  const sources = [suspicion, ...fromNodes(peers, proposerMessages, request)]
  return refusing(textFor('wait.multi-paxos.noLeader', { node }), sources, {
    reason: 'election',
    needs: anyOneOf(peers),
    alsoEndedBy,
  })
}

type Count = { readonly has: number; readonly needs: number }

/**
 * `voters` is a bit set of the nodes that have answered, and `missing` lists those whose answer would raise the count.
 * Under the injected bug `counts-an-answer-twice`, that is every node.
 */
function tallyOf(state: PaxosState, { voters, count }: Tally): { count: Count; missing: NodeId[] } {
  const missing = state.nodes.filter((node) => state.rules.isNewAnswer(voters, bitOf(state, node)))
  return { count: { has: count, needs: state.quorum }, missing }
}

/** The proposer counts as having answered every round. */
function confirmationsOf(
  { nodes, quorum }: PaxosState,
  { peers }: Leadership,
  round: number,
): { count: Count; sources: WaitSource[] } {
  const missing = [...peers].filter(([, peer]) => peer.round < round).map(([node]) => node)
  return {
    count: { has: nodes.length - missing.length, needs: quorum },
    sources: fromNodes(missing, ['HeartbeatAck']),
  }
}

/**
 * Messages from other nodes that also end a wait, because a node answers for a command that it once proposed, whoever
 * tells it that the command is chosen.
 */
function otherProposers({ peers }: PaxosState): WaitSource[] {
  return fromNodes(peers, [...proposerMessages, 'Chosen', 'Snapshot'])
}
