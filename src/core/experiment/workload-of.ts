import type { ProtocolInfo } from '../protocol/contract.ts'
import { findProtocolInfo } from '../protocol/protocol-info-of.ts'
import type { WorkloadSettings } from '../workload/workload.ts'
import type { Experiment } from './experiment.ts'

/** The workload that the clients run. An experiment's own lacks the operations that a user's protocol declares. */
export function workloadOf(
  experiment: Experiment,
  info: Pick<ProtocolInfo, 'code'> | null = findProtocolInfo(experiment),
): WorkloadSettings {
  const operations = info?.code?.manifest.operations
  return operations === undefined ? experiment.workload : { ...experiment.workload, operations }
}
