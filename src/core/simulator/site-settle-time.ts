import type { RunSetup } from '../driver/setup.ts'
import { delaysPerOperation, longestOneWayMs, type Placement } from '../model/settings/sites.ts'
import { clientContractOf, type Protocol } from '../protocol/contract.ts'

/** The time that the latencies between sites add to the limit for the final reads. */
export function siteSettleUs(
  protocol: Protocol,
  setup: Placement & Pick<RunSetup, 'config' | 'nodes' | 'mutant' | 'workload'>,
): number {
  const oneWayMs = longestOneWayMs(setup)
  if (oneWayMs === 0) return 0
  const { keys, policy } = setup.workload
  const readsMs = keys * delaysPerOperation * oneWayMs
  return clientContractOf(protocol, setup).restUs + Math.round(1000 * (policy.giveUpMs + readsMs))
}
