/** The roles that a protocol declares: which nodes have them, and which of them the selector `backup` reaches. */
import { nodeIdsOf, type NamedNodes, type NodeId } from '../../model/identity.ts'
import { completeConfig, type Config, type ProtocolInfo, type RoleDeclaration } from '../contract.ts'

/** A node's current role, as its view or its last role note gives it. */
interface CurrentRole {
  readonly role: string
  readonly leads: boolean
}

/** The roles in an experiment's cluster. Omitted settings have their defaults. */
export function rolesIn(
  info: ProtocolInfo,
  setup: NamedNodes & { readonly config: Config },
): readonly RoleDeclaration[] {
  return (
    info.roles?.({ nodes: nodeIdsOf(setup), config: completeConfig(info.configFields, setup.config) }) ?? []
  )
}

/** The roles that the node has throughout a run. */
export function fixedRolesOf(roles: readonly RoleDeclaration[], node: NodeId): RoleDeclaration[] {
  return roles.filter(({ holders, nodes }) => holders === 'all' && nodes.includes(node))
}

/** The node's fixed roles, and those that the key of its current role names. */
export function rolesOfNode(
  roles: readonly RoleDeclaration[],
  node: NodeId,
  currentKey: string | undefined,
): RoleDeclaration[] {
  return roles.filter(
    ({ key, aliases = [], holders, nodes }) =>
      nodes.includes(node) && (holders === 'all' || [key, ...aliases].some((name) => name === currentKey)),
  )
}

/** The nodes that can be backups at some time. */
export function possibleBackups(roles: readonly RoleDeclaration[]): NodeId[] {
  return [...new Set(roles.flatMap(({ isBackup, nodes }) => (isBackup === true ? nodes : [])))]
}

/** Whether the node holds a replica and does not lead. */
export function isBackupNow(
  roles: readonly RoleDeclaration[],
  node: NodeId,
  { role, leads }: CurrentRole,
): boolean {
  return !leads && rolesOfNode(roles, node, role).some(({ isBackup }) => isBackup === true)
}
