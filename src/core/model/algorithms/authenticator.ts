import type { NodeId } from '../identity.ts'

/**
 * Signs a node's messages and verifies those of others. Even a Byzantine node can sign only as itself, which is the
 * cryptographic assumption of PBFT (Castro and Liskov 1999, section 2). Live clusters use Node's crypto module and
 * the simulator a deterministic stand-in; protocols see no difference.
 */
export interface Authenticator {
  /** This node's signature of a text. */
  sign(text: string): string
  /** True when that node signed exactly that text. */
  verify(node: NodeId, text: string, signature: string): boolean
}
