/** Describes the admin commands that a node refused. */
import type { FaultReport } from '../measure/measures.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'

/** "refused: another membership change is in progress", once for each refused command of a fault. */
export function refusalTexts({ refusals = [], targets }: FaultReport): CatalogueText[] {
  const key = targets.length > 1 ? 'fault.refusedFor' : 'fault.refused'
  return refusals.map(({ node, reason }) =>
    textFor(key, { node, reason: textFor(`fault.refusal.${reason}`) }),
  )
}
