import type { Selector } from '../../core/model/fault.ts'
import type { Card } from '../../core/protocol/contract.ts'

/**
 * What protocols call the node that the selector `leader` finds, and a node that `follower` finds, as keys of
 * `faults.role-*`. `other`: the remaining nodes have several roles. Unlisted protocols have a leader and followers.
 */
const roleNames: { readonly [protocol: string]: readonly [leader: string, follower: string] } = {
  'consensus-lock': ['lockLeader', 'other'],
  'lease-lock': ['lockStore', 'other'],
  'multi-paxos': ['distinguishedProposer', 'acceptor'],
  paxos: ['proposer', 'other'],
  pbft: ['primary', 'backup'],
  'primary-backup': ['primary', 'other'],
  'publish-subscribe': ['publisher', 'other'],
  'sharded-commit': ['coordinator', 'other'],
  sharding: ['controller', 'other'],
  'three-phase-commit': ['coordinator', 'participant'],
  'two-phase-commit': ['coordinator', 'participant'],
}

export function isLeaderSelector(target: string | null): boolean {
  return target === 'leader' || target === 'coordinator'
}

/** The protocol's own name for a role selector; null for other targets, and where the generic name is right. */
export function roleName(target: string, protocol: Card | null): string | null {
  const [leader = null, follower = null] = roleNames[protocol?.id ?? ''] ?? []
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
