/** Groups a cluster by its sites. */
import type { NodeId } from '../model/identity.ts'
import { oneWayMsBetween, type Placement, type Site } from '../model/settings/sites.ts'
import { textFor, verbatim, type CatalogueText } from '../text/catalogue-text.ts'
import type { Group, Grouping, Heading } from './grouping.ts'

/** A placement whose sites list every client. */
type Sites = Placement & { readonly sites: readonly Site[] }

export interface SiteCondition {
  readonly stopped: readonly NodeId[]
  /** The names of the sites whose clients reach no node. */
  readonly stranded: readonly string[]
}

/** With more clients than this, only their number is shown. */
const namedClientsMax = 4

/**
 * Draws each site as a group, unless `network` divides the nodes: the sides of a partition matter more, and are then
 * headed by the names of their sites.
 */
export function withSites(network: Grouping, placement: Sites, condition: SiteCondition): Grouping {
  const { sites } = placement
  if (sites.length < 2) return network
  if (network.groups.length > 1)
    return { ...network, groups: network.groups.map((group) => withSiteNames(group, sites)) }
  const groups = sites.map((site) => ({
    members: site.nodes,
    site: site.name,
    clients: site.clients,
    heading: headingOf(site, placement, condition, network.heading),
  }))
  return { groups, links: null, heading: network.heading }
}

function withSiteNames({ members, heading }: Group, sites: readonly Site[]): Group {
  const name = sites
    .filter(({ nodes }) => nodes.some((node) => members.includes(node)))
    .map((site) => site.name)
    .join(', ')
  const [first = [], ...rest] = heading.lines
  const named =
    first.length === 0
      ? nameWordings(name)
      : first.map((text) => textFor('topology.group.named', { name, text }))
  return { members, heading: { ...heading, lines: [[...named, ...first], ...rest] } }
}

/** The name, and then ever shorter beginnings of it. */
function nameWordings(name: string): CatalogueText[] {
  const characters = [...name]
  const beginnings = [24, 16, 12, 8, 4, 2]
    .filter((length) => length < characters.length - 1)
    .map((length) => `${characters.slice(0, length).join('')}…`)
  return [name, ...beginnings].map((text) => verbatim(text))
}

function headingOf(
  site: Site,
  placement: Sites,
  { stopped, stranded }: SiteCondition,
  cluster: Heading,
): Heading {
  const { name, nodes, clients } = site
  const clientNames =
    clients.length > namedClientsMax
      ? textFor('editor.clientCount', { count: clients.length })
      : clients.join(' ')
  const title = [
    ...(clients.length === 0 ? [] : [textFor('site.heading', { name, clients: clientNames })]),
    ...nameWordings(name),
  ]
  if (nodes.length > 0 && nodes.every((node) => stopped.includes(node)))
    return {
      lines: [title, [textFor('topology.group.stopped'), textFor('topology.group.stopped.short')]],
      tone: 'lost',
    }
  if (stranded.includes(name)) return { lines: [title, [textFor('site.isolated')]], tone: 'lost' }
  // The cluster's own heading has no place beside the sites, so the nodes that remain show that they are too few.
  if (nodes.length > 0 && cluster.tone === 'lost')
    return { lines: [title, ...cluster.lines.slice(0, 1)], tone: 'lost' }
  return { lines: [title, latencyWordings(name, placement)], tone: 'plain' }
}

function latencyWordings(name: string, placement: Sites): CatalogueText[] {
  const others = placement.sites
    .filter((site) => site.name !== name)
    .map((site) => ({ name: site.name, ms: oneWayMsBetween(name, site.name, placement) }))
  const [min, max] = [Math.min(...others.map(({ ms }) => ms)), Math.max(...others.map(({ ms }) => ms))]
  const range = min === max ? `${min}` : `${min}–${max}`
  return [
    others
      .map((other) => textFor('site.latencyTo', other))
      .reduce((first, second) => textFor('story.list', { first, second })),
    textFor('site.latencyRange', { range }),
    textFor('site.latencyRange.short', { range }),
  ]
}
