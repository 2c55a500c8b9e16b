import type { NodeFace } from '../../model/display/node-face.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import { coordinatorFace, participantFace } from '../_parts/atomic-commitment/face.ts'
import type { FaceContext } from '../contract.ts'
import type { Participant, ThreePhaseState } from './state.ts'
import { isRecovering } from './termination.ts'

export function face(node: ThreePhaseState, context: FaceContext): NodeFace {
  if (node.role === 'coordinator') return coordinatorFace(node, context)
  return {
    ...participantFace(node, context, (txid) => stageOf(node, txid, context.isUp)),
    timer: timerOf(node),
  }
}

/** A running participant shows the state that it would report, and a crashed one the state on its disk. */
function stageOf(node: Participant, txid: Txid, isUp: boolean): string {
  const uncertainty = node.volatile.doubts.get(txid)
  if (isUp && uncertainty !== undefined && isRecovering(node, uncertainty)) return 'recovering'
  return node.durable.stages.get(txid) ?? 'prepared'
}

/** The timer of the oldest transaction whose outcome the participant awaits. */
function timerOf(node: Participant): string | null {
  const [oldest] = node.volatile.doubts
  if (oldest === undefined) return null
  const [txid, uncertainty] = oldest
  if (isRecovering(node, uncertainty)) return `ask ${txid}`
  return `${uncertainty.termination === null ? 'silence' : 'answers'} ${txid}`
}
