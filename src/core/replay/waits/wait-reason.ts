/**
 * Gives a request's reason at one moment. The cluster's state comes first: it says which nodes could serve the request.
 * The waits of those nodes then say why they have not. A client that asks a dead node is thus no reason while nobody could
 * serve it anyway, and neither is the vain election of a node that is cut off.
 */
import type { ClusterHistory } from '../../measure/disruption/cluster-history.ts'
import type { ClusterState } from '../../measure/disruption/cluster-states.ts'
import type { Connectivity } from '../../measure/disruption/impairment.ts'
import { isOwnClient, type NodeId } from '../../model/identity.ts'
import {
  blockedSources,
  stopsAllMessages,
  isClientWait,
  type WaitChain,
} from '../../model/results/wait-chain.ts'
import type { Need } from '../../model/results/need.ts'
import type { Reason } from '../../model/wait.ts'
import type { TracedRequest, WaitTracer } from './wait-tracer.ts'

export interface ReasonedWait {
  readonly reason: Reason
  readonly chain: WaitChain | null
  /** For `unreachable`, the need that the cluster's state does not meet. */
  readonly unmet?: Need
  /** For `unreachable`, set if the client has no link to any node that could serve it. */
  readonly isCutOff?: true
}

export interface Moment {
  readonly tracer: WaitTracer
  readonly cluster: Pick<ClusterHistory, 'model' | 'needsOf' | 'quorum' | 'service' | 'connectivity'>
  readonly state: ClusterState
  readonly nowUs: number
  /** False if the nodes may be using another quorum than the one with which the run began. */
  readonly isQuorumKnown: boolean
}

/**
 * While no leader works, the nodes that could replace it wait for different things, and the first of these that any of them
 * has is the reason. Once one node stands for election, for example, the others' timeouts no longer matter.
 */
const leaderlessOrder: readonly Reason[] = ['slow', 'election', 'timeout', 'recovery', 'unreachable']

/** `ownChain` begins at a node that the client has asked. */
export function reasonAt(traced: TracedRequest, ownChain: WaitChain | null, moment: Moment): ReasonedWait {
  const { tracer, cluster, state, nowUs } = moment
  const { request, sinceUs } = traced
  const connectivity = cluster.connectivity(state)
  const reasonOf = (chain: WaitChain): Reason => chainReason(chain, connectivity)
  const own = {
    chain: ownChain,
    reason: ownChain ? reasonOf(ownChain) : tracer.isUnderWay(traced) ? 'work' : 'unknown',
  } as const
  const needs = cluster.needsOf(request.operation, state)
  if (needs.length === 0) return own
  const waitsAt = (nodes: readonly NodeId[]): ReasonedWait[] =>
    nodes.flatMap((node) => {
      const chain = tracer.nodeChainOf(node, request, { sinceUs, nowUs })
      return chain === null ? [] : { chain, reason: reasonOf(chain) }
    })

  const quorum = cluster.quorum(needs, state)
  if (quorum.unmet !== null) {
    const isConfirmed =
      moment.isQuorumKnown ||
      (ownChain !== null &&
        blockedSources(ownChain).some(({ obstacle, isSpare }) => stopsAllMessages(obstacle) && !isSpare))
    return isConfirmed ? { ...own, reason: 'unreachable', unmet: quorum.unmet } : own
  }

  const service = cluster.service(needs, state)
  const servers = service.unmet === null ? service.entries.filter((node) => tracer.isWorking(node)) : []
  if (servers.length === 0) {
    // A node that never takes requests, such as a view service, may be the one that cannot appoint a leader.
    const bystanders = cluster.model.nodes.filter(
      (node) => !needs.some(({ members }) => members.includes(node)),
    )
    const refusal = waitsAt(bystanders).find(
      ({ reason, chain }) =>
        chain![0]!.reason !== 'client' && (reason === 'operator' || reason === 'unreachable'),
    )
    if (refusal !== undefined) return refusal
    // A node that counts answers says most, and one that only refers to another least.
    // No node could serve, so a chain that ends at the wrong node, such as a removed leader, has its first node's reason.
    const waits = waitsAt(quorum.entries)
      .map((wait) => (wait.reason === 'client' ? { ...wait, reason: wait.chain![0]!.reason! } : wait))
      .sort((a, b) => rankOf(a.chain!) - rankOf(b.chain!))
    const first = leaderlessOrder.map((reason) => waits.find((wait) => wait.reason === reason)).find(Boolean)
    // A Byzantine leader keeps the others busy, until their timeouts remove it.
    const isMisled = service.unmet === null && waits.length > 0
    const found: ReasonedWait = first ?? (isMisled ? { ...waits[0]!, reason: 'timeout' } : own)
    // The user's own request goes to one node only, and never meets the waits of the others.
    const isFailover = found.reason === 'timeout' || found.reason === 'election'
    return isFailover && isOwnClient(request.client) && ownChain !== null
      ? { ...found, chain: ownChain }
      : found
  }

  if (!servers.some((node) => connectivity.areLinked(request.client, node)))
    return { ...own, reason: 'unreachable', isCutOff: true }
  if (ownChain === null || isClientWait(ownChain) || servers.includes(ownChain[0]!.node)) return own
  // The client is with another node. That is in order if this node has passed the request on, or serves it as a follower.
  const [passedOn] = waitsAt(servers).filter(({ reason }) => reason !== 'client')
  const isGettingOn =
    tracer.holdsRequest(ownChain[0]!.node, request) && quorum.entries.includes(ownChain[0]!.node)
  return passedOn ?? (isGettingOn ? own : { ...own, reason: 'client' })
}

function rankOf(chain: WaitChain): number {
  return chain[0]!.count === null ? chain.length : 0
}

/** The obstacles that the last wait cannot do without decide. Otherwise the reason is the one that the waits declare. */
export function chainReason(chain: WaitChain, connectivity: Connectivity): Reason {
  const last = chain.at(-1)!
  const obstacles = blockedSources(chain).filter(({ isSpare }) => isSpare !== true)
  // A link that loses or holds every message is not slow, but cut.
  if (
    obstacles.some(
      ({ node, obstacle }) => !stopsAllMessages(obstacle) && connectivity.areLinked(last.node, node),
    )
  )
    return 'slow'
  const declared = chain.findLast(({ reason }) => reason !== 'work')?.reason ?? last.reason ?? 'unknown'
  if (isClientWait(chain) || last.reason === 'operator') return declared
  if (obstacles.length > 0 && last.timesOut !== true) return 'unreachable'
  // An election whose votes are split needs another round, and is still an election.
  if (obstacles.length > 0) return last.reason === 'election' ? 'election' : 'timeout'
  return last.awaitsResend === true && declared === 'work' ? 'timeout' : declared
}
