/** Validates an experiment's sites and the latencies between them. */
import { clientIds, homeOf, nodeIdsOf, type Address } from '../../model/identity.ts'
import { nearestHomeOf, siteOf, type Site, type SiteLatency } from '../../model/settings/sites.ts'
import type { ProtocolInfo } from '../../protocol/contract.ts'
import { problemAt, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Experiment } from '../experiment.ts'
import { formatNodeRange, unknownSite } from './fault-problem.ts'

/** The first problem with its path, or null. */
export function sitesProblem(experiment: Experiment, info: ProtocolInfo): CatalogueText | null {
  const { sites, latencies = [] } = experiment
  if (sites === undefined)
    return latencies.length === 0 ? null : problemAt('latencies', textFor('site.latenciesNeedSites'))
  if (info.external?.carriesMessages === false)
    return problemAt('sites', textFor('site.ownConnections', { protocol: info.id }))
  const nodes = nodeIdsOf(experiment)
  const unplaced = nodes.find((node) => siteOf(node, sites) === undefined)
  return (
    namesProblem(sites) ??
    membersProblem(sites, 'nodes', nodes) ??
    membersProblem(sites, 'clients', clientIds(experiment.workload.clients)) ??
    (unplaced === undefined ? null : problemAt('sites', textFor('site.nodeInNoSite', { node: unplaced }))) ??
    latenciesProblem(latencies, sites) ??
    (info.external === undefined ? null : boundClientProblem(experiment, sites))
  )
}

function namesProblem(sites: readonly Site[]): CatalogueText | null {
  for (const [index, { name }] of sites.entries()) {
    if (name !== name.trim() || /\p{Cc}/u.test(name))
      return problemAt(`sites[${index}].name`, textFor('site.invalidName', { name: JSON.stringify(name) }))
    if (sites.findIndex((site) => site.name === name) < index)
      return problemAt(`sites[${index}].name`, textFor('site.namedTwice', { name }))
  }
  return null
}

function membersProblem(
  sites: readonly Site[],
  part: 'nodes' | 'clients',
  existing: readonly Address[],
): CatalogueText | null {
  const placed = new Map<Address, string>()
  for (const [index, site] of sites.entries())
    for (const [position, member] of site[part].entries()) {
      const path = `sites[${index}].${part}[${position}]`
      if (!existing.includes(member))
        return problemAt(path, textFor(`site.unknown.${part}`, { member, names: formatNodeRange(existing) }))
      const name = placed.get(member)
      if (name !== undefined) return problemAt(path, textFor('site.placedTwice', { member, name }))
      placed.set(member, site.name)
    }
  return null
}

function latenciesProblem(latencies: readonly SiteLatency[], sites: readonly Site[]): CatalogueText | null {
  const indexOf = (first: string, second: string): number =>
    latencies.findIndex(({ between }) => between.includes(first) && between.includes(second))
  for (const [index, { between }] of latencies.entries()) {
    const path = `latencies[${index}].between`
    const unknown = between.findIndex((name) => !sites.some((site) => site.name === name))
    if (unknown >= 0) return problemAt(`${path}[${unknown}]`, unknownSite(between[unknown]!, sites))
    const [first, second] = between
    if (first === second) return problemAt(path, textFor('site.latencyWithinSite', { name: first }))
    const earlier = indexOf(first, second)
    if (earlier < index)
      return problemAt(path, textFor('site.latencyTwice', { first, second, place: `latencies[${earlier}]` }))
  }
  for (const [index, { name: first }] of sites.entries())
    for (const { name: second } of sites.slice(index + 1))
      if (indexOf(first, second) < 0)
        return problemAt('latencies', textFor('site.latencyMissing', { first, second }))
  return null
}

/** Maelstrom's checkers rely on each client staying with its default node. */
function boundClientProblem(experiment: Experiment, sites: readonly Site[]): CatalogueText | null {
  const nodes = nodeIdsOf(experiment)
  for (const [index, { clients }] of sites.entries())
    for (const [position, client] of clients.entries()) {
      const node = homeOf(client, nodes)
      if (nearestHomeOf(client, nodes, experiment) !== node)
        return problemAt(
          `sites[${index}].clients[${position}]`,
          textFor('site.boundClient', { client, node }),
        )
    }
  return null
}
