/** The node failures that a protocol claims to tolerate. */
import { nodeIds, type NodeId } from '../model/identity.ts'
import { injectedBugOf } from '../model/intervention.ts'
import { completeConfig, type ProtocolInfo, type Cluster, type Config } from './contract.ts'

/** Whether the nodes count a quorum as the protocol declares it. An injected bug or a change of settings may alter that. */
export function isQuorumKnown({
  experiment,
  info,
}: {
  readonly experiment: Parameters<typeof injectedBugOf>[0]
  readonly info: ProtocolInfo
}): boolean {
  const isReconfigured = experiment.deeds?.some(
    (item) => item.kind === 'configure' && item.config !== undefined,
  )
  return !isReconfigured && !info.faultModel.quorumBugs?.includes(injectedBugOf(experiment) ?? '')
}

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
