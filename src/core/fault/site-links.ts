/** The links between sites: their latencies, and the side of a partition on which each site's clients are. */
import type { FaultAction } from '../model/fault.ts'
import type { Address, ClientId, NodeId } from '../model/identity.ts'
import {
  oneWayMsBetween,
  targetedSite,
  withAllClients,
  type Placement,
  type Site,
} from '../model/settings/sites.ts'
import { link, type Link } from './partition.ts'

/** The latency of each directed link between sites, in whole microseconds. Links within a site are left out. */
export function siteLatenciesUs(
  placement: Placement,
  nodes: readonly NodeId[],
  clients: readonly ClientId[],
): Map<Link, number> {
  const latencies = new Map<Link, number>()
  const sites = withAllClients(placement.sites, nodes, clients)
  for (const from of sites)
    for (const to of sites) {
      const latencyUs = Math.round(1000 * oneWayMsBetween(from.name, to.name, placement))
      if (latencyUs === 0) continue
      for (const id of [...linksFrom(membersOf(from), to.nodes), ...linksFrom(from.nodes, to.clients)])
        latencies.set(id, latencyUs)
    }
  return latencies
}

/**
 * For a partition that names a site: the side of each site's clients, as an index into `sides`. A named site takes its
 * clients with it. The clients of another site stay with its nodes if these are all on one side. The remaining sites are
 * left out, and their clients reach every side.
 */
export function siteSidesOf(
  partition: FaultAction & { kind: 'partition' },
  sides: readonly (readonly NodeId[])[],
  sites: readonly Site[],
): Map<string, number> {
  if (partition.clients === 'everywhere') return new Map()
  const sideOf = (site: Site): number => {
    const isNamed = (target: string | undefined): boolean => targetedSite(target, sites) === site
    if (partition.shape === 'isolate') return isNamed(partition.target) ? 0 : 1
    if (partition.shape === 'one-way') return isNamed(partition.target) ? 1 : 0
    const named = (partition.groups ?? []).findIndex((group) => group.some(isNamed))
    if (named >= 0) return named
    if (site.nodes.length === 0) return (partition.groups ?? []).findIndex((group) => group.includes('all'))
    return sides.findIndex((side) => site.nodes.every((node) => side.includes(node)))
  }
  return new Map(sites.flatMap((site) => (sideOf(site) < 0 ? [] : [[site.name, sideOf(site)]])))
}

function membersOf({ nodes, clients }: Site): Address[] {
  return [...nodes, ...clients]
}

function linksFrom(senders: readonly Address[], receivers: readonly Address[]): Link[] {
  return senders.flatMap((from) => receivers.map((to) => link(from, to)))
}
