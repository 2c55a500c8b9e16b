import type { ConsistencyOptions } from '../measure/consistency/consistency-meter.ts'
import { nodeIdsOf } from '../model/identity.ts'
import { completeConfig, type Protocol } from '../protocol/contract.ts'
import { systemProtocol } from '../protocol/external/system-manifest.ts'
import type { Experiment } from './experiment.ts'
import { protocolOf } from '../protocol/protocol-of.ts'

/** The options with which the consistency of a run of the experiment is measured. */
export function consistencyOptions(
  experiment: Experiment,
  protocol: Protocol = protocolOf(experiment),
): ConsistencyOptions {
  const { config, workload, recording } = experiment
  const { replicas, configFields, notes } = protocol
  const setup = {
    nodes: nodeIdsOf(experiment),
    config: completeConfig(configFields, config),
    accounts: workload.accounts,
  }
  return {
    workload: workload.kind,
    recording,
    hasAtomicCommit: 'blocked' in notes,
    ...(protocol.id === systemProtocol && { isSystem: true }),
    ...(replicas !== undefined && { replicas: (listener) => replicas(setup, listener) }),
  }
}
