/** Warns where the selector `follower` hit a node that is no replica, such as a view service. */
import type { FaultReport } from '../measure/measures.ts'
import { membershipFaults, namedTargets } from '../model/fault.ts'
import { nodeIdsOf, type NodeId } from '../model/identity.ts'
import { fixedRolesOf, isBackupNow, possibleBackups, rolesIn } from '../protocol/_parts/roles.ts'
import { shownRoleKey } from '../protocol/_user-code/code-explain.ts'
import type { RoleDeclaration } from '../protocol/contract.ts'
import { findProtocolInfo } from '../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { clusterAt, leaderOf, type ClusterAtTime } from '../trace/playback.ts'
import type { FaultedRun } from './fault-periods.ts'

/** Each fault costs a pass over the events, and more warnings would add nothing. */
const examinedMax = 50

/** One warning for each node and role. A random fault schedule means any node by `follower`, so it gets none. */
export function followerWarnings({ experiment, faults, narratedEvents }: FaultedRun): CatalogueText[] {
  const kinds = experiment.faults.flatMap((fault) =>
    fault.pinned === undefined && namedTargets(fault).includes('follower') ? fault.kind : [],
  )
  const info = kinds.length === 0 ? null : findProtocolInfo(experiment)
  if (info === null) return []
  const nodes = nodeIdsOf(experiment)
  const roles = rolesIn(info, experiment)
  const keepsMembers =
    !faults.some(({ kind }) => membershipFaults.some((name) => name === kind)) &&
    !experiment.deeds?.some(({ kind }) => kind === 'administer' || kind === 'addNode')
  const warnings = new Map<string, CatalogueText>()
  for (const report of faults
    .filter(({ kind }) => kinds.some((name) => name === kind))
    .slice(0, examinedMax)) {
    const cluster = clusterAt(narratedEvents, nodes, report.fromUs - 1)
    // A user's protocol does not declare which nodes can be backups, so only the run shows that it has any.
    const hasBackups =
      info.code === undefined
        ? possibleBackups(roles).length > 0
        : cluster.nodes.some(({ node, role }) => role !== null && isBackupNow(roles, node, role))
    // Without backups, there is nothing to confuse unless the other nodes have several roles.
    if (!hasBackups && info.roleNames?.follower !== 'other') continue
    for (const node of followersHit(report, cluster)) {
      const current =
        cluster.nodes.find((item) => item.node === node)?.role ?? declaredRole(roles, node, keepsMembers)
      if (current === null || isBackupNow(roles, node, current)) continue
      const values = { node, role: shownRoleKey(current.role) }
      const warning = hasBackups
        ? textFor('fault.followerMissed', values)
        : textFor('fault.followerWithoutBackups', values)
      warnings.set(
        `${node} ${current.role}`,
        current.leads ? textFor('fault.followerLed', { node }) : warning,
      )
    }
  }
  return [...warnings.values()]
}

/** The role of a node that has noted none, if the declaration determines it. */
function declaredRole(
  roles: readonly RoleDeclaration[],
  node: NodeId,
  keepsMembers: boolean,
): { readonly role: string; readonly leads: false } | null {
  const initialRoles = roles.filter(
    ({ holders, initial }) => keepsMembers && holders === 'some' && initial?.includes(node) === true,
  )
  const [role] = [...fixedRolesOf(roles, node), ...initialRoles]
  return role === undefined ? null : { role: role.key, leads: false }
}

/** The nodes for which `follower` stood. In a partition's group, they are known only if each member is one node. */
function followersHit(report: FaultReport, cluster: ClusterAtTime): readonly NodeId[] {
  if (!('action' in report) || report.action.pinned !== undefined) return []
  const { action, targets, sides } = report
  const names = namedTargets(action)
  if (action.kind !== 'partition' || action.shape !== 'groups')
    return names.includes('follower') ? targets : []
  const { groups = [] } = action
  // A group without a node has no side, which shifts the later ones.
  const lacksLeader =
    leaderOf(cluster) === null && (names.includes('leader') || names.includes('coordinator'))
  if (lacksLeader || sides.length < groups.length) return []
  return groups.flatMap((group, i) =>
    sides[i]!.length === group.length ? sides[i]!.filter((_, place) => group[place] === 'follower') : [],
  )
}
