/** Sites: the regions or data centres that hold an experiment's nodes and clients, and the latencies between them. */
import { without, homeOf, isClient, type Address, type ClientId, type NodeId } from '../identity.ts'
import {
  addedNodesOf,
  interventionsBefore,
  ownClientsOf,
  type Intervention,
  type InterventionAction,
} from '../intervention.ts'

export interface Site {
  readonly name: string
  readonly nodes: readonly NodeId[]
  readonly clients: readonly ClientId[]
}

/** The time that a message needs between two sites, in either direction. */
export interface SiteLatency {
  readonly between: readonly [string, string]
  readonly oneWayMs: number
}

/** The part of an experiment that says where its nodes and clients are. Without sites, all are in one place. */
export interface Placement {
  readonly sites?: readonly Site[] | undefined
  readonly latencies?: readonly SiteLatency[] | undefined
}

/** The nodes and clients of a run, and where they are. */
export interface Topology {
  readonly nodes: readonly NodeId[]
  /** Every client, with its home node. */
  readonly homes: ReadonlyMap<ClientId, NodeId>
  /** The sites, with every client of the workload listed. */
  readonly sites: readonly Site[]
  /** For each added node, the node whose side it takes in the partitions that began before it. */
  readonly besides?: ReadonlyMap<NodeId, NodeId>
}

export function topologyOf(
  nodes: readonly NodeId[],
  clients: readonly ClientId[],
  placement: Placement & { readonly deeds?: readonly Intervention[] },
): Topology {
  // A client keeps its home when a node is added.
  const initial = without(nodes, addedNodesOf(placement))
  const homes = new Map(clients.map((client) => [client, nearestHomeOf(client, initial, placement)]))
  const sites = withAllClients(placement.sites, nodes, clients)
  return withNewcomers({ nodes, homes, sites }, interventionsBefore(placement.deeds ?? [], Infinity))
}

/** Also places the own clients and the added nodes of these interventions. */
export function withNewcomers(topology: Topology, interventions: readonly InterventionAction[]): Topology {
  const own = [...ownClientsOf(interventions, topology.nodes)].filter(([id]) => !topology.homes.has(id))
  const besides = new Map(topology.besides)
  for (const one of interventions)
    if (one.kind === 'addNode' && one.beside !== undefined) besides.set(one.node, one.beside)
  return { ...topology, homes: new Map([...topology.homes, ...own]), ...(besides.size > 0 && { besides }) }
}

export const sitesMax = 12
/** With its prefix, a site's name must fit in a fault's target. */
export const siteNameLengthMax = 32
/** Several times the latency between any two places on Earth. */
export const oneWayMsMax = 1_000

/** An allowance for the sequential messages of one operation, with a redirect and waits for locks. */
export const delaysPerOperation = 20

const sitePrefix = 'site:'

/** The fault target for a site, such as `site:west`. */
export function siteTarget(name: string): string {
  return sitePrefix + name
}

/** The name in a target such as `site:west`; null for any other target. */
export function siteNameOf(target: string): string | null {
  return target.startsWith(sitePrefix) ? target.slice(sitePrefix.length) : null
}

/** The site that a target such as `site:west` names. */
export function targetedSite(target: string | undefined, sites: readonly Site[] = []): Site | undefined {
  return sites.find(({ name }) => siteTarget(name) === target)
}

/** The site that lists a node or client. */
export function siteOf(address: Address, sites: readonly Site[] = []): Site | undefined {
  return sites.find((site) => (isClient(address) ? site.clients : site.nodes).includes(address))
}

/** The sites with every client listed. A client that no site lists is in the site of its default home node. */
export function withAllClients(
  sites: readonly Site[] | undefined,
  nodes: readonly NodeId[],
  clients: readonly ClientId[],
): Site[] {
  return (sites ?? []).map((site) => ({
    ...site,
    clients: clients.filter(
      (client) => (siteOf(client, sites) ?? siteOf(homeOf(client, nodes), sites)) === site,
    ),
  }))
}

/** The one-way latency between two sites; 0 within a site. */
export function oneWayMsBetween(first: string, second: string, { latencies = [] }: Placement): number {
  if (first === second) return 0
  return latencies.find(({ between }) => between.includes(first) && between.includes(second))?.oneWayMs ?? 0
}

export function longestOneWayMs({ latencies = [] }: Placement): number {
  return Math.max(0, ...latencies.map(({ oneWayMs }) => oneWayMs))
}

/** The delay that counts as harmless, as a share of the shortest timeout: several messages and syncs must fit in it. */
export const toleratedDelayShare = 0.15

/** The shortest round timeout for which this latency is harmless. */
export function timeoutMsFor(oneWayMs: number): number {
  return 10 * Math.ceil(oneWayMs / toleratedDelayShare / 10)
}

/** The node that a client asks first: its default home node, unless other nodes are nearer to the client's site. */
export function nearestHomeOf(client: ClientId, nodes: readonly NodeId[], placement: Placement): NodeId {
  const defaultHome = homeOf(client, nodes)
  const own = siteOf(client, placement.sites)
  if (own === undefined) return defaultHome
  const distanceTo = (node: NodeId): number =>
    own.nodes.includes(node)
      ? -1
      : oneWayMsBetween(own.name, siteOf(node, placement.sites)?.name ?? '', placement)
  const distanceMin = Math.min(...nodes.map(distanceTo))
  const nearest = nodes.filter((node) => distanceTo(node) === distanceMin)
  return nearest.includes(defaultHome) ? defaultHome : homeOf(client, nearest)
}
