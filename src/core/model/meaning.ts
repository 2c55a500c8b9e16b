/**
 * The meaning of a move (a fault or an intervention): the roles of its nodes, and the key moment that it waits for. With
 * another seed, size or system, other nodes have those roles, and the moment comes at another time.
 */
import { unreachable } from '../base/unreachable.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import type { Fault, FaultAction } from './fault.ts'
import { nodeNamePattern, type NodeId } from './identity.ts'
import { isIntervention, type Intervention, type InterventionAction } from './intervention.ts'
import { siteNameOf } from './settings/sites.ts'

/** Moves that follow each other this closely were made in one pause. */
export const pauseGapUs = 10

/**
 * `keyReplica` stores the key k1, and `holder` holds a lock. `same` is no role: it is the node that the name stood for in an
 * earlier move.
 */
export const moveRoles = [
  'leader',
  'follower',
  'backup',
  'subscriber',
  'shardReplica',
  'lockReplica',
  'participant',
  'coordinatorReplica',
  'proposer',
  'acceptor',
  'learner',
  'replica',
  'keyReplica',
  'parity',
  'owner',
  'viewService',
  'spare',
  'holder',
  'worker',
  'resource',
  'member',
  'same',
] as const
export type MoveRole = (typeof moveRoles)[number]

export type RolesByName = { readonly [name: NodeId]: MoveRole }

export interface Meaning {
  /** These names stand for the nodes that have the roles when the move begins. A node keeps its name if it has the role. */
  readonly roles?: RolesByName
  /** The move begins at the first key moment with this id after its time. A fault then lasts as long as planned. */
  readonly atMoment?: string
  /** The node that must reach the moment. By default, any may. */
  readonly momentNode?: NodeId
  /**
   * The moves with roles, a moment or an order form the run's script. They are made by time, and at equal times by order.
   * A move with null waits alone: it delays nothing, and others may overtake it.
   */
  readonly order?: number | null
}

/** In the experiment of a run, on a move that was left out: of its script, or of one that the user played. No driver makes it. */
export interface Miss {
  readonly missed?: { readonly reason: MissReason; readonly waitedMs: number; readonly isManual?: true }
}

/** An entry of an experiment's `faults` or `deeds`. */
export type ScheduledMove = Fault | Intervention

/** A move of a script. A heal names its fault by the id that the run has given it. */
export type ScriptMove =
  | ScheduledMove
  | { readonly kind: 'heal'; readonly fault: string; readonly atMs: number }

export function isFaultMove(move: ScriptMove): move is Fault {
  return 'untilMs' in move
}

export function hasMeaning({ roles, atMoment, order, missed }: Meaning & Miss): boolean {
  return [roles, atMoment, order, missed].some((field) => field !== undefined)
}

/** The move without its roles and its moment. It keeps its order. */
export function withoutMeaning<M extends Meaning>(move: M): M {
  const { roles: _roles, atMoment: _moment, momentNode: _node, ...rest } = move
  return rest as M
}

/** The move with only those of the roles that it names. */
export function withRoles<M extends (FaultAction | InterventionAction) & Meaning>(
  move: M,
  all: RolesByName,
): M {
  const { roles: _, ...rest } = move
  const names = namesIn(move)
  const kept = Object.entries(all).filter(([name]) => names.includes(name))
  return (kept.length === 0 ? rest : { ...rest, roles: Object.fromEntries(kept) }) as M
}

/** Whether the moves wait for one occurrence of a moment, and begin together. */
export function waitsWith(a: ScheduledMove, b: ScheduledMove): boolean {
  return (
    a.atMoment !== undefined &&
    a.atMoment === b.atMoment &&
    a.atMs === b.atMs &&
    a.momentNode === b.momentNode
  )
}

/** The move at another time. A fault keeps its length. */
export function startingAt<M extends ScriptMove>(move: M, atMs: number): M {
  if (!isFaultMove(move) || move.untilMs === null) return { ...move, atMs }
  const lengthUs = Math.max(1, Math.round(1000 * (move.untilMs - move.atMs)))
  return { ...move, atMs, untilMs: (Math.round(1000 * atMs) + lengthUs) / 1000 }
}

type Rename = (name: string) => string

/** The move with other names for its nodes. Selectors, sites and clients stay as they are, and so do the keys of its `roles`. */
export function withNames<M extends (FaultAction | InterventionAction) & Meaning>(
  move: M,
  rename: (name: NodeId) => NodeId,
): M {
  const named: Rename = (name) => (nodeNamePattern.test(name) ? rename(name) : name)
  const renamed = isIntervention(move) ? renamedIntervention(move, named) : renamedFault(move, named)
  return withFields<Meaning>(renamed as Meaning, named, 'momentNode') as M
}

/** A fault names nodes in its target, which is a node, links or the sides of a partition, and in `pinned`. */
function renamedFault(fault: FaultAction, named: Rename): FaultAction {
  const aimed =
    'links' in fault
      ? {
          ...fault,
          links: siteNameOf(fault.links) === null ? fault.links.replace(/[^->]+/g, named) : fault.links,
        }
      : withFields(fault, named, 'target')
  const { groups } = aimed.kind === 'partition' ? aimed : {}
  return {
    ...aimed,
    ...(groups && { groups: groups.map((group) => group.map(named)) }),
    ...(fault.pinned && { pinned: fault.pinned.map(named) }),
  }
}

function renamedIntervention(move: InterventionAction, named: Rename): InterventionAction {
  switch (move.kind) {
    case 'administer':
      return { ...withFields(move, named, 'node'), command: withFields(move.command, named, 'node', 'to') }
    case 'ask':
      return withFields(move, named, 'node', 'home')
    case 'addNode':
      return withFields(move, named, 'node', 'beside')
    case 'fire':
      return withFields(move, named, 'node')
    case 'operate':
      return { ...move, action: withFields(move.action, named, 'node') }
    case 'handle':
      return typeof move.message === 'number'
        ? move
        : { ...move, message: withFields(move.message, named, 'from', 'to') }
    case 'intercept':
      return { ...move, next: withFields(move.next, named, 'from', 'to') }
    case 'configure':
    case 'traffic':
      return move
    default:
      return unreachable(move)
  }
}

/** Renames those of the fields that the value has. */
function withFields<T extends object>(
  value: T,
  named: Rename,
  ...fields: (T extends T ? keyof T : never)[]
): T {
  const present = fields.filter((field) => Reflect.get(value, field) !== undefined)
  return {
    ...value,
    ...Object.fromEntries(present.map((field) => [field, named(Reflect.get(value, field) as string)])),
  }
}

/** The names of nodes in a move, each once. */
export function namesIn(move: FaultAction | InterventionAction): NodeId[] {
  const names = new Set<NodeId>()
  withNames(move, (name) => {
    names.add(name)
    return name
  })
  return [...names]
}

/** The side of a partition that stands for the rest of the cluster: the largest, and of equal ones the last. */
export function restIndexOf(sides: readonly (readonly NodeId[])[]): number {
  const lengthMax = Math.max(...sides.map(({ length }) => length))
  return sides.findLastIndex(({ length }) => length === lengthMax)
}

/**
 * Why a move was not made: its `moment` never came, no node had its `role`, `either` of the two, or the run came to its
 * `end` first. Or it was made, and had no `effect`.
 */
export const missReasons = ['moment', 'role', 'either', 'end', 'effect'] as const
export type MissReason = (typeof missReasons)[number]

/** A move that one run has missed. Only one of a script has a name. */
export interface MissedMove {
  readonly kind: string
  readonly reason: MissReason
  readonly name?: CatalogueText
}
