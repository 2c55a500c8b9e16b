/** The reason that a cell gives for its outcome. */
import { lengthUs, type Span } from '../measure/availability/spans.ts'
import type { Measures } from '../measure/measures.ts'
import type { Disruption } from '../model/results/disruption.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'

/** Words a disruption's cause. `hasRecovered`: service returned while the fault still lasted. */
export function causeText(disruption: Disruption, hasRecovered = false): CatalogueText {
  const { cause, affects, evidence } = disruption
  const { role, successor, needed = 0, groups = [] } = evidence
  // The cause is `stuck-leader` even if a successor came late, so the successor decides the wording.
  if (cause === 'failover' || (cause === 'stuck-leader' && hasRecovered))
    return textFor(`comparison.table.reason.${successor === undefined ? 'stuck-leader' : 'failover'}`)
  if (cause === 'no-quorum' && needed > 1)
    return textFor('comparison.table.reason.margin', { connected: groups[0] ?? 0, needed })
  if (cause === 'partition' && (affects === 'clients' || role === undefined))
    return textFor('comparison.table.reason.stranded')
  const isCutOff = cause === 'partition' || evidence.isCutOff
  // The isolated node may be the participant or its coordinator, so this text blames neither.
  if (role === 'participant' && isCutOff) return textFor('comparison.table.reason.unreached')
  if (!namesMissingNodes(disruption))
    return textFor('comparison.table.reason', { cause: cause.replaceAll('-', '') })
  return textFor('comparison.table.reason.needed', {
    // If service returned without a stopped node, that node was not needed.
    role: role ?? (hasRecovered && cause === 'node-down' ? 'spare' : 'node'),
    state: isCutOff ? 'partition' : 'down',
    count: evidence.nodes.length,
  })
}

/** The quorum that was left in the middle of a fault. */
export function marginText(fault: Span | undefined, { quorum }: Measures): CatalogueText | null {
  if (fault === undefined) return null
  const left = quorum?.findLast(({ fromUs }) => fromUs <= fault.fromUs + lengthUs(fault) / 2)
  return left?.state === 'available' && left.needed > 1
    ? textFor('comparison.table.reason.margin', { connected: left.connected, needed: left.needed })
    : textFor('comparison.table.reason.served')
}

/** Whether the evidence's nodes were stopped or unreachable. Those of `in-doubt` without a role were only blocked. */
function namesMissingNodes({ cause, evidence }: Disruption): boolean {
  if (cause === 'in-doubt') return evidence.role !== undefined
  return ['no-quorum', 'owner-down', 'node-down', 'partition'].includes(cause)
}
