/** The effect of each fault on nodes and links, and the connectivity that remains. */
import type { DelaySeverity, FaultDefinition, FaultImpairment } from '../../fault/kinds/fault-definition.ts'
import { findFaultKind } from '../../fault/kinds/index.ts'
import { link, type Link } from '../../fault/partition.ts'
import { scopeOf, type RecordedFault } from '../../fault/scope.ts'
import type { Cause } from '../../model/results/disruption.ts'
import type { FaultAction } from '../../model/fault.ts'
import type { Address, NodeId } from '../../model/identity.ts'
import type { Topology } from '../../model/settings/sites.ts'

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
  readonly nodes: readonly NodeId[]
  /** Includes the links of clients. */
  readonly links: ReadonlySet<Link>
  /** The affected nodes run, but nothing that they send arrives. */
  readonly isSilent?: true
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
  topology: Topology,
  deadlineUs: number,
): Impairment | null {
  const kind = findFaultKind(report.kind)
  if (kind === undefined) return null
  // Earlier releases did not record a fault's parameters.
  const action = 'action' in report ? report.action : null
  const severityOf: DelaySeverity = (ms = Infinity) =>
    Math.min(100, (stepsPerRequest * ms * 1000) / deadlineUs)
  const own = kind.impairment
    ? kind.impairment(action, severityOf)
    : defaultImpairment(kind, action, severityOf)
  if (own === null) return null
  const { nodes, links } = scopeOf(report, topology)
  const ownLinks = kind.targetType === 'nodes' ? noLinks : new Set(links)
  return { fault: report.fault, isTotal: false, ...own, nodes, links: ownLinks }
}

function defaultImpairment(
  kind: FaultDefinition,
  action: FaultAction | null,
  severityOf: DelaySeverity,
): FaultImpairment | null {
  if (kind.targetType === 'links')
    return {
      cause: 'slow-network',
      severity: severityOf(action === null ? undefined : kind.degradation?.(action).lateMs),
    }
  if (kind.group === 'clock') return { cause: 'clock', severity: 0.1 }
  return kind.group === 'order' ? { cause: 'reconfiguration', severity: 0.2 } : null
}

export function faultsOf(impairments: readonly Impairment[]): string[] {
  return [...new Set(impairments.flatMap(({ fault }) => fault ?? []))]
}

/** The cluster without the nodes and links that some impairments touch. */
export class Connectivity {
  readonly #impairments: readonly Impairment[]
  readonly #down: ReadonlySet<NodeId>

  constructor(impairments: readonly Impairment[]) {
    this.#impairments = impairments.filter(({ links }) => links.size > 0)
    this.#down = new Set(impairments.flatMap(({ nodes }) => nodes))
  }

  isUp(node: NodeId): boolean {
    return !this.#down.has(node)
  }

  /** Whether two nodes, or a client and a node, can reach each other in both directions. */
  areLinked(a: Address, b: Address): boolean {
    return a === b || !this.#impairments.some(({ links }) => links.has(link(a, b)) || links.has(link(b, a)))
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
