/** Models interventions that dropped, delayed or changed messages as impairments. */
import type { Link } from '../../fault/partition.ts'
import type { DisruptionEvidence } from '../../model/results/disruption.ts'
import type { NodeId } from '../../model/identity.ts'
import type { MessagePattern } from '../../model/intervention.ts'
import type { Span } from '../availability/spans.ts'
import type { Impairment } from './impairment.ts'

/**
 * The period from an interception rule's first match to its last, or to the end of the run if it keeps matching or
 * holds its messages.
 */
export interface Interference extends Span {
  /** Used in place of a fault id during the analysis. */
  readonly id: string
  readonly rule: NonNullable<DisruptionEvidence['intervention']>
  readonly pattern: MessagePattern
  /** The links on which the rule matched. */
  readonly links: ReadonlySet<Link>
}

export function impairmentBy(
  { id, rule, pattern, links }: Interference,
  nodes: readonly NodeId[],
): Impairment {
  const { type, members, count, from, to } = pattern
  const isTotal =
    count === null && type === undefined && members === undefined && ['drop', 'hold'].includes(rule.how)
  const silent = isTotal && to === undefined ? nodes.filter((node) => node === from) : []
  const severity = count === null ? 50 : 1
  return { fault: id, cause: 'intervention', isTotal, severity, nodes: silent, links, isSilent: true }
}
