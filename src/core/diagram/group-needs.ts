/** Compares what a group of nodes can reach with what the workload's operations need. */
import type { Connectivity } from '../measure/disruption/impairment.ts'
import { peersOf, reachedCount } from '../measure/disruption/needs-met.ts'
import type { NodeId } from '../model/identity.ts'
import type { Need, NeedRole } from '../model/results/need.ts'

export type Standing =
  /** The group reaches `connected` running members of a quorum. */
  | { readonly kind: 'count'; readonly connected: number; readonly need: Need }
  /** It reaches no node in this role. `nodes` is empty if any of several would do. */
  | { readonly kind: 'missing'; readonly role: NeedRole; readonly nodes: readonly NodeId[] }
  /** Clients do not talk to its nodes, but it reaches one that they talk to. */
  | { readonly kind: 'attached'; readonly role: NeedRole }
  /** It reaches every single node that is needed, and no quorum is. */
  | { readonly kind: 'complete' }
  | { readonly kind: 'stopped' }

export interface GroupNeeds {
  /** For which operations the group has the nodes that they need. Null if clients do not talk to it. */
  readonly serves: 'all' | 'some' | 'none' | null
  /** The smallest shortfall or, if there is none, the smallest surplus. */
  readonly standing: Standing
  /** Whether the standing holds for only some of the operations. */
  readonly varies: boolean
}

/**
 * `workloadNeeds` has the needs of each kind of operation. Returns null if they are unknown, or if the answer depends
 * only on which node leads.
 */
export function groupNeeds(
  members: readonly NodeId[],
  workloadNeeds: readonly (readonly Need[])[],
  connectivity: Connectivity,
): GroupNeeds | null {
  if (workloadNeeds.length === 0) return null
  const running = members.filter((node) => connectivity.isUp(node))
  if (running.length === 0) return { serves: 'none', standing: { kind: 'stopped' }, varies: false }
  const outcomes = workloadNeeds.map((needs) => outcomeOf(running, needs, connectivity))
  const relevant = outcomes.filter(({ standing }) => standing.kind !== 'attached')
  if (relevant.length === 0) return { serves: null, standing: outcomes[0]!.standing, varies: false }
  const unserved = relevant.filter(({ isServed }) => !isServed).map(({ standing }) => standing)
  const standings = relevant.map(({ standing }) => standing)
  const serves = unserved.length === 0 ? 'all' : unserved.length < relevant.length ? 'some' : 'none'
  const standing = serves === 'all' ? tightest(standings) : withAllMissing(tightest(unserved), unserved)
  if (standing.kind === 'complete' && workloadNeeds.flat().some(({ leader }) => leader !== undefined))
    return null
  return {
    serves,
    standing,
    varies: serves === 'some' || standings.some((other) => differs(other, standing)),
  }
}

function outcomeOf(
  running: readonly NodeId[],
  needs: readonly Need[],
  connectivity: Connectivity,
): { readonly isServed: boolean; readonly standing: Standing } {
  const first = needs[0]!
  const entries = running.filter((node) => first.members.includes(node))
  if (entries.length === 0 && running.some((node) => peersOf(node, first, connectivity).length > 0))
    return { isServed: false, standing: { kind: 'attached', role: first.role } }
  // A need is counted from the node that takes the request, unless a member acts for it: the leader, or the replica
  // to which a node without a role of its own passes the request.
  const isDelegated = (entry: NodeId, need: Need): boolean =>
    need.leader !== undefined || (first.role === 'node' && !need.members.includes(entry))
  const countsFrom = (entry: NodeId): number[] =>
    needs.map((need) =>
      need === first || !isDelegated(entry, need)
        ? peersOf(entry, need, connectivity).length
        : reachedCount(entry, need, connectivity),
    )
  const origins = entries.length > 0 ? entries : running
  const unmetOf = (counts: number[]): number => needs.filter(({ count }, i) => counts[i]! < count).length
  const votesOf = (counts: number[]): number =>
    needs.reduce((sum, { role }, i) => sum + (role === 'quorum' ? counts[i]! : 0), 0)
  const counts = origins
    .map(countsFrom)
    .sort((a, b) => unmetOf(a) - unmetOf(b) || votesOf(b) - votesOf(a))[0]!
  const counted = needs.map((need, i) => ({ kind: 'count', connected: counts[i]!, need }) as const)
  const short = counted.filter(({ connected, need }) => connected < need.count)
  if (short.length === 0) {
    const quorums = counted.filter(({ need }) => need.role === 'quorum')
    return { isServed: true, standing: tightest([...quorums, { kind: 'complete' }]) }
  }
  const standings = short.map((item): Standing => {
    const { role, members } = item.need
    return role === 'quorum' ? item : { kind: 'missing', role, nodes: members.length === 1 ? members : [] }
  })
  return { isServed: false, standing: withAllMissing(standings[0]!, standings) }
}

/** The count that is nearest to what is needed; the first standing if none is a count. */
function tightest(standings: readonly Standing[]): Standing {
  const distance = (item: Standing): number =>
    item.kind === 'count' ? Math.abs(item.connected - item.need.count) : Infinity
  return standings.reduce((best, other) => (distance(other) < distance(best) ? other : best))
}

function withAllMissing(standing: Standing, others: readonly Standing[]): Standing {
  if (standing.kind !== 'missing') return standing
  const nodes = others.flatMap((other) =>
    other.kind === 'missing' && other.role === standing.role ? other.nodes : [],
  )
  return { ...standing, nodes: [...new Set(nodes)].sort((a, b) => a.length - b.length || (a < b ? -1 : 1)) }
}

function differs(a: Standing, b: Standing): boolean {
  if (a.kind === 'count' && b.kind === 'count')
    return a.connected !== b.connected || a.need.count !== b.need.count
  return a.kind === 'missing' && b.kind === 'missing' ? a.role !== b.role : a.kind !== b.kind
}
