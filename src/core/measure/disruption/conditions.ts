/** Finds what stood in a request's way in each state of the cluster, and for how long. */
import { link } from '../../fault/partition.ts'
import type { Cause, DisruptionEvidence, Statement } from '../../model/results/disruption.ts'
import { isClient, type ClientId, type NodeId } from '../../model/identity.ts'
import { isIdleAt } from '../../model/external/idle-clients.ts'
import type { Need } from '../../model/results/need.ts'
import type { Span } from '../availability/spans.ts'
import { type ClusterHistory } from './cluster-history.ts'
import type { ClusterState } from './cluster-states.ts'
import { faultsOf, findCausingImpairments, type Connectivity, type Impairment } from './impairment.ts'
import { leaderlessConditions } from './leaderless.ts'
import { checkNeeds, groupSizes, leaderOf } from './needs-met.ts'

/** A statement about one state. */
export interface Condition extends Statement {
  /** Consecutive conditions with equal keys form a period. */
  readonly key: string
  /** Whether it keeps requests with these needs from being served, or those of this client, or only slows them down. */
  readonly scope: 'needs' | 'client' | 'degraded'
  /** The faults on which the statement rests. */
  readonly faults: readonly string[]
}

/** A maximal span with one key, and its conditions in order of time. */
export interface Period extends Span {
  readonly conditions: readonly [Condition, ...Condition[]]
}

const ownerRoles: readonly string[] = ['owner', 'participant', 'publisher']

export class ConditionFinder {
  readonly #history: ClusterHistory
  /** By needs, then by client, then by the index of the state. */
  readonly #periods = new Map<readonly Need[], Map<ClientId, Map<number, Period | null>>>()
  readonly #leaderless = new Map<readonly Need[], ReadonlyMap<number, Condition | null>>()
  readonly #unmet = new Map<readonly Impairment[], Map<readonly Need[], Condition>>()
  readonly #degraded = new Map<readonly Impairment[], Map<readonly Need[], Map<string, Condition[]>>>()
  /** For each client, the first client that no fault and no setting treats differently. */
  readonly #peers = new Map<ClientId, ClientId>()

  constructor(history: ClusterHistory) {
    this.#history = history
    const { nodes, homes, isPinned } = history.model
    const linkSets = new Set(
      history.states.flatMap(({ impairments }) => impairments.map(({ links }) => links)),
    )
    const withClients = [...linkSets].filter((links) =>
      [...links].some((ends) => ends.split('>').some(isClient)),
    )
    const firstOf = new Map<string, ClientId>()
    for (const [client, home] of homes) {
      const affected = withClients.map((links) =>
        nodes.filter((node) => links.has(link(client, node)) || links.has(link(node, client))),
      )
      const signature = `${isPinned ? home : ''} ${affected.join(' ')}`
      this.#peers.set(
        client,
        firstOf.getOrInsertComputed(signature, () => client),
      )
    }
  }

  /** The period around that state for a client's request with these needs; null if nothing was in its way. */
  periodAt(index: number, needs: readonly Need[], sender: ClientId): Period | null {
    const client = this.#peers.get(sender) ?? sender
    const byClient = this.#periods.getOrInsertComputed(
      needs,
      () => new Map<ClientId, Map<number, Period | null>>(),
    )
    const known = byClient.getOrInsertComputed(client, () => new Map<number, Period | null>())
    if (known.has(index)) return known.get(index)!
    const { states } = this.#history
    const found = this.conditionAt(index, needs, client)
    if (found === null) return known.set(index, null) && null
    const continuation = (step: number): Condition[] => {
      const conditions: Condition[] = []
      for (let i = index + step; states[i]?.changes === states[index]!.changes; i += step) {
        const next = this.conditionAt(i, needs, client)
        if (next?.key !== found.key) break
        conditions.push(next)
      }
      return conditions
    }
    const [before, after] = [continuation(-1), continuation(1)]
    const [first, last] = [index - before.length, index + after.length]
    const conditions = [...new Set([...before.reverse(), found, ...after])] as [Condition, ...Condition[]]
    const period = { fromUs: states[first]!.fromUs, untilUs: states[last]!.untilUs, conditions }
    for (let i = first; i <= last; i++) known.set(i, period)
    return period
  }

  /** The obstacle to such a request in that one state. */
  conditionAt(index: number, needs: readonly Need[], client: ClientId): Condition | null {
    const history = this.#history
    const state = history.states[index]!
    const ownCondition = history.model.isPinned ? this.#pinned(state, needs, client) : null
    const unmet = ownCondition ?? this.#unmetNeed(state, needs)
    if (unmet !== null) return unmet
    const leaderless = this.#leaderless
      .getOrInsertComputed(needs, () => leaderlessConditions(history, needs))
      .get(index)
    // A leader that stopped or was cut off explains an election. Otherwise a degradation that no leader could avoid does.
    if (leaderless && leaderless.faults.length > 0) return leaderless
    if (leaderless !== undefined) return this.#degradation(state, needs, client) ?? leaderless
    return this.#stranded(state, needs, client) ?? this.#degradation(state, needs, client) ?? inDoubt(state)
  }

  /** The client asks only its home node, which is down or would redirect it even without faults. */
  #pinned(state: ClusterState, needs: readonly Need[], client: ClientId): Condition | null {
    const home = this.#history.model.homes.get(client)
    if (home === undefined) return null
    const leaders = [...state.roles].flatMap(([node, role]) =>
      role.leads && !state.stopped.has(node) ? node : [],
    )
    if (this.#history.model.idlesClients === true && isIdleAt(home, leaders)) return null
    const service = this.#history.service(needs, state)
    const [entry] = needs
    // A replaced leader that does not know it may go on serving.
    const claimsToLead = leaders.includes(home)
    const isRedirected =
      entry?.leader !== undefined &&
      service.unmet === null &&
      !service.entries.includes(home) &&
      !claimsToLead
    if (isRedirected || entry?.members.includes(home) === false)
      return condition('client', 'pinned-clients', { nodes: [] }, [])
    if (!state.stopped.has(home) || service.unmet !== null) return null
    const causes = totalImpairments(state).filter(({ nodes }) => nodes.includes(home))
    return condition('client', 'node-down', { nodes: [home] }, causes, home)
  }

  /** Too few nodes are running or connected. */
  #unmetNeed(state: ClusterState, needs: readonly Need[]): Condition | null {
    const history = this.#history
    const result = history.quorum(needs, state)
    if (result.unmet === null) return null
    const byNeeds = this.#unmet.getOrInsertComputed(
      state.impairments,
      () => new Map<readonly Need[], Condition>(),
    )
    return byNeeds.getOrInsertComputed(needs, () => {
      const { role, members, count } = result.unmet
      const connectivity = history.connectivity(state)
      // The request never gets as far as its later needs.
      const reached = needs.slice(0, needs.indexOf(result.unmet) + 1)
      const causes = findCausingImpairments(
        totalImpairments(state),
        (remaining) => checkNeeds(reached, remaining, null).unmet !== null,
      )
      const stopped = members.filter((node) => state.stopped.has(node))
      const silent = members.filter((node) => !connectivity.isUp(node) && !stopped.includes(node))
      if ((role === 'quorum' || count > 1) && !result.isCutOff) {
        const groups = groupSizes(result.unmet, connectivity)
        const evidence = { nodes: stopped, groups, needed: count, ...(silent.length > 0 && { silent }) }
        return condition('needs', 'no-quorum', evidence, causes, count)
      }
      const isCutOff = stopped.length < members.length
      const cause = result.isCutOff ? 'partition' : ownerRoles.includes(role) ? 'owner-down' : 'node-down'
      // The request may need further nodes in this role, to which the same has happened.
      const isAlike = (need: Need): boolean => {
        const own = checkNeeds([...reached.slice(0, -1), need], connectivity, null)
        const isRunning = need.members.some((node) => !state.stopped.has(node))
        return own.unmet === need && own.isCutOff === result.isCutOff && isRunning === isCutOff
      }
      const others = needs.slice(reached.length).filter((need) => need.role === role && isAlike(need))
      const nodes = [...new Set([...members, ...others.flatMap((need) => need.members)])]
      const evidence = { nodes, role, ...(isCutOff && { isCutOff }) }
      return condition('needs', cause, evidence, causes, `${role} ${isCutOff}`)
    })
  }

  /** The cluster serves, but on the other side of a partition. */
  #stranded(state: ClusterState, needs: readonly Need[], client: ClientId): Condition | null {
    const history = this.#history
    const connectivity = history.connectivity(state)
    const entries = this.#entries(state, needs)
    const isStranded = (remaining: Connectivity): boolean =>
      !entries.some((node) => remaining.areLinked(client, node))
    if (entries.length === 0 || !isStranded(connectivity)) return null
    const silent = state.impairments.flatMap(({ isSilent, nodes }) => (isSilent ? nodes : []))
    const nodes = history.model.nodes.filter(
      (node) => connectivity.areLinked(client, node) && !silent.includes(node),
    )
    const causes = findCausingImpairments(totalImpairments(state), isStranded)
    const led = needs.find((need) => need.leader !== undefined)
    const leader = led === undefined ? null : leaderOf(led, state.roles)
    const lacksLeader = leader !== null && nodes.length > 0 && !connectivity.areLinked(client, leader)
    const evidence = { nodes, isCutOff: true, ...(lacksLeader && { leader }) } as const
    return condition('client', 'partition', evidence, causes, `${nodes.join()} ${evidence.leader}`)
  }

  /** The request cannot avoid a degraded node or link. The most severe degradation is the cause. */
  #degradation(state: ClusterState, needs: readonly Need[], client: ClientId): Condition | null {
    const significant = state.impairments.filter(({ severity }) => severity >= 1)
    if (significant.every(({ isTotal }) => isTotal)) return null
    const roles = this.#history.service(needs, state).unmet === null ? state.roles : null
    const byNeeds = this.#degraded.getOrInsertComputed(
      state.impairments,
      () => new Map<readonly Need[], Map<string, Condition[]>>(),
    )
    const byEntry = byNeeds.getOrInsertComputed(needs, () => new Map<string, Condition[]>())
    const leaders = [...(roles ?? [])].flatMap(([node, { role, leads }]) =>
      needs.some(({ leader }) => (leader === true ? leads : leader === role)) ? node : [],
    )
    const [found = null] = byEntry.getOrInsertComputed(`${client} ${leaders.join()}`, () => {
      const causes = findCausingImpairments(significant, (remaining) => {
        const result = checkNeeds(needs, remaining, roles)
        if (result.unmet !== null) return true
        return needs.length > 0 && !result.entries.some((node) => remaining.areLinked(client, node))
      })
      const degraded = causes.filter(({ isTotal }) => !isTotal)
      if (degraded.length === 0) return []
      const { cause } = degraded.reduce((worst, item) => (item.severity > worst.severity ? item : worst))
      const named = degraded.filter((item) => item.cause === cause)
      const nodes = [...new Set(named.flatMap((item) => item.nodes))]
      return [condition('degraded', cause, { nodes }, causes, `${faultsOf(named).join()} ${nodes.join()}`)]
    })
    return found
  }

  /** The nodes that can take the request; all nodes if its needs are unknown. */
  #entries(state: ClusterState, needs: readonly Need[]): readonly NodeId[] {
    const service = this.#history.service(needs, state)
    return needs.length > 0 && service.unmet === null ? service.entries : this.#history.model.nodes
  }
}

function inDoubt({ blocked }: ClusterState): Condition | null {
  return blocked.length === 0 ? null : condition('degraded', 'in-doubt', { nodes: blocked }, [])
}

/** Conditions with another `subject` begin another period. */
function condition(
  scope: Condition['scope'],
  cause: Cause,
  evidence: DisruptionEvidence,
  causes: readonly Impairment[],
  subject: string | number = '',
): Condition {
  return { key: `${scope} ${cause} ${subject}`, scope, cause, evidence, faults: faultsOf(causes) }
}

function totalImpairments({ impairments }: ClusterState): Impairment[] {
  return impairments.filter(({ isTotal }) => isTotal)
}
