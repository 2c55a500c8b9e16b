/** Reads every key at every node of a real system, outside the history, to learn whether the cluster is healthy. */
import { reasonOf } from '../../../../contract/user-error.ts'
import { clientCheckSetup } from '../../../../core/experiment/client-check-setup.ts'
import type { Experiment } from '../../../../core/experiment/experiment.ts'
import { AcknowledgedWrites } from '../../core/experiment/acknowledged-writes.ts'
import {
  awaitHealth,
  healthOf,
  type Health,
  type HealthOutcome,
  type NodeReport,
  type ProbeResult,
} from '../../core/experiment/health.ts'
import { isFreshnessCheck } from '../../../../core/model/results/check-table.ts'
import { keysOf } from '../../../../core/model/results/need.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { Operation } from '../../../../core/model/operation.ts'
import { pollMs, type AdapterNode, type Cluster } from './adapter-node.ts'
import { AdapterError, within } from './adapter-process.ts'

export interface ProbeTargets {
  /** The nodes that should be healthy. */
  nodes(): readonly AdapterNode[]
  serves(node: AdapterNode): boolean
  /** They cover every key that may have been written. */
  reads(): readonly Operation[]
}

/** It rejects to end a wait. */
type Sleep = (ms: number) => Promise<void>

const user = 'probe'
const readMsMin = 2_000
/** A shard fails the reads of other shards at once. A node whose failures take this long in all is asked no further. */
const failingMsMax = 1_000
/** At the start, a cluster that is formed gets this long to answer every read at every node. */
const startGraceMs = 3_000
/** A shard, or a node whose election has not been seen yet, may answer fewer reads than this in a row. */
const servingReadsMin = 15

export class HealthProbe {
  readonly writes: AcknowledgedWrites
  readonly #targets: ProbeTargets
  readonly #promisesFreshReads: boolean
  readonly #readCounts = new Map<AdapterNode, number>()
  /** The keys that each node has returned, to a probe or before the first fault. */
  readonly #servedKeys = new Map<NodeId, Set<string>>()
  readonly #isRound: boolean
  #servesEverywhere = false

  /**
   * `isRound`: episodes are played. They end early at a stale read if fresh reads are promised, and excuse no node
   * merely because it has never served.
   */
  constructor(experiment: Experiment, isRound: boolean, targets: ProbeTargets) {
    this.#targets = targets
    this.#isRound = isRound
    this.#promisesFreshReads = clientCheckSetup(experiment).checks!.some(isFreshnessCheck)
    this.writes = new AcknowledgedWrites(isRound && this.#promisesFreshReads)
  }

  /**
   * Resolves with null when the run may begin, or with the problem. A node that does not answer reads yet does not prevent
   * that: it may be meant not to, and some systems fail reads until the first write.
   */
  async awaitStart(cluster: Cluster, sleep: Sleep): Promise<Health | null> {
    const { context, description } = cluster
    const deadlineMs = context.nowMs() + description.startTimeoutMs
    for (let formedMs = Infinity; ; await sleep(pollMs)) {
      const { health } = await this.await(cluster, sleep, 0)
      const nowMs = context.nowMs()
      this.#servesEverywhere = health.kind === 'healthy' && !health.isPartial
      const isFormed = health.kind === 'healthy' || (health.kind === 'unready' && health.isFormed)
      formedMs = isFormed ? Math.min(formedMs, nowMs) : Infinity
      if (this.#servesEverywhere || nowMs - formedMs >= startGraceMs) return null
      if (nowMs >= deadlineMs) return isFormed ? null : health
    }
  }

  /** A client's read before any fault. If all nodes answer many in a row, they must answer every read later. */
  onEarlyRead(node: AdapterNode, read: Operation, isAnswered: boolean): void {
    if (isAnswered) this.#onServed(node, read)
    if (node.role?.leads !== true)
      this.#readCounts.set(node, isAnswered ? (this.#readCounts.get(node) ?? 0) + 1 : 0)
    const isServing = (other: AdapterNode): boolean =>
      other.role?.leads === true || (this.#readCounts.get(other) ?? 0) >= servingReadsMin
    this.#servesEverywhere ||= this.#targets.nodes().every(isServing)
  }

  await(
    cluster: Cluster,
    sleep: Sleep,
    limitMs: number,
    quietMs = 0,
    onSlow?: (health: Health) => void,
  ): Promise<HealthOutcome> {
    const { context, description } = cluster
    const promisesFreshReads = this.#promisesFreshReads
    const untilSeq = this.writes.lastSeq
    const reads = this.#targets.reads()
    const probe = async () => {
      const nodes = await Promise.all(this.#targets.nodes().map((node) => this.#report(cluster, node, reads)))
      return healthOf(
        { reads, nodes },
        {
          hasRoles: description.hasRoles,
          servesEverywhere: this.#servesEverywhere,
          isExcused: (node, read) =>
            !this.#isRound && !keysOf(read).some((key) => this.#servedKeys.get(node)?.has(key)),
          viewOf: (key, value) => this.writes.viewOf(key, value, untilSeq, promisesFreshReads),
        },
      )
    }
    return awaitHealth(
      { nowMs: () => context.nowMs(), sleep, probe, ...(onSlow && { onSlow }) },
      { limitMs, quietMs, promisesFreshReads },
    )
  }

  async #report(cluster: Cluster, node: AdapterNode, reads: readonly Operation[]): Promise<NodeReport> {
    const report = { node: node.id, problem: node.problem, leads: node.role?.leads === true }
    if (node.problem !== null || !this.#targets.serves(node)) return { ...report, results: null }
    const results: ProbeResult[] = []
    let failingMs = 0
    for (const read of reads) {
      const startMs = performance.now()
      const result = await readAt(cluster, node, read)
      results.push(result)
      if (result.kind === 'done') this.#onServed(node, read)
      if (result.kind !== 'failed') continue
      failingMs += performance.now() - startMs
      if (this.#servesEverywhere || failingMs >= failingMsMax) break
    }
    return { ...report, results }
  }

  #onServed({ id }: AdapterNode, read: Operation): void {
    const keys = this.#servedKeys.get(id) ?? new Set()
    for (const key of keysOf(read)) keys.add(key)
    this.#servedKeys.set(id, keys)
  }
}

async function readAt(
  { adapter, context }: Cluster,
  node: AdapterNode,
  read: Operation,
): Promise<ProbeResult> {
  const limitMs = Math.max(readMsMin, context.experiment.workload.policy.timeoutMs)
  try {
    return await within(limitMs, adapter.call('probe', node.id, user, read))
  } catch (error) {
    if (!(error instanceof AdapterError)) throw node.error(reasonOf(error))
    adapter.tell('cancel', node.id, user)
    return { kind: 'failed', reason: error.message }
  }
}
