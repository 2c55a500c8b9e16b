import type { Prng } from '../base/prng.ts'
import { unreachable } from '../base/unreachable.ts'
import type { NodeId } from '../model/identity.ts'
import { selectors, type Selector, type Target } from '../model/fault.ts'
import { siteNameOf, targetedSite, type Site } from '../model/settings/sites.ts'

/** The state of a node that selectors use. */
export interface NodeStatus {
  readonly node: NodeId
  readonly up: boolean
  readonly leads: boolean
  readonly epoch: number
  /** Whether it holds a replica and does not lead. */
  readonly isBackup: boolean
  /** Whether it can ever be a backup. If omitted, `follower` takes any node. */
  readonly canBeBackup?: boolean
}

/** Marks the nodes that can be backups. A driver's statuses may be objects with getters, which a spread would lose. */
export function withReplicas(
  cluster: readonly NodeStatus[],
  replicas?: readonly NodeId[],
): readonly NodeStatus[] {
  if (replicas === undefined) return cluster
  return cluster.map(({ node, up, leads, epoch, isBackup }) => ({
    node,
    up,
    leads,
    epoch,
    isBackup,
    canBeBackup: replicas.includes(node),
  }))
}

export function isSelector(target: Target): target is Selector {
  return selectors.includes(target)
}

/** The nodes that a target resolves to now; empty when there is none (no leader at the moment, no such node). */
export function resolveTarget(
  target: Target,
  cluster: readonly NodeStatus[],
  prng: Prng,
  sites: readonly Site[] = [],
): NodeId[] {
  const nodes = cluster.map((status) => status.node)
  const site = targetedSite(target, sites)
  if (site !== undefined) return nodes.filter((node) => site.nodes.includes(node))
  if (!isSelector(target)) return nodes.includes(target) ? [target] : []
  switch (target) {
    case 'leader':
    case 'coordinator':
      return leader(cluster)
    case 'follower':
    case 'participant':
      return oneOf(othersThan(leader(cluster), target, cluster), prng)
    case 'backup':
      return oneOf(
        cluster.filter((status) => status.up && status.isBackup),
        prng,
      )
    case 'random':
      return oneOf(cluster, prng)
    case 'minority':
      return prng.shuffle(nodes).slice(0, Math.floor((nodes.length - 1) / 2))
    case 'majority':
      return prng.shuffle(nodes).slice(0, Math.floor(nodes.length / 2) + 1)
    case 'all':
      return nodes
    default:
      return unreachable(target)
  }
}

/**
 * The nodes of each group of a partition. A node joins the group of the most specific member that matches it: the leader,
 * its name, `backup`, another selector, its site, `all`. So `all` stands for the remaining nodes.
 */
export function resolveGroups(
  groups: readonly (readonly Target[])[],
  cluster: readonly NodeStatus[],
  prng: Prng,
  sites: readonly Site[] = [],
): NodeId[][] {
  const placed = new Set<NodeId>()
  const leaders = leader(cluster)
  const resolve = (member: Target): NodeId[] => {
    const free = cluster.filter(({ node }) => !placed.has(node))
    if (member === 'follower' || member === 'participant')
      return oneOf(othersThan(leaders, member, free), prng)
    if (member === 'minority' || member === 'majority')
      return prng.shuffle(free.map(({ node }) => node)).slice(
        0,
        expandTarget(
          member,
          cluster.map(({ node }) => node),
        ).length,
      )
    if (member === 'random' || member === 'backup') return resolveTarget(member, free, prng)
    return resolveTarget(member, cluster, prng, sites).filter((node) => !placed.has(node))
  }
  const resolved = groups.map((group) => group.map((member) => ({ member, nodes: [] as NodeId[] })))
  for (const entry of resolved.flat().sort((a, b) => precedenceOf(a.member) - precedenceOf(b.member))) {
    entry.nodes = resolve(entry.member)
    for (const node of entry.nodes) placed.add(node)
  }
  return resolved.map((group) => group.flatMap(({ nodes }) => nodes))
}

function precedenceOf(member: Target): number {
  if (member === 'leader' || member === 'coordinator') return 0
  if (siteNameOf(member) !== null) return 4
  if (!isSelector(member)) return 1
  if (member === 'backup') return 2
  return member === 'all' ? 5 : 3
}

/** One entry for each node that the target will resolve to: its name if that is known, or else a selector. */
export function expandTarget(target: Target, nodes: readonly NodeId[]): readonly Target[] {
  if (target === 'all') return nodes
  if (target === 'minority') return Array<Target>(Math.floor((nodes.length - 1) / 2)).fill('random')
  return target === 'majority' ? Array<Target>(Math.floor(nodes.length / 2) + 1).fill('random') : [target]
}

/** The running nodes that do not lead. A follower is a backup or, while there is none, a node that can become one. */
function othersThan(
  leaders: readonly NodeId[],
  selector: 'follower' | 'participant',
  cluster: readonly NodeStatus[],
): NodeStatus[] {
  const others = cluster.filter(({ node, up }) => up && !leaders.includes(node))
  if (selector === 'participant') return others
  const backups = others.filter(({ canBeBackup, isBackup }) => canBeBackup === true && isBackup)
  return backups.length > 0 ? backups : others.filter(({ canBeBackup }) => canBeBackup !== false)
}

function leader(cluster: readonly NodeStatus[]): NodeId[] {
  const claims = cluster.filter((status) => status.up && status.leads)
  const newest = claims.reduce<NodeStatus | null>(
    (best, claim) => (best === null || claim.epoch > best.epoch ? claim : best),
    null,
  )
  return newest === null ? [] : [newest.node]
}

function oneOf(cluster: readonly NodeStatus[], prng: Prng): NodeId[] {
  return cluster.length === 0 ? [] : [prng.pick(cluster).node]
}
