/**
 * Translates between a move's nodes and their roles, for one run on any driver. It records the meaning of a move by hand,
 * and finds the nodes for a move that was planned by its meaning.
 */
import type { ActiveFaultData } from '../fault/kinds/fault-definition.ts'
import { roleSelectors, type Fault } from '../model/fault.ts'
import { nodeIds, type ClientId, type NodeId } from '../model/identity.ts'
import {
  isFaultMove,
  namesIn,
  restIndexOf,
  startingAt,
  withNames,
  withoutMeaning,
  type MoveRole,
  type RolesByName,
  type ScheduledMove,
} from '../model/meaning.ts'
import {
  currentRoles,
  offeredRole,
  type RoleInfo,
  type ViewedCluster,
} from '../protocol/_parts/move-roles.ts'
import type { Injection } from '../trace/injection.ts'
import type { MoveOrigin, MoveRow, RecordedMeaning } from '../trace/move-row.ts'
import { withPlannedClients } from './stranded-clients.ts'

/**
 * A pause at a key moment that `node` has reached. The user has waited for it since `fromUs`: since choosing it, or since
 * their last move or such pause. A repeat waits from then on, because a rare moment may come earlier there.
 */
export interface MomentPause {
  readonly moment: string
  readonly node: NodeId
  readonly fromUs: number
}

/** A planned move, with the names and the time that it has in this run. */
export interface BoundMove {
  readonly move: ScheduledMove
  readonly origin: MoveOrigin
}

export interface RunningCluster extends ViewedCluster {
  readonly faults: ReadonlyMap<string, ActiveFaultData>
  /** Absent if the clients ask only their home nodes, and so cannot be cut off with others. */
  readonly homes?: ReadonlyMap<ClientId, NodeId> | undefined
}

export class RoleBinder {
  readonly #info: RoleInfo
  readonly #cluster: () => RunningCluster
  /** The node that each name of the schedule stood for last. */
  readonly #bound = new Map<NodeId, NodeId>()

  /** `rows` are those of the run that this one continues. */
  constructor(info: RoleInfo, cluster: () => RunningCluster, rows: readonly MoveRow[] = []) {
    this.#info = info
    this.#cluster = cluster
    for (const row of rows) {
      if (row.planned === undefined || row.kind === 'heal') continue
      const nodes = namesIn(row.action)
      namesIn(withoutMeaning(row.planned)).forEach((name, i) => this.#bound.set(name, nodes[i] ?? name))
    }
  }

  /**
   * The meaning of a move by hand, which has had no effect yet. A fault comes with its id and the nodes that it hits. A node
   * that is under another fault is `same`, whatever role it has meanwhile.
   */
  meaningOf(
    move: ScheduledMove,
    pause: MomentPause | null,
    injected?: Injection & { readonly fault: string },
  ): RecordedMeaning {
    const cluster = this.#cluster()
    const current = currentRoles(this.#info, cluster)
    const affected = affectedNodes(cluster, injected?.fault)
    const hit = injected === undefined ? [] : hitNodes(move as Fault, injected)
    const roles = [...namesIn(move), ...hit, ...(pause === null ? [] : [pause.node])].flatMap((node) => {
      const role = affected.has(node) ? 'same' : current.get(node)?.[0]
      return role === undefined ? [] : [[node, role] as const]
    })
    return {
      roles: Object.fromEntries(roles),
      ...(hit.length === 1 && { selected: hit[0]! }),
      ...(pause && { atMoment: pause.moment, momentNode: pause.node, fromMs: pause.fromUs / 1000 }),
    }
  }

  /**
   * The moves of a group as they begin at `nowUs`. Null if a role has no node now, or if `reachedBy`, the node that has
   * reached their moment, is not the one that they wait for.
   */
  bind(group: readonly ScheduledMove[], nowUs: number, reachedBy: NodeId | null): BoundMove[] | null {
    const first = group[0]!
    // The first move of a pause may change the roles that the later ones have recorded.
    const roles: RolesByName = Object.assign(
      {},
      ...group.map((move) => move.roles).toReversed(),
    ) as RolesByName
    const chosen = this.#choose(group, roles, reachedBy)
    const faults = group.filter(isFaultMove)
    // A request that has no node, as in a cluster with only one worker, does not hold back the faults.
    if (chosen === null)
      return faults.length > 0 && faults.length < group.length ? this.bind(faults, nowUs, reachedBy) : null
    for (const [name, node] of chosen) this.#bound.set(name, node)
    const nodeOf = (name: NodeId): NodeId => chosen.get(name) ?? name
    const { atMoment, momentNode, atMs: fromMs } = first
    const meaning = {
      roles: Object.fromEntries(Object.entries(roles).map(([name, role]) => [nodeOf(name), role])),
      ...(atMoment !== undefined && { atMoment }),
      ...(momentNode !== undefined && { momentNode: nodeOf(momentNode) }),
      fromMs,
    }
    return group.map((planned) => {
      const { order: _, missed: __, ...plain } = withoutMeaning(planned)
      const named = withNames(plain, nodeOf)
      const homes = named.kind === 'partition' && this.#cluster().homes
      const move =
        homes && planned.kind === 'partition' ? withPlannedClients(planned, named, nodeOf, homes) : named
      return { move: startingAt(move, nowUs / 1000), origin: { meaning, planned } }
    })
  }

  /** Whether the move needs a node whose addition was left out, or adds one that is there. */
  lacksNode(move: ScheduledMove): boolean {
    if (move.kind === 'addNode') return move.node !== nodeIds(this.#cluster().nodes.length + 1).at(-1)
    return namesIn(move).some(
      (name) => move.roles?.[name] === undefined && !this.#cluster().nodes.includes(name),
    )
  }

  #choose(
    group: readonly ScheduledMove[],
    roles: RolesByName,
    reachedBy: NodeId | null,
  ): Map<NodeId, NodeId> | null {
    const cluster = this.#cluster()
    const current = currentRoles(this.#info, cluster)
    const { momentNode } = group[0]!
    const wanted = [...new Set(group.flatMap(namesIn))].map((name) => ({
      name,
      role: roles[name] === undefined ? null : offeredRole(roles[name], this.#info, cluster),
    }))
    const candidatesOf = ({ name, role }: (typeof wanted)[number]): NodeId[] => {
      if (role === null) return roles[name] === undefined || cluster.nodes.includes(name) ? [name] : []
      if (role === 'same') return this.#bound.has(name) ? [this.#bound.get(name)!] : []
      return this.#holders(name, role, current, cluster)
    }
    // Names without a choice take their nodes first.
    const choices = wanted
      .map((one) => ({
        name: one.name,
        nodes: candidatesOf(one).filter((node) => one.name !== momentNode || node === reachedBy),
      }))
      .sort((a, b) => rankOf(a) - rankOf(b))
    const chosen = new Map<NodeId, NodeId>()
    for (const { name, nodes } of choices) {
      const node = nodes.find((one) => ![...chosen.values()].includes(one))
      if (node === undefined) return null
      chosen.set(name, node)
    }
    return chosen
  }

  /** The nodes that may stand for the name, the best first. */
  #holders(
    name: NodeId,
    role: MoveRole,
    current: Map<NodeId, MoveRole[]>,
    cluster: RunningCluster,
  ): NodeId[] {
    // There is only one leader, so it is spared only if it is about to be replaced.
    const spared = affectedNodes(cluster, undefined, role === 'leader' ? ['partition', 'pause'] : null)
    const taken = new Set([...this.#bound].flatMap(([other, node]) => (other === name ? [] : node)))
    const peers = (this.#info.roles?.(cluster) ?? []).flatMap(({ group, nodes }) =>
      group !== undefined && nodes.includes(name) ? nodes : [],
    )
    const preferences: ((node: NodeId) => boolean)[] = [
      (node) => current.get(node)![0] === role,
      (node) => node === this.#bound.get(name),
      (node) => !taken.has(node),
      (node) => node === name,
      (node) => peers.includes(node),
    ]
    return cluster.nodes
      .filter((node) => current.get(node)!.includes(role) && !spared.has(node))
      .sort(
        (a, b) => preferences.map((prefers) => Number(prefers(b)) - Number(prefers(a))).find(Boolean) ?? 0,
      )
  }
}

/** Next come the names that can keep their own nodes. */
function rankOf({ name, nodes }: { readonly name: NodeId; readonly nodes: readonly NodeId[] }): number {
  return nodes.length <= 1 ? 0 : nodes[0] === name ? 1 : 2
}

/** The nodes that a fault has hit without naming them: the one that a role selects, or those in no group of a partition. */
function hitNodes(fault: Fault, injection: Injection): readonly NodeId[] {
  if (fault.kind === 'partition' && fault.shape === 'groups')
    return 'sides' in injection ? injection.sides.flat() : []
  const selector = 'links' in fault ? fault.links : (fault.target ?? '')
  return roleSelectors.includes(selector) ? injection.targets : []
}

/** The nodes that the active faults of these kinds (null: of all) single out. A partition's largest side is not among them. */
function affectedNodes(
  { faults, nodes }: RunningCluster,
  exceptId?: string,
  kinds: readonly string[] | null = null,
): Set<NodeId> {
  const singledOut = ({ fault, targets, sides }: ActiveFaultData): readonly NodeId[] => {
    if (fault.kind === 'partition' && fault.shape === 'groups')
      return namedSides(fault.groups ?? [], sides).flat()
    if (fault.kind === 'partition' && fault.shape === 'halves') return sides[0] ?? []
    return targets.length === nodes.length ? [] : [...targets, ...namesIn(fault)]
  }
  return new Set(
    [...faults].flatMap(([id, active]) =>
      id !== exceptId && (kinds?.includes(active.fault.kind) ?? true) ? singledOut(active) : [],
    ),
  )
}

/** All sides but the rest. */
function namedSides(
  groups: readonly (readonly string[])[],
  sides: readonly (readonly NodeId[])[],
): (readonly NodeId[])[] {
  const named = groups.flat()
  if (named.includes('all')) return [sides.flat().filter((node) => named.includes(node))]
  return sides.toSpliced(restIndexOf(sides), 1)
}
