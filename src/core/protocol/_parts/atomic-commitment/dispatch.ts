/**
 * The step function of both protocols. It handles the inputs common to both, and passes the others to the protocol's
 * handlers.
 */
import { unreachable } from '../../../base/unreachable.ts'
import type { Effect } from '../../../model/effect.ts'
import type { NodeId } from '../../../model/identity.ts'
import type { Input } from '../../../model/input.ts'
import type { Message } from '../../../model/message.ts'
import type { Txid } from '../../../model/algorithms/transaction-id.ts'
import { coordinatorOf } from './membership.ts'
import { onReadTimeout } from './read-only-transactions.ts'
import { timerOf, type AnyCoordinator, type AnyParticipant, type ClientRequest } from './state.ts'
import { admitRequests, redirect, enqueueRequest } from './transactions.ts'
import { abortWaiting } from './votes.ts'
import { runGrantedWork } from './work.ts'

/** A protocol's handlers for one role. `Entry` names the kinds of log record. */
interface RoleHandlers<Node, M, Entry> {
  readonly onStarted: (node: Node) => void
  readonly onMessage: (node: Node, from: NodeId, message: M) => void
  /** A timer's name is its kind and its transaction, such as `votes 3.17`. The handler gets the two parts. */
  readonly onTimer: (node: Node, timer: string, txid: Txid) => void
  readonly onDurable: (node: Node, entry: Entry, txid: Txid) => void
}

/** Each step dispatches its input, then starts any work that the input has unblocked. */
export function createStep<C extends AnyCoordinator, P extends AnyParticipant, M extends Message, Entry>(
  coordinator: RoleHandlers<C, M, Entry> & { readonly begin: (node: C, request: ClientRequest) => void },
  participant: RoleHandlers<P, M, Entry>,
): (node: C | P, input: Input<M>) => Effect<M>[] {
  return (node, input) => {
    const effects: Effect<M>[] = []
    node.effects = effects as Effect<Message>[]
    node.nowUs = input.nowUs
    if (node.role === 'coordinator') {
      dispatch(node, coordinator, input)
      admitRequests(node, coordinator.begin)
    } else {
      dispatch(node, participant, input)
      runGrantedWork(node)
    }
    return effects
  }
}

function dispatch<Node extends AnyCoordinator | AnyParticipant, M extends Message, Entry>(
  node: Node,
  role: RoleHandlers<Node, M, Entry>,
  input: Input<M>,
): void {
  switch (input.kind) {
    case 'started':
      return role.onStarted(node)
    case 'received':
      return role.onMessage(node, input.from, input.message)
    case 'fired': {
      const [timer, txid] = timerOf(input.timer)
      if (node.role === 'participant' && timer === 'locks') {
        node.say?.('lockTimeout', { txid })
        return void abortWaiting(node, txid, 'locked')
      }
      if (node.role === 'participant' && timer === 'reading')
        return onReadTimeout(node, coordinatorOf(node.nodes), txid)
      return role.onTimer(node, timer, txid)
    }
    case 'requested':
      return node.role === 'coordinator' ? enqueueRequest(node, input) : redirect(node, input)
    case 'persisted': {
      const { kind, txid } = input.done as unknown as { kind: Entry | 'started'; txid: Txid }
      if (kind === 'started') node.startIsSafe = true
      else role.onDurable(node, kind, txid)
      return
    }
    case 'administered':
      // Membership is fixed, and so is the coordinator.
      return
    default:
      return unreachable(input)
  }
}
