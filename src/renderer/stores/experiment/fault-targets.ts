import type { Selector } from '../../../core/model/fault.ts'
import type { ProtocolInfo, RoleName } from '../../../core/protocol/contract.ts'

export function isLeaderSelector(target: string | null): boolean {
  return target === 'leader' || target === 'coordinator'
}

/** The protocol's own name for a role selector; null for other targets, and where the generic name is right. */
export function roleName(target: string, protocol: ProtocolInfo | null): RoleName | null {
  const { leader = null, follower = null } = protocol?.roleNames ?? {}
  if (isLeaderSelector(target)) return leader
  return target === 'follower' || target === 'participant' ? follower : null
}

/** The selectors that make sense for the protocol, its default first. */
export function offeredSelectors(
  protocol: ProtocolInfo | null,
  hasBackups = false,
): readonly [Selector, ...Selector[]] {
  const genericSelectors = ['random', 'minority', 'majority', 'all'] as const
  if (protocol?.leaderless === true) return genericSelectors
  if (protocol?.leadsBriefly === true) return [...genericSelectors, 'leader']
  // Where `follower` is already called a backup, the list would have that name twice.
  const backup = hasBackups && roleName('follower', protocol) !== 'backup' ? (['backup'] as const) : []
  if (protocol?.family === 'atomic-commitment')
    return ['coordinator', ...backup, 'participant', ...genericSelectors]
  return protocol?.roleNames?.follower === 'other'
    ? ['leader', ...backup, 'follower', ...genericSelectors]
    : ['leader', 'follower', ...backup, ...genericSelectors]
}
