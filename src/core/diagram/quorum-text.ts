/** The wording of a quorum's count, shared by the groups' headings and the Quorum track. */
import type { Experiment } from '../experiment/experiment.ts'
import type { QuorumSpan } from '../model/results/disruption.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'

type Count = Pick<QuorumSpan, 'connected' | 'needed'>

/**
 * The one notation for a quorum: `has 2, needs 3`. A surplus is not called spare: under a bridge partition, the loss of
 * one node can take several others out of reach.
 */
export function quorumText({ connected, needed }: Count): CatalogueText {
  return textFor('topology.group.count', { connected, needed })
}

/** Where operations need single nodes, as in two-phase commit, there is no quorum to count. */
export function quorumSpanText(span: Count): CatalogueText {
  if (span.needed > 1 || span.connected > 1) return quorumText(span)
  return textFor(span.connected < span.needed ? 'tracks.quorum-missing' : 'topology.group.complete')
}

/** Whether the injected bug changes the quorum, so that no count may be shown. That would give a secret bug away. */
export function hasQuorumBug({ faultModel }: ProtocolInfo, { mutant, secret }: Experiment): boolean {
  return mutant !== null && secret === undefined && faultModel.quorumBugs?.includes(mutant) === true
}
