/** Finds the nodes that a partition's groups leave out. Each of them would be isolated, although nobody named it. */
import { expandTarget, isSelector } from '../../fault/selector.ts'
import type { FaultAction } from '../../model/fault.ts'
import { without, type NodeId } from '../../model/identity.ts'
import { initialNodesOf } from '../../model/intervention.ts'
import { targetedSite } from '../../model/settings/sites.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Experiment } from '../experiment.ts'

type Cluster = Pick<Experiment, 'nodes' | 'nodeNames' | 'sites' | 'deeds'>

export function ungroupedCount(action: FaultAction, cluster: Cluster): number {
  const { unnamed, selectedCount } = membersOf(action, cluster)
  return Math.max(0, unnamed.length - selectedCount)
}

/** Null if the groups hold every node. */
export function ungroupedProblem(action: FaultAction, cluster: Cluster): CatalogueText | null {
  const count = ungroupedCount(action, cluster)
  if (count === 0) return null
  const { unnamed } = membersOf(action, cluster)
  return count === unnamed.length
    ? textFor('experiment.ungroupedNodes', { nodes: unnamed.join(', '), count })
    : textFor('experiment.tooFewInGroups', { count })
}

/** The nodes that no group names, and how many of them the selectors stand for. */
function membersOf(action: FaultAction, cluster: Cluster): { unnamed: NodeId[]; selectedCount: number } {
  if (action.kind !== 'partition' || action.shape !== 'groups') return { unnamed: [], selectedCount: 0 }
  const nodes = initialNodesOf(cluster)
  const members = (action.groups ?? []).flat()
  const named = members.flatMap((member) => targetedSite(member, cluster.sites ?? [])?.nodes ?? member)
  return {
    unnamed: without(nodes, named),
    selectedCount: members.filter(isSelector).flatMap((member) => expandTarget(member, nodes)).length,
  }
}
