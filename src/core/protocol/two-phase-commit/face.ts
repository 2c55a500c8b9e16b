import type { NodeFace } from '../../model/display/node-face.ts'
import { coordinatorFace, participantFace } from '../_parts/atomic-commitment/face.ts'
import type { FaceContext } from '../contract.ts'
import type { TwoPhaseState } from './state.ts'

/** A participant that has voted yes shows the time until it asks for the outcome. */
export function face(node: TwoPhaseState, context: FaceContext): NodeFace {
  if (node.role === 'coordinator') return coordinatorFace(node, context)
  const [txid] = node.volatile.doubts.keys()
  return { ...participantFace(node, context), timer: txid === undefined ? null : `inquire ${txid}` }
}
