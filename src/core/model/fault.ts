// Other projects see only the declarations that they reach, and must reach every kind's line of `FaultSettings`.
// oxlint-disable-next-line typescript/triple-slash-reference -- an import would load the kinds with the model
/// <reference path="../fault/kinds/list.ts" preserve="true" />
import type { NodeId } from './identity.ts'
import type { Meaning, Miss } from './meaning.ts'

/**
 * A fault's target: a node (`n3`), a site (`site:west`), or a selector that is resolved when the fault begins: `leader` and `coordinator`
 * (the node that leads in the highest epoch), `participant` (any other running node), `backup` (a running node that holds
 * a replica and does not lead), `follower` (a backup; in a system without any, a participant),
 * `random`, `minority`, `majority` (that many nodes, by seed), `all`.
 */
export type Target = NodeId | Selector
export type Selector =
  | 'leader'
  | 'coordinator'
  | 'follower'
  | 'participant'
  | 'backup'
  | 'random'
  | 'minority'
  | 'majority'
  | 'all'

/** The selectors whose nodes depend on the roles at that time. */
export const roleSelectors: readonly Target[] = ['leader', 'coordinator', 'follower', 'participant', 'backup']

export const selectors: readonly Target[] = [...roleSelectors, 'random', 'minority', 'majority', 'all']

/**
 * A fault's links: `all` between nodes, both ways `n1-n2`, one way `n1>n2`, every link of a target (`leader`, `n3`),
 * the links between a site and the others (`site:west`), or `clients`.
 */
export type LinkTarget = string

/** The link target for every link between a client and a node, in both directions. */
export const clientLinks = 'clients'

export type PartitionShape =
  /** A majority side and a minority side, by seed. */
  | 'halves'
  /** The target on one side, all other nodes on the other. */
  | 'isolate'
  /** The target can send but not receive. */
  | 'one-way'
  /** Two sides that share exactly one node, which talks to both. */
  | 'bridge'
  /** Every node sees a majority, no two nodes the same one. */
  | 'ring'
  /** Explicit sides in `groups`, whose members are nodes, sites or selectors. */
  | 'groups'

/**
 * Byzantine behaviours. `mute` sends nothing and `slow` sends late. `equivocate` sends conflicting messages to half
 * of its peers, `lie` misreports its log and votes, and `corrupt` alters values. `forge` sends an extra copy in
 * another node's name, and `replay` resends earlier messages of any node.
 */
export type ByzantineBehaviour = 'mute' | 'equivocate' | 'lie' | 'forge' | 'replay' | 'corrupt' | 'slow'

export const byzantineBehaviours: readonly ByzantineBehaviour[] = [
  'mute',
  'equivocate',
  'lie',
  'forge',
  'replay',
  'corrupt',
  'slow',
]

/** The default delay of a `slow` Byzantine node, in milliseconds. */
export const defaultByzantineDelayMs = 80

/** The target and parameters of each fault kind. Each file in `fault/kinds/` adds its own member. */
// oxlint-disable-next-line typescript/no-empty-object-type -- the kinds fill it
export interface FaultSettings {}

export type FaultKind = keyof FaultSettings

/** `pinned` lists the nodes that the fault's selector stands for, in place of those that it would choose. */
export type FaultAction = {
  [K in FaultKind]: { readonly kind: K; readonly pinned?: readonly NodeId[] } & FaultSettings[K]
}[FaultKind]

/**
 * Times are milliseconds since the start of the run. With `untilMs` null, the fault lasts until it is healed
 * manually or the run ends.
 */
export type Fault = FaultAction & Meaning & Miss & { readonly atMs: number; readonly untilMs: number | null }

/** The kinds of fault that kill a node's process. */
export const killingFaults: readonly string[] = ['crash', 'rolling-restart', 'wipe', 'power-loss']

export const membershipFaults: readonly FaultKind[] = ['add-member', 'add-learner', 'remove-member']

/** Whether the fault is not healed when the workload ends. */
export function isPermanent(action: FaultAction): boolean {
  return 'permanent' in action && action.permanent
}

/** The fault's target or links, and the members of its groups, as they are written. */
export function namedTargets(action: FaultAction): string[] {
  const own = 'links' in action ? action.links : action.target
  return [
    ...(own === undefined ? [] : [own]),
    ...(action.kind === 'partition' ? (action.groups ?? []).flat() : []),
  ]
}

/** The targets of these faults: node names and selectors. */
export function targetsOf(faults: readonly Fault[]): NodeId[] {
  return [...new Set(faults.flatMap((fault) => ('target' in fault ? (fault.target ?? []) : [])))]
}

/** An adapter's action with its target, for display: `“promote” n2`. The quotes keep the name from being translated. */
export function actionTargetText(name: string, target: string): string {
  return `“${name}” ${target}`
}

/** The changes that another program can make to a live node's file. */
export const outsideChanges = ['deleted', 'edited', 'locked'] as const
export type OutsideChange = (typeof outsideChanges)[number]
