/** Relates the selectors of faults to a protocol's roles. */
import type { ProtocolInfo, RoleName } from '../protocol/contract.ts'

export function isLeaderSelector(target: string | null): boolean {
  return target === 'leader' || target === 'coordinator'
}

/** The protocol's own name for a role selector; null for other targets, and where the generic name is right. */
export function roleName(target: string, protocol: ProtocolInfo | null): RoleName | null {
  const { leader = null, follower = null } = protocol?.roleNames ?? {}
  if (isLeaderSelector(target)) return leader
  return target === 'follower' || target === 'participant' ? follower : null
}
