/** The actions of an operator who repairs a cluster in a lab's incident. */
import type { NodeId } from './identity.ts'

/** `replace-empty` and `replace-copied` move the node to a new machine, with an empty disk or a copy of its file. */
export const nodeActionKinds = [
  'restart',
  'stop',
  'replace-empty',
  'replace-copied',
  'promote',
  'make-leader',
  'remove',
] as const
export type NodeActionKind = (typeof nodeActionKinds)[number]

export type OperatorAction =
  | { readonly kind: NodeActionKind; readonly node: NodeId }
  | { readonly kind: 'add-node' }
  /** Changes a setting of the protocol on all nodes. */
  | { readonly kind: 'set'; readonly setting: string; readonly value: number | boolean | string }
  /** Tests the repair: the leader crashes and stays down. */
  | { readonly kind: 'drill' }
