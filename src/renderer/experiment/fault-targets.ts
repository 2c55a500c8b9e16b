import type { Selector } from '../../core/model/fault.ts'
import type { Card, RoleName } from '../../core/protocol/contract.ts'

export function isLeaderSelector(target: string | null): boolean {
  return target === 'leader' || target === 'coordinator'
}

/** The protocol's own name for a role selector; null for other targets, and where the generic name is right. */
export function roleName(target: string, protocol: Card | null): RoleName | null {
  const { leader = null, follower = null } = protocol?.roleNames ?? {}
  if (isLeaderSelector(target)) return leader
  return target === 'follower' || target === 'participant' ? follower : null
}

/** The selectors that make sense for the protocol, its default first. */
export function offeredSelectors(protocol: Card | null): readonly [Selector, ...Selector[]] {
  const anonymous = ['random', 'minority', 'majority', 'all'] as const
  if (protocol?.leaderless === true) return anonymous
  if (protocol?.leadsBriefly === true) return [...anonymous, 'leader']
  if (protocol?.family === 'atomic-commitment') return ['coordinator', 'participant', ...anonymous]
  return ['leader', 'follower', ...anonymous]
}
