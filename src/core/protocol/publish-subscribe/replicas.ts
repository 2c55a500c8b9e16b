import type { Json } from '../../base/json.ts'
import { mapKeyOf } from '../../base/map-key.ts'
import { ringPositionOf } from '../../model/algorithms/hash-ring.ts'
import { durableRows } from '../../trace/durable-rows.ts'
import type { ReplicaListener, ReplicaModel } from '../../trace/replica-model.ts'
import type { ReplicaSetup } from '../contract.ts'
import { topicOfRow } from './durability.ts'

/** Every node is a replica of every topic; its state is the durable entries, compared by the sum of their hashes. */
export function replicas({ nodes }: ReplicaSetup, listener: ReplicaListener): ReplicaModel {
  const sums = new Map(nodes.map((node) => [node, new Map<string, number>()]))
  return {
    observe: durableRows('entries', (node, key, row, before) => {
      const { topic, seq } = topicOfRow(String(key))
      const sum = (sums.get(node)?.get(topic) ?? 0) + hashOf(seq, row) - hashOf(seq, before)
      sums.get(node)?.set(topic, sum)
      listener.versionChanged(node, topic, sum === 0 ? null : sum)
    }),
    replicasOf: () => nodes,
  }
}

function hashOf(seq: number, value: Json | undefined): number {
  return value === undefined ? 0 : ringPositionOf(`${seq} ${mapKeyOf(value)}`)
}
