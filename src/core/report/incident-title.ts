/** The titles of faults in a report's timeline. */
import { findFaultKind } from '../fault/kinds/index.ts'
import { isOneWay, siteClause, siteNamesOf } from '../narrative/incidents.ts'
import type { Incident } from '../trace/incident.ts'
import { nameList } from '../narrative/name-list.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { bridgeSidesOf, shapeOf } from '../trace/injection.ts'

/** Such as `n5 crashed`. `count` is the cluster size. */
export function incidentTitle(incident: Incident, count: number): CatalogueText {
  const onSites = siteClause(incident, 'story.had')
  if (onSites !== null) return onSites
  const fault = nodeClause(incident, count)
  const names = siteNamesOf(incident)
  // The name of a link includes those of its sites.
  if (names.length === 0 || cutLinkOf(incident.events) !== null) return fault
  return textFor('story.had.site.at', { fault, sites: nameList(names), count: names.length })
}

function nodeClause({ kind, nodes, events }: Incident, count: number): CatalogueText {
  const values = { nodes: nameList(nodes), count: nodes.length }
  if (isOneWay(events) && nodes.length > 0) return textFor('story.had.oneWay', values)
  if (events.every((event) => bridgeSidesOf(event) !== null)) return textFor('story.had.bridge')
  if (events.every((event) => shapeOf(event) === 'ring')) return textFor('story.had.ring')
  const link = cutLinkOf(events)
  if (link !== null) return textFor('story.had.link', { link })
  if (kind === 'crash' && nodes.length === count) return textFor('story.had.crash.all')
  if (!isNamingNodes(kind)) return textFor(`story.had.${kind}`)
  if (nodes.length === 0) return textFor(`story.had.${kind === 'partition' ? 'split' : 'nobody'}`)
  return textFor(`story.had.${kind}`, values)
}

/** The link of an incident that is the loss of all messages on one link; otherwise null. */
function cutLinkOf(events: Incident['events']): string | null {
  const [link, ...others] = events.map((event) => ('action' in event ? event.action : null))
  return link?.kind === 'loss' && link.probability === 1 && /[->]/.test(link.links) && others.length === 0
    ? link.links
    : null
}

/** Whether the clause of this kind of fault names the nodes that it hit. */
function isNamingNodes(name: string): boolean {
  const kind = findFaultKind(name)
  if (kind === undefined || name === 'random-failures') return false
  return kind.targetType !== 'links' && kind.group !== 'order' && kind.turns === undefined
}
