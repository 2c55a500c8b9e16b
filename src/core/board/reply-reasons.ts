/** The reasons of a client that waits for several matching replies. Clients have no handlers, so these come from the trace. */
import { canonicalJson } from '../base/canonical-json.ts'
import type { Reason } from '../model/display/guide.ts'
import type { Response } from '../model/envelope.ts'
import { isClient, type ClientId, type NodeId } from '../model/identity.ts'
import { isReadOnly, type Reply } from '../model/operation.ts'
import { reasonOf } from '../protocol/_parts/commentary.ts'
import type { Operands } from '../protocol/_parts/guide.ts'
import { clientContractOf } from '../protocol/contract.ts'
import type { SimulationSetup } from '../simulator/simulation.ts'
import type { TraceEvent } from '../trace/event.ts'

/** The request for which a client waits, and the latest reply of each node to it. */
interface Awaited {
  readonly seq: number
  readonly isRead: boolean
  readonly replies: Map<NodeId, string>
}

/** Returns a fold over the trace. It says nothing unless the protocol has a guide and a reply quorum. */
export function replyReasons(
  setup: SimulationSetup,
  report: (reason: Reason) => void,
): (event: TraceEvent) => void {
  const { protocol, mutant } = setup
  if (protocol.guide === undefined || protocol.replyQuorum === undefined) return () => {}
  const needed = clientContractOf(protocol, setup).replyQuorum
  const responses = new Map<number, Response>()
  const awaited = new Map<ClientId, Awaited>()
  const say = (self: ClientId, id: string, operands: Operands): void =>
    report(reasonOf(protocol, { self, mutant }, id, operands))
  return (event) => {
    if (event.kind === 'invoked')
      awaited.set(event.client, { seq: event.op, isRead: isReadOnly(event.operation), replies: new Map() })
    else if (event.kind === 'completed') awaited.delete(event.client)
    else if (event.kind === 'sent' && isClient(event.to)) responses.set(event.id, event.message as Response)
    if (event.kind !== 'delivered' || !isClient(event.to)) return
    const { from, to: client } = event
    const { seq, reply } = (event.message as Response | undefined) ?? responses.get(event.id)!
    const request = awaited.get(client)
    if (request?.seq !== seq) return say(client, 'replyLate', { from })
    const text = canonicalJson(reply)
    request.replies.set(from, text)
    const nodes = [...request.replies].flatMap(([node, other]) => (other === text ? node : []))
    const id = nodes.length < needed ? 'repliesMissing' : 'repliesMatch'
    say(client, id, { nodes, needed, result: resultOf(reply, request.isRead) })
  }
}

/** The messages select on `done`, `empty` and `rejected`. */
function resultOf(reply: Reply, isRead: boolean): string {
  if (reply.kind !== 'done') return 'rejected'
  if (reply.value !== null) return JSON.stringify(reply.value)
  return isRead ? 'empty' : 'done'
}
