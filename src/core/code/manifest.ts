/** A user's protocol as data: its source, and the manifest that describes it without running it. */
import type { NodeId } from '../model/identity.ts'
import type { OperationShapes } from '../model/clients/specification.ts'
import { problemAt, textFor, type CatalogueText } from '../text/catalogue-text.ts'

export const codeWorkloads = [
  'register',
  'kv',
  'counter',
  'set',
  'decree',
  'list-append',
  'broadcast',
  'custom',
] as const
export type CodeWorkload = (typeof codeWorkloads)[number]

/** The workloads for which eventual consistency is defined. */
const eventualWorkloads: readonly CodeWorkload[] = ['register', 'counter', 'set']

export const codeFaults = [
  'crash',
  'pause',
  'partition',
  'loss',
  'delay',
  'duplicate',
  'reorder',
  'clock',
] as const
/** The two parts of `clock` that a protocol with leases can tolerate: jumps of the wall clock, and bounded drift. */
export const clockFaultParts = ['wall-clock', 'drift'] as const
export type CodeFault = (typeof codeFaults | typeof clockFaultParts)[number]

export const broadcastOrders = ['fifo', 'causal', 'total'] as const
export type BroadcastOrder = (typeof broadcastOrders)[number]
export type BroadcastCheck = `${BroadcastOrder}-order` | `broadcast-${'integrity' | 'validity' | 'agreement'}`

export const sourceLengthMax = 200_000
export const codeNodesMax = 25

/** A protocol's definition without its functions, with every default filled in. */
export interface Manifest {
  readonly name: string
  readonly workload: CodeWorkload
  /** The cluster sizes to test, the default first. */
  readonly nodes: readonly number[]
  readonly consistency: 'strong' | 'eventual'
  /** The orders that a broadcast protocol guarantees. */
  readonly order?: readonly BroadcastOrder[]
  /** Present exactly if the workload is `custom`. */
  readonly operations?: OperationShapes
  /** Present if the nodes talk over connections; see connections.ts. */
  readonly links?: 'fifo'
  /** The faults under which the protocol must be safe. */
  readonly faults: readonly CodeFault[]
  /** The most by which a clock's rate differs from real time. Present exactly if `faults` has `drift`. */
  readonly driftPercent?: number
  readonly tolerates: 'none' | 'minority'
  /** The nodes that never crash or pause. */
  readonly neverFail?: readonly NodeId[]
  /** The most nodes that are crashed, paused or recovering at one time. */
  readonly downAtOnce?: number
  /** The time within which the protocol must resume service, or null if liveness is not checked. */
  readonly recoveryMs: number | null
  readonly deduplicates: boolean
  readonly config: { readonly [name: string]: number }
  /** Injected bugs: name → description. */
  readonly mutants: { readonly [name: string]: string }
  /** The names of its invariants. */
  readonly invariants: readonly string[]
  /** Set only by a lab: some seeds remove a minority for good, and require service from the other nodes. */
  readonly majorityServes?: boolean
  /** Set only by a lab: the algorithm at whose rules schedules are aimed. Raft's are also checked on the views. */
  readonly algorithm?: 'raft' | 'abd'
  /** Whether a node reported the role `leader` in a short run without faults. */
  readonly hasLeader: boolean
}

export interface ProtocolCode {
  /** The name of the file, for error messages. */
  readonly file: string
  /** TypeScript or JavaScript. */
  readonly source: string
  readonly manifest: Manifest
}

/** The check of `algorithm: 'raft'`. */
export const raftRulesCheck = 'raft-rules'

export const defaultRecoveryMs = 2_000
export const defaultDriftPercent = 1

/** The conditions of a test, where a definition or a lab's requirements do not state them. */
export function defaultConditions(consistency: Manifest['consistency'] = 'strong') {
  return {
    consistency,
    nodes: [3, 5],
    faults: codeFaults,
    tolerates: consistency === 'eventual' ? 'none' : 'minority',
    recoveryMs: defaultRecoveryMs,
    deduplicates: false,
  } as const satisfies Partial<Manifest>
}

/** The declared faults that are fault kinds, from which a random schedule draws. The others have their own patterns. */
export function scheduledKinds({ faults }: Pick<Manifest, 'faults'>): (typeof codeFaults)[number][] {
  return faults.filter((kind) => kind !== 'wall-clock' && kind !== 'drift')
}

export function consistencyProblem({
  consistency,
  workload,
}: Pick<Manifest, 'consistency' | 'workload'>): CatalogueText | null {
  if (consistency !== 'eventual' || eventualWorkloads.includes(workload)) return null
  return problemAt('consistency', textFor('source.eventualUnsupported', { workload }))
}

/**
 * Whether the `validity` check applies. An eventually consistent protocol needs it, because its default checker looks
 * only at the final reads.
 */
export function checksValidity({ consistency, workload }: Manifest): boolean {
  return consistency === 'eventual' && workload !== 'set'
}

/** How many nodes of a cluster may crash for good while the others serve. */
export function toleratedFailures({ tolerates, downAtOnce = Infinity }: Manifest, nodes: number): number {
  return tolerates === 'none' ? 0 : Math.min(downAtOnce, Math.floor((nodes - 1) / 2))
}

/** The checks of a broadcast protocol. Validity and agreement are liveness properties, so they need `recoveryMs`. */
export function broadcastChecks({ workload, order = [], recoveryMs }: Manifest): BroadcastCheck[] {
  if (workload !== 'broadcast') return []
  return [
    'broadcast-integrity',
    ...broadcastOrders.filter((name) => order.includes(name)).map((name) => `${name}-order` as const),
    ...(recoveryMs === null ? [] : (['broadcast-validity', 'broadcast-agreement'] as const)),
  ]
}

/** The `protocol` of an experiment with this code. The prefix keeps it apart from the built-in protocols. */
export function protocolIdOf({ manifest }: ProtocolCode): string {
  return `custom-${manifest.name}`
}
