import type { ClientId, NodeId } from '../model/identity.ts'
import { topologyOf, type Topology } from '../model/settings/sites.ts'
import { findFaultKind } from './kinds/index.ts'
import { link, type Link } from './partition.ts'
import { scopeOf, type RecordedFault } from './scope.ts'
import type { Intervention } from '../model/intervention.ts'

/** The effects of the active faults on the links between nodes, for display. */
export interface LinkFaults {
  readonly cut: ReadonlySet<Link>
  readonly lossy: ReadonlySet<Link>
  readonly slow: ReadonlySet<Link>
}

export function linkFaults(
  activeFaults: readonly RecordedFault[],
  nodes: readonly NodeId[],
  interventions: readonly Intervention[] = [],
): LinkFaults {
  const cut = new Set<Link>()
  const lossy = new Set<Link>()
  const slow = new Set<Link>()
  for (const fault of activeFaults) {
    const affected = affectedLinks(fault, nodes, interventions)
    if (fault.kind === 'partition') {
      for (const link of affected) cut.add(link)
    } else {
      const set = ['loss', 'duplicate', 'corrupt'].includes(fault.kind) ? lossy : slow
      for (const link of affected) set.add(link)
    }
  }
  return { cut, lossy, slow }
}

/** The directed links between nodes that a fault of the network affects; none for node faults. */
export function affectedLinks(
  fault: RecordedFault,
  nodes: readonly NodeId[],
  interventions: readonly Intervention[] = [],
): readonly Link[] {
  const deeds = interventions.filter(({ kind }) => kind === 'addNode')
  return findFaultKind(fault.kind)?.targetType === 'nodes'
    ? []
    : scopeOf(fault, topologyOf(nodes, [], { deeds })).links
}

/** The nodes that a client can still talk to, for each client that a partition cuts off from some node. */
export function clientSides(
  activeFaults: readonly RecordedFault[],
  topology: Topology,
): Map<ClientId, NodeId[]> {
  const { nodes, homes } = topology
  const partitions = activeFaults.filter(({ kind }) => kind === 'partition')
  const cut = new Set(partitions.flatMap((fault) => scopeOf(fault, topology).links))
  const reachable = (client: ClientId): NodeId[] =>
    nodes.filter((node) => !cut.has(link(client, node)) && !cut.has(link(node, client)))
  const sides = [...homes.keys()].map((client) => [client, reachable(client)] as const)
  return new Map(sides.filter(([, side]) => side.length < nodes.length))
}
