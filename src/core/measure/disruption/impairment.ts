/** The effect of each fault on nodes and links, and the connectivity that remains. */
import { findFaultKind } from '../../fault/kinds/index.ts'
import { affectedLinks } from '../../fault/link-faults.ts'
import type { RecordedFault } from '../../fault/scope.ts'
import { link, namesSite, type Link } from '../../fault/partition.ts'
import { clientLinks } from '../../model/fault.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Need } from '../../model/need.ts'
import { shapeOf } from '../../trace/injection.ts'
import type { Cause } from '../../model/disruption.ts'
import { siteSidesOf } from '../../fault/site-links.ts'
import type { Site } from '../../model/sites.ts'
import type { Origin } from './system-model.ts'

export interface Impairment {
  /** The id of the fault, or null if no fault accounts for the impairment, as when a node stops by itself. */
  readonly fault: string | null
  /** The cause of a disruption that this impairment alone explains. */
  readonly cause: Cause
  /** The nodes or links do not work at all. Otherwise they are degraded. */
  readonly isTotal: boolean
  /**
   * The approximate delay that the impairment adds to a request, as a multiple of the deadline. Below 1 it rarely makes
   * a request late.
   */
  readonly severity: number
  /** The delay that it adds to each message or disk write, if known. */
  readonly delayUs?: number
  readonly nodes: readonly NodeId[]
  readonly links: ReadonlySet<Link>
  /** The affected nodes run, but nothing that they send arrives. */
  readonly isSilent?: true
  /** The sides of a partition that also separates clients along with their home nodes. */
  readonly clientSides?: readonly (readonly NodeId[])[]
  /** For a partition that names a site: the side of each site's clients, which then replaces that of their home nodes. */
  readonly siteSides?: ReadonlyMap<string, number>
}

export const noLinks: ReadonlySet<Link> = new Set()

/** A request takes up to this many message delays, disk writes or processing steps. */
const stepsPerRequest = 8

/**
 * Returns a fault's impairment, or null if the fault is harmless or acts only by stopping nodes, which the nodes' own
 * events show.
 */
export function impairmentOf(
  report: RecordedFault & { readonly fault: string },
  nodes: readonly NodeId[],
  deadlineUs: number,
  sites: readonly Site[] = [],
): Impairment | null {
  const kind = findFaultKind(report.kind)
  if (kind === undefined || kind === null) return null
  const action = 'action' in report ? report.action : null
  // A fault on the clients' links degrades the service of every node.
  const isOnClientLinks = action !== null && 'links' in action && action.links === clientLinks
  const degraded = (cause: Cause, severity: number): Impairment => ({
    fault: report.fault,
    cause,
    isTotal: false,
    severity,
    nodes: kind.targetType === 'nodes' ? report.targets : isOnClientLinks ? nodes : [],
    links: kind.targetType === 'nodes' ? noLinks : new Set(affectedLinks(report, nodes)),
  })
  // Earlier releases did not record a fault's parameters.
  const { lostShare, lateMs } = action === null ? {} : (kind.degradation?.(action) ?? {})
  const delaySeverity = (ms = Infinity): number => Math.min(100, (stepsPerRequest * ms * 1000) / deadlineUs)
  const delayed = (cause: Cause): Impairment => ({
    ...degraded(cause, delaySeverity(lateMs)),
    ...(lateMs !== undefined && { delayUs: lateMs * 1000 }),
  })
  if (kind.targetType === 'sides') {
    if (action?.kind === 'partition' && 'sides' in report && namesSite(action, sites))
      return {
        ...degraded('partition', 100),
        isTotal: true,
        clientSides: report.sides,
        siteSides: siteSidesOf(action, report.sides, sites),
      }
    const partitionsClients = action?.kind === 'partition' && action.clients === 'home'
    const sides = partitionsClients && 'sides' in report ? report.sides : []
    const shape = shapeOf(report)
    const clientSides =
      shape === 'ring' || shape === 'one-way' ? [] : shape === 'bridge' ? sides.toSpliced(1, 1) : sides
    return { ...degraded('partition', 100), isTotal: true, clientSides }
  }
  if (report.kind === 'clog' || (report.kind === 'loss' && lostShare === 1 && !isOnClientLinks))
    return { ...degraded('partition', 100), isTotal: true }
  if (report.kind === 'loss' || report.kind === 'corrupt')
    return lostShare === 0 ? null : degraded('message-loss', 1 + 20 * (lostShare ?? 0))
  if (report.kind === 'duplicate') return null
  if (kind.targetType === 'links') return delayed('slow-network')
  // A slow node also queues: even a short step can overload it.
  if (report.kind === 'slow-node')
    return degraded(
      'overload',
      1 + 2 * delaySeverity(action?.kind === 'slow-node' ? action.stepMs : undefined),
    )
  if (report.kind === 'slow-disk') return delayed('slow-disk')
  if (action?.kind === 'byzantine' && action.behaviour === 'mute')
    return { ...degraded('byzantine', 100), isTotal: true, isSilent: true }
  if (report.kind === 'byzantine') return degraded('byzantine', 10)
  if (kind.group === 'clock') return degraded('clock', 0.1)
  return kind.group === 'order' ? degraded('reconfiguration', 0.2) : null
}

export function touches({ nodes, links }: Impairment, node: NodeId, cluster: readonly NodeId[]): boolean {
  return (
    nodes.includes(node) || cluster.some((peer) => links.has(link(node, peer)) || links.has(link(peer, node)))
  )
}

/** Whether it affects a node that may serve a request with these needs, or a link between two of them. */
export function involves({ nodes, links }: Impairment, needs: readonly Need[]): boolean {
  const members = [...new Set(needs.flatMap((need) => [...need.members, ...(need.witnesses ?? [])]))]
  return members.some((node) => nodes.includes(node) || members.some((peer) => links.has(link(node, peer))))
}

/** The cluster without the nodes and links that some impairments touch. */
export class Connectivity {
  readonly #impairments: readonly Impairment[]
  readonly #down: ReadonlySet<NodeId>

  constructor(impairments: readonly Impairment[]) {
    this.#impairments = impairments.filter(
      ({ links, siteSides }) => links.size > 0 || siteSides !== undefined,
    )
    this.#down = new Set(impairments.flatMap(({ nodes }) => nodes))
  }

  isUp(node: NodeId): boolean {
    return !this.#down.has(node)
  }

  /** Whether two nodes can reach each other in both directions. */
  areLinked(a: NodeId, b: NodeId): boolean {
    return a === b || !this.#impairments.some(({ links }) => links.has(link(a, b)) || links.has(link(b, a)))
  }

  /** Whether a client with that origin can talk to the node. */
  reaches({ home, site }: Origin, node: NodeId): boolean {
    return !this.#impairments.some(({ clientSides = [], siteSides }) => {
      const sideOf = (member: NodeId): number => clientSides.findIndex((side) => side.includes(member))
      const ownSide = siteSides === undefined ? sideOf(home) : (siteSides.get(site ?? '') ?? -1)
      return ownSide !== sideOf(node) && ownSide !== -1 && sideOf(node) !== -1
    })
  }
}

/** Beyond this many impairments, subsets are not enumerated. */
const enumeratedMax = 6

/**
 * Returns the impairments that belong to a minimal set for which `isDisrupted` is true. Two faults that disrupt only
 * together are both returned, and so are two that each disrupt alone.
 */
export function findCausingImpairments(
  impairments: readonly Impairment[],
  isDisrupted: (connectivity: Connectivity) => boolean,
): Impairment[] {
  const holds = (candidates: readonly Impairment[]): boolean => !isDisrupted(new Connectivity(candidates))
  if (impairments.length > enumeratedMax) {
    const alone = impairments.filter((item) => !holds([item]))
    let together = impairments.filter((item) => !alone.includes(item))
    if (holds(together)) return alone
    for (const item of together) {
      const rest = together.filter((other) => other !== item)
      if (!holds(rest)) together = rest
    }
    return [...alone, ...together]
  }
  const subset = (mask: number): Impairment[] => impairments.filter((_, i) => mask & (1 << i))
  const minimal: number[] = []
  // A subset's mask is smaller than that of any superset.
  for (let mask = 0; mask < 1 << impairments.length; mask++)
    if (!minimal.some((known) => (known & mask) === known) && !holds(subset(mask))) minimal.push(mask)
  return subset(minimal.reduce((all, mask) => all | mask, 0))
}
