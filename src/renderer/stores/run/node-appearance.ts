/** Chooses how a node is drawn. */
import type { RoleShape } from '../../../core/model/display/node-view.ts'
import type { NodeFrame } from '../../../contract/session.ts'

/** A running node's role shape, or else the reason why it is not running. */
export type NodeAppearance = RoleShape | 'down' | 'paused' | 'idle'

/** There is no frame before the run starts. */
export function nodeAppearance(frame: NodeFrame | undefined): NodeAppearance {
  if (frame === undefined || frame.isUnstarted) return 'idle'
  if (!frame.up) return 'down'
  if (frame.paused) return 'paused'
  return frame.view?.shape ?? 'follower'
}

/** The CSS colour token of an appearance. A crash and a pause have the colour of their bars in the chart. */
export function appearanceColour(appearance: NodeAppearance): string {
  if (appearance === 'down' || appearance === 'paused') return 'fault'
  return appearance === 'idle' || appearance === 'outside' ? 'state-down' : `state-${appearance}`
}
