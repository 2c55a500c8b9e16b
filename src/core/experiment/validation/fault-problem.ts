/** Validates a fault against its experiment. */
import { expectedCrashes, expectedCrashesMax, type RandomFailures } from '../../fault/failure-process.ts'
import { faultKinds, kindOfFault } from '../../fault/kinds/index.ts'
import {
  clientLinks,
  isPermanent,
  roleSelectors,
  selectors,
  type FaultKind,
  type Fault,
  type FaultAction,
  type PartitionShape,
} from '../../model/fault.ts'
import { type Address, type NodeId } from '../../model/identity.ts'
import { problemAt, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { ProtocolInfo } from '../../protocol/contract.ts'
import { systemProtocol } from '../../protocol/_external/system-manifest.ts'
import { possibleBackups, rolesIn } from '../../protocol/_parts/roles.ts'
import { diskFaultProblem } from './disk-problem.ts'
import type { Experiment } from '../experiment.ts'
import { siteNameOf, targetedSite, type Site } from '../../model/settings/sites.ts'
import { isSelector } from '../../fault/selector.ts'
import { hasLooseTargets } from '../experiment-format.ts'
import { nameableNodes } from './meaning-problem.ts'
import { ungroupedProblem } from './ungrouped-nodes.ts'

/** The first problem, such as `target: "n9" does not exist, …`, or null. Assumes the right shape. */
export function faultProblem(
  fault: Fault,
  experiment: Pick<Experiment, 'nodes' | 'nodeNames' | 'sites' | 'config' | 'unsafe' | 'system'> &
    Partial<Pick<Experiment, 'durationSeconds' | 'format' | 'looseTargets' | 'deeds'>>,
  info: ProtocolInfo,
): CatalogueText | null {
  const nodes = nameableNodes(fault, experiment)
  if (fault.untilMs !== null && fault.untilMs <= fault.atMs)
    return problemAt(
      'untilMs',
      textFor('experiment.endNotAfterStart', {
        endSeconds: fault.untilMs / 1000,
        startSeconds: fault.atMs / 1000,
      }),
    )
  // A user can restart or replace a node that would have stayed down, and the recorded crash then has an end.
  const canLast =
    info.id === systemProtocol
      ? fault.untilMs === null
      : fault.kind === 'crash' && info.external === undefined
  if (isPermanent(fault) && !canLast) return problemAt('permanent', textFor('adapter.permanentNeedsSystem'))
  if (isPermanent(fault) && fault.kind === 'partition' && ['bridge', 'ring'].includes(fault.shape))
    return problemAt('permanent', textFor('adapter.permanentNeedsSides'))
  const actions = experiment.system?.actions ?? []
  if (fault.kind === 'action' && actions.length > 0 && !actions.includes(fault.name))
    return problemAt(
      'name',
      textFor('adapter.unknownAction', { name: fault.name, actions: actions.join(', ') }),
    )
  const absence = siteTargetProblem(fault, experiment.sites ?? []) ?? backupProblem(fault, experiment, info)
  if (absence !== null) return absence
  if (fault.kind === 'partition') {
    const isUnsafe = experiment.unsafe === true
    const ungrouped = isUnsafe || hasLooseTargets(experiment) ? null : ungroupedProblem(fault, experiment)
    return partitionProblem(fault, nodes, isUnsafe) ?? (ungrouped && problemAt('groups', ungrouped))
  }
  if (fault.kind === 'random-failures')
    return targetProblem(fault.target, nodes) ?? failuresProblem(fault, experiment)
  return 'links' in fault
    ? linksProblem(fault.kind, fault.links, nodes)
    : (targetProblem(fault.target, nodes) ?? diskFaultProblem(fault, experiment, info))
}

function targetsByPath(fault: Fault): [path: string, target: string][] {
  const groups = fault.kind === 'partition' ? (fault.groups ?? []) : []
  return [
    'links' in fault ? ['links', fault.links] : ['target', fault.target ?? ''],
    ...groups.flatMap((group, index) =>
      group.map((member): [string, string] => [`groups[${index}]`, member]),
    ),
  ]
}

/** `backup` needs a cluster in which some node can be one. */
function backupProblem(
  fault: Fault,
  experiment: Pick<Experiment, 'nodes' | 'nodeNames' | 'config'>,
  info: ProtocolInfo,
): CatalogueText | null {
  const [path] = targetsByPath(fault).find(([, target]) => target === 'backup') ?? []
  if (path === undefined || possibleBackups(rolesIn(info, experiment)).length > 0) return null
  if (info.external !== undefined) return problemAt(path, textFor('experiment.unknownBackups'))
  return problemAt(path, textFor('experiment.noBackups', { protocol: info.title }))
}

/** A site that a fault names must exist. */
function siteTargetProblem(fault: Fault, sites: readonly Site[]): CatalogueText | null {
  for (const [path, target] of targetsByPath(fault)) {
    const name = siteNameOf(target)
    if (name !== null && targetedSite(target, sites) === undefined)
      return problemAt(path, unknownSite(name, sites))
  }
  return null
}

export function unknownSite(name: string, sites: readonly Site[]): CatalogueText {
  if (sites.length === 0) return textFor('site.noSites', { name })
  return textFor('site.unknown.site', { name, names: sites.map((site) => site.name).join(', ') })
}

/** Assumes that a named site exists. */
function targetProblem(target: string, nodes: readonly NodeId[]): CatalogueText | null {
  if (nodes.includes(target) || isSelector(target) || siteNameOf(target) !== null) return null
  return problemAt(
    'target',
    textFor('experiment.unknownTarget', {
      target,
      nodes: formatNodeRange(nodes),
      selectors: selectors.join(', '),
    }),
  )
}

function failuresProblem(
  fault: RandomFailures,
  {
    nodes,
    sites,
    durationSeconds = 0,
  }: Pick<Experiment, 'nodes' | 'sites'> & { readonly durationSeconds?: number },
): CatalogueText | null {
  if (roleSelectors.includes(fault.target))
    return problemAt('target', textFor('experiment.randomFailuresCannotFollowRole', { target: fault.target }))
  const count = Math.round(expectedCrashes(fault, { nodes, sites, durationSeconds }))
  if (count <= expectedCrashesMax) return null
  return problemAt(
    'mttfMs',
    textFor('experiment.tooManyCrashes', { mttfMs: fault.mttfMs, count, max: expectedCrashesMax }),
  )
}

/** The smallest cluster for each partition shape. */
const nodesMin: { readonly [shape in PartitionShape]: number } = {
  halves: 2,
  isolate: 2,
  'one-way': 2,
  bridge: 3,
  ring: 3,
  groups: 2,
}

function partitionProblem(
  fault: FaultAction & { kind: 'partition' },
  nodes: readonly NodeId[],
  isUnsafe: boolean,
): CatalogueText | null {
  if (fault.target !== undefined) {
    const problem = targetProblem(fault.target, nodes)
    if (problem !== null) return problem
  }
  if ((fault.shape === 'isolate' || fault.shape === 'one-way') && fault.target === undefined)
    return problemAt('target', textFor('experiment.missingForShape', { shape: fault.shape }))
  const isBetweenSites = [fault.target ?? '', ...(fault.groups ?? []).flat()].some(
    (name) => siteNameOf(name) !== null,
  )
  if (nodes.length < nodesMin[fault.shape] && !isUnsafe && !isBetweenSites)
    return problemAt(
      'shape',
      textFor('experiment.tooFewNodesForShape', {
        shape: fault.shape,
        nodesMin: nodesMin[fault.shape],
        count: nodes.length,
      }),
    )
  return fault.shape === 'groups' ? groupsProblem(fault.groups, nodes) : null
}

function groupsProblem(
  groups: readonly (readonly NodeId[])[] | undefined,
  nodes: readonly NodeId[],
): CatalogueText | null {
  if (groups === undefined) return problemAt('groups', textFor('experiment.missingGroups'))
  if (groups.every((group) => group.length === 0))
    return problemAt('groups', textFor('experiment.emptyPartition'))
  const seen = new Set<NodeId>()
  for (const [index, group] of groups.entries()) {
    for (const node of group) {
      if (targetProblem(node, nodes) !== null)
        return problemAt(
          `groups[${index}]`,
          textFor('experiment.unknownTarget', {
            target: node,
            nodes: formatNodeRange(nodes),
            selectors: selectors.join(', '),
          }),
        )
      if (seen.has(node))
        return problemAt(`groups[${index}]`, textFor('experiment.nodeInTwoGroups', { node }))
      // Each of these stands for another node.
      if (!['follower', 'participant', 'backup', 'random', 'minority'].includes(node)) seen.add(node)
    }
  }
  return null
}

function linksProblem(kind: FaultKind, links: string, nodes: readonly NodeId[]): CatalogueText | null {
  if (links === clientLinks) {
    const kinds = faultKinds.filter((candidate) => kindOfFault(candidate).acceptsClientLinks)
    if (kinds.includes(kind)) return null
    return problemAt('links', textFor('experiment.clientLinksUnsupported', { kind, kinds: kinds.join(', ') }))
  }
  const ends = links.split(/[->]/)
  const isPair = ends.length === 2 && ends[0] !== ends[1] && ends.every((end) => nodes.includes(end))
  if (isPair || targetProblem(links, nodes) === null) return null
  const names = formatNodeRange(nodes)
  return problemAt(
    'links',
    textFor('experiment.unknownLinks', { links, names, selectors: selectors.join(', ') }),
  )
}

/** Formats node names as a range, such as `n1 to n5`. */
export function formatNodeRange(names: readonly Address[]): CatalogueText | string {
  const [first, ...others] = names.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  return others.length === 0
    ? first!
    : textFor('experiment.nodeRange', { first: first!, last: others.at(-1)! })
}
