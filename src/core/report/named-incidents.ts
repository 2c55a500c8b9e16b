import type { Language } from '../text/language.ts'
import { formatText } from '../text/format.ts'
import { initialPeriodUs, incidentsOf, withoutLinkConditions } from '../narrative/incidents.ts'
import type { Incident } from '../trace/incident.ts'
import { nodesOf, workUntilUs, type ReportDocument } from './document.ts'
import { incidentTitle } from './incident-title.ts'

/** An incident as a report names it, in its pictures and tables alike. */
export interface NamedIncident extends Incident {
  /** Null if the fault lasted for the whole run, which makes it a property of the cluster and not an event. */
  readonly letter: string | null
  readonly title: string
}

export function namedIncidents(document: ReportDocument, language: Language): readonly NamedIncident[] {
  const nodes = nodesOf(document)
  const endUs = workUntilUs(document) - initialPeriodUs
  const faults = new Set(withoutLinkConditions(document.story, document.experiment))
  let count = 0
  return incidentsOf(document.story, nodes).map((incident) => {
    const isCondition = !incident.events.some((event) => faults.has(event))
    const spansWholeRun =
      isCondition || (incident.atUs < initialPeriodUs && (incident.untilUs ?? endUs) >= endUs)
    const title = formatText(incidentTitle(incident, nodes.length), language)
    return { ...incident, letter: spansWholeRun ? null : letterOf(count++), title }
  })
}

/** A, B, … Z, then numbers. */
function letterOf(index: number): string {
  return index < 26 ? String.fromCodePoint(65 + index) : String(index + 1)
}
