/** The side of the partition on which each client is. */
import { computed, type ComputedRef } from 'vue'
import { clientSides } from '../../../../core/fault/link-faults.ts'
import { clientIds, type ClientId, type NodeId } from '../../../../core/model/identity.ts'
import { topologyOf } from '../../../../core/model/settings/sites.ts'
import { useWorkbench } from '../../../stores/run/workbench.ts'
import { useOwnRequest } from '../../../stores/run/cluster/own-request.ts'

/** The nodes that each client reaches, its home node first. Clients that reach every node are absent. */
export function useClientSides(): ComputedRef<ReadonlyMap<ClientId, readonly NodeId[]>> {
  const workbench = useWorkbench()
  const own = useOwnRequest()
  return computed(() => {
    const { experiment, ids: nodes, faults } = workbench
    const topology = topologyOf(nodes, clientIds(experiment.workload.clients), experiment)
    const homes = new Map([...topology.homes].filter(([client]) => own.shownClients.includes(client)))
    const sides = clientSides(faults, { ...topology, homes })
    for (const [client, side] of sides)
      side.sort((a, b) => Number(b === homes.get(client)) - Number(a === homes.get(client)))
    return sides
  })
}
