/** The node failures that a protocol claims to tolerate. */
import { nodeIds, type NodeId } from '../../model/identity.ts'
import { completeConfig, type ProtocolInfo, type Cluster, type Config } from '../contract.ts'

export function clusterOf({ configFields }: ProtocolInfo, nodes: number, config: Config): Cluster {
  return { nodes: nodeIds(nodes), config: completeConfig(configFields, config) }
}

export function servesWithout(
  { faultModel }: ProtocolInfo,
  dead: readonly NodeId[],
  cluster: Cluster,
): boolean {
  return (
    faultModel.servesWithout?.(dead, cluster) ??
    dead.length <= faultModel.toleratedFailures(cluster.nodes.length)
  )
}

/** Whether the protocol serves without its leader, whichever node that is. */
export function servesWithoutLeader(info: ProtocolInfo, cluster: Cluster): boolean {
  const candidates = info.faultModel.mayLead?.(cluster) ?? cluster.nodes
  return candidates.every((node) => servesWithout(info, [node], cluster))
}
