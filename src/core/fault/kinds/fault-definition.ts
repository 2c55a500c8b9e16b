import type { Prng } from '../../base/prng.ts'
import type { Cause } from '../../model/results/disruption.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Fault, FaultAction, FaultKind, LinkTarget, Target } from '../../model/fault.ts'
import type { AdminCommand } from '../../model/input.ts'
import type { FaultEffect } from '../../trace/fault-effect.ts'
import type { Actuator } from '../actuator.ts'
import type { ByzantineCounts } from '../byzantine.ts'
import type { LinkEffect } from '../network.ts'
import type { Sides } from '../partition.ts'

export type ActionOf<K extends FaultKind> = Extract<FaultAction, { readonly kind: K }>

/** A fault's category. `order` is an operator command. */
export type FaultGroup = 'node' | 'network' | 'disk' | 'clock' | 'order'

/** A fault parameter other than the target. Validators and forms are generated from it. */
export type FaultField = {
  readonly name: string
  /**
   * The value to use when a file omits the field, or null if the field may stay absent. The fault must then act as with
   * `initialValue`, which the reference calls its default, unless that is its only choice. A field without `defaultValue`
   * is required.
   */
  readonly defaultValue?: number | null
  /** The field applies only if the preceding choice has this value. */
  readonly onlyFor?: string
  /** The field can be set only in files; forms do not offer it. */
  readonly isFileOnly?: true
} & (
  | {
      readonly kind: 'number'
      /** The unit `share` is a fraction from 0 to 1, which is displayed as a percentage. */
      readonly unit: 'ms' | '%' | 'kB/s' | 'share'
      readonly min: number
      readonly max: number
      /** The initial value in a form. */
      readonly initialValue: number
    }
  /** `words` is the catalogue prefix of the choices' names; their descriptions are under `.about`. */
  | {
      readonly kind: 'choice'
      readonly choices: readonly string[]
      readonly initialValue: string
      readonly keyPrefix: string
    }
  /** One of the protocol's tables; forms start with none selected. */
  | { readonly kind: 'table'; readonly initialValue: '' }
  /** One of the actions of a real system. */
  | { readonly kind: 'action'; readonly initialValue: '' }
)

export const probability: FaultField = {
  kind: 'number',
  name: 'probability',
  unit: 'share',
  min: 0,
  max: 1,
  initialValue: 0.3,
}

/** Creates a field for a duration of up to a minute. */
export function millisecondsField(
  name: string,
  initialValue: number,
  defaultValue?: number | null,
): FaultField {
  const optional = defaultValue === undefined ? {} : { defaultValue }
  return { kind: 'number', name, unit: 'ms', min: 0, max: 60_000, initialValue, ...optional }
}

/** An active fault as plain data. */
export interface ActiveFaultData<A extends FaultAction = Fault> {
  readonly fault: A
  readonly sinceUs: number
  /** The nodes to which its selector resolved. `sides` are the sides of a partition. */
  readonly targets: readonly NodeId[]
  readonly sides: Sides
  /** In a continued run: when the supervisor had restarted its targets, and what the fault had done by then. */
  readonly restartedUs?: ReadonlyMap<NodeId, number>
  readonly earlierCounts?: ReadonlyMap<keyof FaultEffect, number>
}

/** An active fault with the counters of its effects so far. */
export interface ActiveFault<A extends FaultAction = Fault> extends ActiveFaultData<A> {
  readonly hasRule: boolean
  /** The times at which a supervisor restarted targets despite the fault. */
  readonly restartedUs: Map<NodeId, number>
  readonly byzantineCountsBefore: ByzantineCounts
  /** For a fault that affects its targets in turn, the number of starts and ends so far. */
  turnCount: number
  writesLost: number
  commandsGiven: number
}

/** The context of a fault's callbacks: the actuator, the cluster's state and the other active faults. */
export interface FaultContext {
  readonly actuator: Actuator
  readonly isUp: (node: NodeId) => boolean
  /** The current leader, as a list of at most one node. */
  readonly leader: () => readonly NodeId[]
  /** The active faults of that kind on the node. */
  readonly activeFaults: <K extends FaultKind>(kind: K, node: NodeId) => readonly ActionOf<K>[]
  /** Reports a node's crash to the supervisor. */
  readonly reportCrash: (node: NodeId) => void
  /** A random number in [0, 1) from the run's seed. */
  readonly randomUnit: () => number
  /** Starts a node, unless another fault keeps it down or a supervisor manages it. */
  readonly release: (node: NodeId) => void
}

/** The random sources for drawing a fault. */
export interface FaultSources {
  readonly random: Prng
  /** A random probability from 0.05 to 0.4. It is drawn for every fault, so that known seeds keep their schedules. */
  readonly probability: number
  readonly node: () => Target
  readonly links: () => LinkTarget
  readonly byzantineTargets: readonly Target[]
}

/** The degradation that a fault causes for nodes that keep running. An absent member means none. */
export interface Degradation {
  /** The fraction of messages lost, from 0 to 1. */
  readonly lostShare?: number
  /** The added delay per step; Infinity if it has no known bound. */
  readonly lateMs?: number
}

/** How a fault can disrupt service while its nodes keep running. */
export interface FaultImpairment {
  readonly cause: Cause
  /** The approximate delay that it adds to a request, as a multiple of the deadline. */
  readonly severity: number
  /** The nodes or links do not work at all. */
  readonly isTotal?: true
  /** The nodes run, but nothing that they send arrives. */
  readonly isSilent?: true
}

/** The severity of delaying each step of a request that long; the greatest if the delay is unknown. */
export type DelaySeverity = (ms: number | undefined) => number

export const cutLinks: FaultImpairment = { cause: 'partition', severity: 100, isTotal: true }

export function lossyLinks(lostShare: number | undefined): FaultImpairment | null {
  return lostShare === 0 ? null : { cause: 'message-loss', severity: 1 + 20 * (lostShare ?? 0) }
}

/** The definition of a fault kind: its texts and parameters, how it starts and ends, and the effects it reports. */
export interface FaultDefinition<K extends FaultKind = FaultKind> {
  /** The group under which forms list it. */
  readonly group: FaultGroup
  /** The kind of target: nodes (`target`), `links`, or the sides of a partition. */
  readonly targetType: 'nodes' | 'links' | 'sides'
  /**
   * The links may be `clients`. A client concludes from a rejection that its request had no effect, which a duplicated or
   * corrupted request would make false.
   */
  readonly acceptsClientLinks?: true
  /**
   * Whether the targets are unavailable only while the fault is active, or possibly forever. It is omitted if the
   * targets keep running.
   */
  readonly unavailability?: 'temporary' | 'permanent'
  /** While the fault is active, the end of another fault does not restart its targets. */
  readonly keepsDown?: true
  /** The fault acts once, at its start, so its end means nothing. So does every `command`. */
  readonly isInstant?: true
  /** The fault is outside every fault model that excludes this other kind. */
  readonly relatedTo?: FaultKind
  /** Only a real system that an adapter starts has this fault. */
  readonly needsAdapter?: true
  /** The operator command that the protocol must support. */
  readonly command?: AdminCommand['kind']
  /**
   * Set if the fault changes durable data: the weakest protection that detects it, and whether a mirror disk stays
   * intact.
   */
  readonly damage?: { readonly detectedBy: 'checksums' | 'ledger'; readonly leavesMirrorIntact: boolean }
  /** The fault's parameters; absent if it has none. */
  readonly fields?: readonly FaultField[]
  /** Returns the degradation that the fault budget assumes; absent if there is none. */
  degradation?(fault: ActionOf<K>): Degradation
  /**
   * Returns how the fault can disrupt service, or null if it cannot. `fault` is null in a run of the first releases. By
   * default a fault of links slows the network, one of clocks or a command is a mild suspect, and others only stop nodes.
   */
  impairment?(fault: ActionOf<K> | null, severityOf: DelaySeverity): FaultImpairment | null
  /**
   * Returns the kind that fault models treat this fault as, if its parameters make it as harmless as a fault of another
   * kind.
   */
  countsAs?(fault: ActionOf<K>): FaultKind
  /** Draws a random fault of this kind, without its times. */
  draw(sources: FaultSources): Omit<ActionOf<K>, 'kind'>
  /** Returns what the network does on the fault's links (`scopeOf`) while it is active, or null. */
  network?(fault: ActionOf<K>): LinkEffect | null
  /**
   * Defined if the fault affects its targets one after another, each for `forMs` with `gapMs` between them. Other
   * faults affect all targets at once, until they end.
   */
  turns?(fault: ActionOf<K>): { readonly forMs: number; readonly gapMs: number }
  /** Applies the fault to a node. */
  begin?(active: ActiveFault<ActionOf<K>>, node: NodeId, context: FaultContext): void
  /** Ends the fault on a node. Other active faults may still affect it. */
  end?(fault: ActionOf<K>, node: NodeId, context: FaultContext): void
  /**
   * Applies the combined effect of all active faults of this kind. Called when one starts or ends, and when a run
   * resumes.
   */
  applyActive?(node: NodeId, context: FaultContext): void
  /** Returns the fault's effects other than those that the network counts. */
  effect?(active: ActiveFault<ActionOf<K>>, nowUs: number, actuator: Actuator): Partial<FaultEffect>
  /** The fault with its random choices fixed, so that they are not drawn again. */
  withChoicesFixed?(active: ActiveFaultData<ActionOf<K>>): ActionOf<K>
}
