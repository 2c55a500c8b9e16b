/** The single role of the group's nodes. */
import { note } from '../_parts/effects.ts'
import type { MembershipNode } from './state.ts'

/** All nodes always have the same role. */
export function becomeMember(node: MembershipNode): void {
  note(node, { kind: 'role', role: 'membership.role.member', leads: false, epoch: 0 })
}
