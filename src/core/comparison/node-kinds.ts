/**
 * Sorts a cluster's nodes into kinds, and gives each kind the column that crashes one of them.
 *
 * A node is of the kind of its first role. The leader's column is `leader-crash`. The ordinary nodes share `other-crash`,
 * and any other role has a column of its own. For example, primary-backup has a primary, backups, and `role:viewService`.
 */
import { groups } from 'd3-array'
import type { Experiment } from '../experiment/experiment.ts'
import { nodeIdsOf, type NodeId } from '../model/identity.ts'
import { hasLastingLeader } from '../protocol/_parts/move-roles.ts'
import { possibleBackups, rolesIn } from '../protocol/_parts/roles.ts'
import type { ProtocolInfo, RoleDeclaration } from '../protocol/contract.ts'
import { findProtocolInfo } from '../protocol/protocol-info-of.ts'
import { leaderCrash, otherCrash, roleColumn } from './column-id.ts'

export interface NodeKind {
  /** The id of its column. */
  readonly fault: string
  /** Each node with the share of the time for which it is of this kind. A node's shares add up to 1. */
  readonly nodes: readonly { readonly node: NodeId; readonly share: number }[]
}

type Holders = Pick<RoleDeclaration, 'holders' | 'nodes'>

export function nodeKindsOf(experiment: Experiment): NodeKind[] {
  const info = findProtocolInfo(experiment)
  if (info === null) return []
  const nodes = nodeIdsOf(experiment)
  const roles = rolesIn(info, experiment)
  const leaders = hasLastingLeader(info) ? [leaderRole(roles, nodes)] : []
  const others = roles.filter((role) => !leaders.includes(role))
  const ordinary = ordinaryNodes(info, roles, nodes)
  return sharedOut(nodes, [
    ...leaders.map((role) => ({ ...role, fault: leaderCrash })),
    ...others.map((role) => ({ ...role, fault: columnOf(role, ordinary) })),
    // A node is ordinary for the time in which it has no role.
    { holders: 'all', nodes, fault: otherCrash },
  ])
}

/** Moves name the leader by a selector, so its role is the first without a `moveRole`. If there is none, any node may lead. */
function leaderRole(roles: readonly RoleDeclaration[], nodes: readonly NodeId[]): Holders {
  return roles.find(({ moveRole }) => moveRole === undefined) ?? { holders: 'one', nodes }
}

/** A role gets its own column if a move can name it, unless it is merely a role that several ordinary nodes have. */
function columnOf({ moveRole, holders, nodes }: RoleDeclaration, ordinary: readonly NodeId[]): string {
  if (moveRole === undefined) return otherCrash
  return holders !== 'one' && nodes.every((node) => ordinary.includes(node))
    ? otherCrash
    : roleColumn(moveRole)
}

/**
 * The nodes that can stand for each other, which are the backups. In a system without backups, they are all nodes if it is
 * leaderless or names at most one role besides `spare`, and otherwise none.
 */
function ordinaryNodes(
  { leaderless }: ProtocolInfo,
  roles: readonly RoleDeclaration[],
  nodes: readonly NodeId[],
): readonly NodeId[] {
  const backups = possibleBackups(roles)
  if (backups.length > 0) return backups
  const names = new Set(roles.flatMap(({ moveRole }) => moveRole ?? []))
  names.delete('spare')
  return leaderless === true || names.size <= 1 ? nodes : []
}

/** Each role in turn takes the time that its nodes have left. If one of n nodes has it at a time, it takes an nth. */
function sharedOut(nodes: readonly NodeId[], roles: readonly (Holders & { fault: string })[]): NodeKind[] {
  const left = new Map(nodes.map((node) => [node, 1]))
  const taken = roles.flatMap(({ holders, nodes: own, fault }) =>
    own.flatMap((node) => {
      const before = left.get(node) ?? 0
      const share = before / (holders === 'one' ? own.length : 1)
      left.set(node, before - share)
      return share > 0 ? { fault, node, share } : []
    }),
  )
  return groups(taken, ({ fault }) => fault).map(([fault, own]) => ({ fault, nodes: own }))
}
