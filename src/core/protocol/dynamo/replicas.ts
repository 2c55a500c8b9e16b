import { siblingsText, type Siblings } from '../../model/algorithms/dotted-versions.ts'
import { distinctOwners, ringPositionOf, ringOf } from '../../model/algorithms/hash-ring.ts'
import type { NodeId } from '../../model/identity.ts'
import { durableRows } from '../../trace/durable-rows.ts'
import type { ReplicaListener, ReplicaModel } from '../../trace/replica-model.ts'
import type { ReplicaSetup } from '../contract.ts'

/** The replicas of a key are its preference list; their state is the durable siblings. Hints do not count. */
export function replicas({ nodes, config }: ReplicaSetup, listener: ReplicaListener): ReplicaModel {
  const ring = ringOf(nodes, Number(config['virtualNodes']))
  const lists = new Map<string, readonly NodeId[]>()
  return {
    observe: durableRows('versions', (node, key, row) => {
      const siblings = (row ?? []) as unknown as Siblings
      listener.versionChanged(node, String(key), siblings.length === 0 ? null : siblingsText(siblings))
    }),
    replicasOf(key) {
      if (!lists.has(key)) lists.set(key, distinctOwners(ring, ringPositionOf(key), Number(config['N'])))
      return lists.get(key)!
    },
  }
}
