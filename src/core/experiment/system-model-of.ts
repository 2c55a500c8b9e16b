import { unknownSystem, type SystemModel } from '../measure/disruption/system-model.ts'
import { nodeIdsOf, clientIds } from '../model/identity.ts'
import { idlesClients } from '../model/external/idle-clients.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import { systemProtocol } from '../protocol/_external/system-manifest.ts'
import { rolesIn } from '../protocol/_parts/roles.ts'
import { clusterOf } from '../protocol/_parts/tolerance.ts'
import type { Experiment } from './experiment.ts'
import { topologyOf } from '../model/settings/sites.ts'

/** Whether the protocol has no lasting leader, or one that is fixed to a node, like the coordinator of two-phase commit. */
export function hasNoElections(experiment: Experiment, info: ProtocolInfo): boolean {
  const holders = rolesIn(info, experiment).map((role) => role.holders)
  const isFixed = holders.includes('all') && !holders.includes('one')
  return info.leaderless === true || info.leadsBriefly === true || isFixed
}

/** The model of an experiment's cluster and clients, for the disruption analysis. */
export function systemModelOf(experiment: Experiment, info: ProtocolInfo): SystemModel {
  const { faultModel, leaderless, leadsBriefly } = info
  const { nodes, config, workload } = experiment
  const cluster = { ...clusterOf(info, nodes, config), nodes: nodeIdsOf(experiment) }
  const recoveryMs = faultModel.recoveryMs(cluster.config)
  return {
    ...topologyOf(cluster.nodes, clientIds(workload.clients), experiment),
    needs: faultModel.needs?.(cluster) ?? null,
    hasLeader: leaderless !== true && leadsBriefly !== true,
    ...(info.id === systemProtocol && { isOpaque: true, idlesClients: idlesClients(experiment) }),
    isPinned: workload.targeting === 'home',
    recoveryUs: recoveryMs === null ? unknownSystem.recoveryUs : recoveryMs * 1000,
    timeoutUs: 1000 * Math.min(...(faultModel.timeouts ?? []).map((name) => Number(cluster.config[name]))),
  }
}
