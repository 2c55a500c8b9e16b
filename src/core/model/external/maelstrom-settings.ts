/** The settings of a Maelstrom test, under the names of Maelstrom's command line. */
import type { WorkloadId } from '../operation.ts'
import { durationSecondsMax } from '../settings/run-length.ts'

/** Each of Maelstrom's workloads, and the family of operations that it belongs to. */
export const maelstromKinds = {
  echo: 'echo',
  'unique-ids': 'unique-ids',
  broadcast: 'set',
  'g-set': 'set',
  'g-counter': 'counter',
  'pn-counter': 'counter',
  'lin-kv': 'kv',
  kafka: 'kafka',
  'txn-list-append': 'list-append',
  'txn-rw-register': 'rw-register',
} as const satisfies { readonly [workload: string]: WorkloadId }
export type MaelstromWorkload = keyof typeof maelstromKinds
export const maelstromWorkloads = Object.keys(maelstromKinds) as readonly MaelstromWorkload[]

export const topologies = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const
export type Topology = (typeof topologies)[number]

export const latencyDistributions = ['constant', 'uniform', 'exponential'] as const

/** Faults that can alternate with quiet periods. Maelstrom has `partition`, `kill` and `pause`. */
export const nemeses = ['partition', 'one-way', 'kill', 'pause', 'loss', 'duplicate'] as const
export type Nemesis = (typeof nemeses)[number]

/** The addresses besides nodes and clients that a node can send to. */
export const maelstromServices = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'] as const
export type MaelstromService = (typeof maelstromServices)[number]

export function isService(address: string): address is MaelstromService {
  return (maelstromServices as readonly string[]).includes(address)
}

/** The `config` of an experiment whose protocol is `maelstrom`. */
export interface MaelstromSettings {
  readonly workload: MaelstromWorkload
  /** The mean latency of a message that neither comes from nor goes to a client. */
  readonly latencyMs: number
  readonly latencyDistribution: (typeof latencyDistributions)[number]
  readonly topology: Topology
  readonly maxTxnLength: number
  readonly maxWritesPerKey: number
  /** The share of operations that must succeed. */
  readonly availability: number
  /** The quiet period before the final reads. */
  readonly recoveryMs: number
}

export const maelstromDefaults: MaelstromSettings = {
  workload: 'lin-kv',
  latencyMs: 0,
  latencyDistribution: 'constant',
  topology: 'grid',
  maxTxnLength: 4,
  maxWritesPerKey: 16,
  availability: 0,
  recoveryMs: 10_000,
}

/** The bounds of the numeric flags, in their units. The command line, the app's dialog and experiment files share them. */
export const maelstromRanges = {
  nodeCount: { min: 1, max: 100 },
  rate: { min: 0, max: 100_000 },
  timeLimit: { min: 0.1, max: durationSecondsMax },
  latency: { min: 0, max: 6_000 },
  nemesisInterval: { min: 0.01, max: 3_600 },
  availability: { min: 0, max: 1 },
  keyCount: { min: 1, max: 1_000 },
  maxTxnLength: { min: 1, max: 1_000 },
  maxWritesPerKey: { min: 1, max: 1_000_000 },
  recoveryTime: { min: 0, max: 600 },
} as const

/** The first of these nemeses that acts on the links between nodes, which a single node lacks. */
export function nemesisOnLinks(chosen: readonly Nemesis[]): Nemesis | undefined {
  return chosen.find((nemesis) => nemesis !== 'kill' && nemesis !== 'pause')
}

/** The shortest interval, in seconds, at which the nemeses start or end a fault no more than about 10,000 times. */
export function nemesisIntervalMin(chosen: readonly Nemesis[], timeLimit: number): number {
  return Math.ceil((chosen.length * timeLimit) / 100) / 100
}

/** The complete settings, or null for an experiment of another system. */
export function maelstromSettings(experiment: {
  readonly protocol: string
  readonly config?: object
}): MaelstromSettings | null {
  return experiment.protocol === 'maelstrom' ? { ...maelstromDefaults, ...experiment.config } : null
}

/** Whether the workload ends with a quiet period and final reads. */
export function hasFinalReads(workload: MaelstromWorkload): boolean {
  return ['set', 'counter', 'kafka'].includes(maelstromKinds[workload])
}

/** Keys are strings in the trace and integers in `lin-kv` and the transactional workloads. */
export function wireKey(key: string): string | number {
  return /^\d{1,15}$/.test(key) ? Number(key) : key
}
