/**
 * The one definition of a healthy cluster, for the start of a run, between episodes and before the final reads: every
 * node is ready, exactly one leads, every node that should serve answers reads, and they have all acknowledged writes.
 */
import type { Json } from '../../../../core/base/json.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { Operation, TransactionStep } from '../../../../core/model/operation.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import type { ReplicaView } from './acknowledged-writes.ts'

/** `refused`: an error that the adapter's `hadNoEffect` accepts. */
export type ProbeResult =
  | { readonly kind: 'done'; readonly value: Json }
  | { readonly kind: 'refused' | 'failed'; readonly reason: string }

export interface NodeReport {
  readonly node: NodeId
  /** Why it is not ready; null if it is. */
  readonly problem: CatalogueText | null
  readonly leads: boolean
  /** The results of the probe's reads, which may end at one that failed. Null if the node need not serve. */
  readonly results: readonly ProbeResult[] | null
}

/** One set of reads, made at each node. They are no part of the history. */
export interface Probe {
  readonly reads: readonly Operation[]
  readonly nodes: readonly NodeReport[]
}

export interface HealthRules {
  readonly hasRoles: boolean
  /** Whether the healthy cluster has shown that each serving node answers every read. */
  readonly servesEverywhere: boolean
  /** Whether a node is excused from a read because it is not known to serve that data, like a standby or another shard. */
  readonly isExcused: (node: NodeId, read: Operation) => boolean
  readonly viewOf: (key: string, value: Json) => ReplicaView | null
}

/** A node that should serve and answers no read, in a cluster that has never served everywhere. */
export interface SilentNode {
  readonly node: NodeId
  readonly reason: string
  /** Whether it is a follower, refuses or is excused from every read, so that this may be by design. */
  readonly isExplained: boolean
}

/** `state` is equal in two probes if no replica has changed in what the finding is about. */
export type Health =
  /** `isPartial`: some nodes refuse some reads, as followers or the shards of other keys do. */
  | {
      readonly kind: 'healthy'
      readonly leader: NodeId | null
      readonly isPartial: boolean
      readonly silent: readonly SilentNode[]
    }
  /** `isFormed`: all nodes are ready and one leads, but reads fail. */
  | {
      readonly kind: 'unready'
      readonly problems: readonly (readonly [NodeId, CatalogueText])[]
      readonly isFormed: boolean
    }
  | { readonly kind: 'leaders'; readonly count: number }
  /** The nodes agree, but all lack an acknowledged write. */
  | { readonly kind: 'lacking'; readonly state: string }
  | {
      readonly kind: 'differing'
      readonly state: string
      readonly key: string
      readonly nodes: readonly [NodeId, NodeId]
      readonly hasOneLeader: boolean
    }

export function healthOf(probe: Probe, rules: HealthRules): Health {
  const unready = probe.nodes.flatMap(({ node, problem }) => (problem ? [[node, problem] as const] : []))
  if (unready.length > 0) return { kind: 'unready', problems: unready, isFormed: false }
  const leaders = probe.nodes.filter(({ leads }) => leads)
  const hasOneLeader = !rules.hasRoles || leaders.length === 1
  const failing = failingNodes(probe, rules)
  const keys = failing.length > 0 ? [] : viewsByKey(probe, rules)
  const differing = keys.filter(([, views]) => views.some(({ text }) => text !== views[0]!.text))
  if (differing.length > 0) {
    const [key, views] = differing[0]!
    const other = views.find(({ text }) => text !== views[0]!.text)!
    const nodes = [views[0]!.node, other.node] as const
    return { kind: 'differing', state: JSON.stringify(differing), key, nodes, hasOneLeader }
  }
  if (!hasOneLeader) return { kind: 'leaders', count: leaders.length }
  if (failing.length > 0) return { kind: 'unready', problems: failing, isFormed: true }
  const lacking = keys.filter(([, views]) => views[0]!.lacksWrite)
  if (lacking.length > 0) return { kind: 'lacking', state: JSON.stringify(lacking) }
  const isPartial = probe.nodes.some(({ results }) => results?.some(({ kind }) => kind !== 'done'))
  return { kind: 'healthy', leader: leaders[0]?.node ?? null, isPartial, silent: silentNodes(probe, rules) }
}

/** The nodes that should answer a read and did not. Unless the cluster serves everywhere, one answer is enough. */
function failingNodes({ nodes }: Probe, { servesEverywhere }: HealthRules): [NodeId, CatalogueText][] {
  const isAnswered = (read: number): boolean => nodes.some(({ results }) => results?.[read]?.kind === 'done')
  return nodes.flatMap(({ node, results }) => {
    const missed = results?.find((result, read) => !isDone(result) && (servesEverywhere || !isAnswered(read)))
    return missed === undefined || missed.kind === 'done'
      ? []
      : [[node, textFor('adapter.readFailed', { reason: missed.reason })]]
  })
}

function silentNodes({ reads, nodes }: Probe, { hasRoles, isExcused }: HealthRules): SilentNode[] {
  return nodes.flatMap(({ node, leads, results }) => {
    const first = results?.[0]
    if (first === undefined || first.kind === 'done' || results!.some(isDone)) return []
    const isExplained =
      first.kind === 'refused' || (hasRoles && !leads) || reads.every((read) => isExcused(node, read))
    return { node, reason: first.reason, isExplained }
  })
}

function isDone({ kind }: ProbeResult): boolean {
  return kind === 'done'
}

function viewsByKey(
  { reads, nodes }: Probe,
  rules: HealthRules,
): [string, (ReplicaView & { node: NodeId })[]][] {
  const views = nodes.flatMap(({ node, results }) =>
    (results ?? [])
      .flatMap((result, read) => (result.kind === 'done' ? valuesOf(reads[read]!, result.value) : []))
      .flatMap(([key, value]) => {
        const view = rules.viewOf(key, value)
        return view === null ? [] : { ...view, key, node }
      }),
  )
  return [...Map.groupBy(views, ({ key }) => key)]
}

function valuesOf(read: Operation, value: Json): [key: string, value: Json][] {
  if ('key' in read) return [[read.key, value]]
  return (value as unknown as readonly TransactionStep[]).map(([, key, found]) => [key, found])
}

export interface ProbedCluster {
  nowMs(): number
  sleep(ms: number): Promise<void>
  /** Compares the replicas on the writes that were acknowledged before the wait began. */
  probe(): Promise<Health>
  /** Called once if the cluster is still not healthy after a few seconds. */
  onSlow?(health: Health): void
}

export interface HealthWait {
  /** The time after which an unhealthy cluster is given up. */
  readonly limitMs: number
  /** The time for which it must be healthy, with one leader. */
  readonly quietMs: number
  /** Whether the system promises that every read is fresh, so that replicas that answer get no time to catch up. */
  readonly promisesFreshReads: boolean
}

/**
 * `readable`: reads in the history will decide. The cluster is healthy, or all that is wrong with it shows in them.
 * `diverged`: replicas have stopped changing, and differ after the time limit. `unsettled`: anything else then.
 */
export type HealthOutcome =
  | { readonly kind: 'readable' | 'unsettled'; readonly health: Health }
  | { readonly kind: 'diverged'; readonly health: Health & { readonly kind: 'differing' } }

/** A wait that lasts longer than this is announced. */
export const slowWaitMs = 5_000
const probeGapMs = 100
/**
 * A finding lasts once this many probes in a row have found the same state. Probes are counted rather than time, since
 * the nodes answer them: a node that waits for a processor or the disk is not taken for one that is stuck.
 */
const lastingProbesMin = { loss: 20, divergence: 50 }

/** Probes the cluster until it is healthy, or until waiting longer is pointless. */
export async function awaitHealth(
  cluster: ProbedCluster,
  { limitMs, quietMs, promisesFreshReads }: HealthWait,
): Promise<HealthOutcome> {
  const deadlineMs = cluster.nowMs() + limitMs + quietMs
  let slowMs = cluster.nowMs() + slowWaitMs
  let streak = { state: '', sinceMs: 0, probes: 0, lateChanges: 0 }
  for (; ; await cluster.sleep(probeGapMs)) {
    const health = await cluster.probe()
    const nowMs = cluster.nowMs()
    const isLate = nowMs >= deadlineMs
    const state = JSON.stringify(health.kind === 'healthy' ? [health.leader] : health)
    if (state !== streak.state)
      streak = { state, sinceMs: nowMs, probes: 0, lateChanges: streak.lateChanges + Number(isLate) }
    streak.probes++
    const isQuiet = nowMs - streak.sinceMs >= quietMs
    if (health.kind === 'healthy' && isQuiet) return { kind: 'readable', health }
    const showsInReads =
      health.kind === 'lacking' || (health.kind === 'differing' && health.hasOneLeader && promisesFreshReads)
    if (showsInReads && isQuiet && streak.probes >= lastingProbesMin.loss) return { kind: 'readable', health }
    if (health.kind === 'differing' && isLate && streak.probes >= lastingProbesMin.divergence)
      return { kind: 'diverged', health }
    if (health.kind !== 'healthy' && !showsInReads && nowMs >= slowMs) {
      cluster.onSlow?.(health)
      slowMs = Infinity
    }
    if (!isLate) continue
    // After the deadline, one more state may run its course.
    const mayLast = health.kind !== 'unready' && health.kind !== 'leaders' && streak.lateChanges <= 1
    if (!mayLast) return { kind: 'unsettled', health }
  }
}
