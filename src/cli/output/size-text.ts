/** Describes the size of a shrunk run. */
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import type { ShrunkRun } from '../../host/debug/shrink.ts'

export function sizeText({
  faults,
  operations,
  messages,
  nodes,
  clients,
  seconds,
}: ShrunkRun['after']): CatalogueText {
  const interventions = messages > 0 ? textFor('cli.messageInterventions', { messages }) : ''
  return textFor('cli.experimentSize', { faults, operations, nodes, clients, seconds, interventions })
}
