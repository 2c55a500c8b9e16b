import type { ClientId } from '../../model/identity.ts'
import { sendReply } from '../_parts/effects.ts'
import { replicaOf, type PubSubNode } from './state.ts'

/** PS-7: every node answers from its own replica, however stale. */
export function readReplica(node: PubSubNode, client: ClientId, op: number, topic: string): void {
  const { values } = replicaOf(node, topic)
  node.say?.('readAnswered', { count: values.length })
  sendReply(node, client, op, { kind: 'done', value: [...values] })
}
