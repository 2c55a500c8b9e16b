import { opinionsOf } from '../../detect/detector.ts'
import type { ClientId } from '../../model/identity.ts'
import type { Operation, Reply } from '../../model/operation.ts'
import { sendReplyEarly } from '../_parts/effects.ts'
import type { MembershipNode } from './state.ts'

/** Any node replies at once with its own opinions (MEM-10). Two nodes need not agree. */
export function onRequested(node: MembershipNode, client: ClientId, seq: number, operation: Operation): void {
  const reply: Reply =
    operation.f === 'read-members'
      ? { kind: 'done', value: membersOf(node) }
      : { kind: 'rejected', reason: `membership cannot ${operation.f}` }
  node.say?.(reply.kind === 'done' ? 'tellsOpinions' : 'unsupported')
  sendReplyEarly(node, client, seq, reply)
}

/** Maps each node to alive, suspect or dead. A node reports itself as alive. */
function membersOf(node: MembershipNode): { [node: string]: string } {
  const opinions = new Map(opinionsOf(node.detector).map(({ node: peer, state }) => [peer, state]))
  return Object.fromEntries(node.nodes.map((member) => [member, opinions.get(member) ?? 'alive']))
}
