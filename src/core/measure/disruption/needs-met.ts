/** Compares what a request needs with the nodes that run, reach each other and lead. */
import type { NodeId } from '../../model/identity.ts'
import type { Need } from '../../model/results/need.ts'
import type { ClusterState } from './cluster-states.ts'
import type { Connectivity } from './impairment.ts'

type Roles = ClusterState['roles']

/** The nodes at which a request can be served, or else the first need that is not met. */
export type NeedsResult =
  | { readonly unmet: null; readonly entries: readonly NodeId[] }
  | { readonly unmet: Need; readonly isCutOff: false }
  /** The need's members could serve, but `entries`, the nodes that clients talk to, cannot reach them. */
  | { readonly unmet: Need; readonly isCutOff: true; readonly entries: readonly NodeId[] }

/** With `roles`, a need that has a leader must be met by its current leader; without, by any member. */
export function checkNeeds(
  needs: readonly Need[],
  connectivity: Connectivity,
  roles: Roles | null,
): NeedsResult {
  let entries: readonly NodeId[] | null = null
  for (const need of needs) {
    const servers = servingMembers(need, connectivity, roles)
    const isServed = (entry: NodeId): boolean =>
      isAskedDirectly(need, needs)
        ? peersOf(entry, need, connectivity).length >= need.count
        : servers.some((server) => connectivity.areLinked(entry, server))
    const connected: readonly NodeId[] = entries === null ? servers : entries.filter(isServed)
    if (connected.length === 0)
      return servers.length === 0
        ? { unmet: need, isCutOff: false }
        : { unmet: need, isCutOff: true, entries: entries ?? [] }
    entries = connected
  }
  return { unmet: null, entries: entries ?? [] }
}

/** A proposer asks each member of the quorum itself, so the links among the members do not count. */
export function isAskedDirectly(need: Need, needs: readonly Need[]): boolean {
  return need.role === 'quorum' && needs[0]!.role === 'proposer'
}

/** The members that reach enough others. */
function servingMembers(need: Need, connectivity: Connectivity, roles: Roles | null): NodeId[] {
  const leader = roles === null || need.leader === undefined ? undefined : leaderOf(need, roles)
  const reachesWitness = (node: NodeId): boolean =>
    need.witnesses?.some(
      (witness) => witness !== node && connectivity.isUp(witness) && connectivity.areLinked(node, witness),
    ) ?? true
  return need.members.filter(
    (node) =>
      (leader === undefined || (node === leader && reachesWitness(node))) &&
      connectivity.isUp(node) &&
      (need.count === 1 || peersOf(node, need, connectivity).length >= need.count),
  )
}

/** The member that believes that it leads in the highest epoch. */
export function leaderOf({ members, leader }: Need, roles: Roles): NodeId | null {
  let [found, epoch]: [NodeId | null, number] = [null, -Infinity]
  for (const node of members) {
    const role = roles.get(node)
    if (role !== undefined && role.epoch > epoch && (leader === true ? role.leads : role.role === leader))
      [found, epoch] = [node, role.epoch]
  }
  return found
}

/** The sizes of the connected groups of running members, largest first. Overlapping groups count each node once. */
export function groupSizes(need: Need, connectivity: Connectivity): number[] {
  const sizes: number[] = []
  let members = need.members.filter((node) => connectivity.isUp(node))
  while (members.length > 0) {
    const rest = { ...need, members }
    const groups = members.map((node) => peersOf(node, rest, connectivity))
    const largest = groups.reduce((best, group) => (group.length > best.length ? group : best))
    sizes.push(largest.length)
    members = members.filter((node) => !largest.includes(node))
  }
  return sizes
}

/** The size of the largest connected group of members that has a link to `entry`. */
export function reachedCount(entry: NodeId, need: Need, connectivity: Connectivity): number {
  const sizes = peersOf(entry, need, connectivity).map((peer) => peersOf(peer, need, connectivity).length)
  return Math.max(0, ...sizes)
}

/** The running members with which a node exchanges messages, itself included. */
export function peersOf(node: NodeId, { members }: Need, connectivity: Connectivity): NodeId[] {
  return members.filter((peer) => connectivity.isUp(peer) && connectivity.areLinked(node, peer))
}
