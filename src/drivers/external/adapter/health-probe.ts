/** Reads every key at every node of a real system, outside the history, to learn whether the cluster is healthy. */
import { reasonOf } from '../../../contract/user-error.ts'
import { clientCheckSetup } from '../../../core/experiment/client-check-setup.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { AcknowledgedWrites } from '../../../core/experiment/real-system/acknowledged-writes.ts'
import {
  awaitHealth,
  healthOf,
  type HealthOutcome,
  type NodeReport,
  type ProbeResult,
} from '../../../core/experiment/real-system/health.ts'
import { isFreshnessCheck } from '../../../core/model/check-table.ts'
import type { Operation } from '../../../core/model/operation.ts'
import type { AdapterNode, Cluster } from './adapter-node.ts'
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
/** At the start, nodes that refuse reads get this long to show that they were merely not ready. */
const refusalGraceMs = 2_000

export class HealthProbe {
  readonly writes = new AcknowledgedWrites()
  readonly #targets: ProbeTargets
  readonly #promisesFreshReads: boolean
  #servesEverywhere = false

  constructor(experiment: Experiment, targets: ProbeTargets) {
    this.#targets = targets
    this.#promisesFreshReads = clientCheckSetup(experiment).checks!.some(isFreshnessCheck)
  }

  /** Whether a read in the history is stale, although fresh reads are promised. */
  get hasStaleRead(): boolean {
    return this.#promisesFreshReads && this.writes.hasStaleRead
  }

  /** Also learns which nodes serve in the healthy cluster. The same is required of it later. */
  async awaitStart(cluster: Cluster, sleep: Sleep): Promise<HealthOutcome> {
    const isPartial = ({ health }: HealthOutcome): boolean => health.kind === 'healthy' && health.isPartial
    const { context, description } = cluster
    let outcome = await this.await(cluster, sleep, description.startTimeoutMs)
    const graceEndMs = context.nowMs() + refusalGraceMs
    while (isPartial(outcome) && context.nowMs() < graceEndMs) {
      await sleep(refusalGraceMs / 20)
      outcome = await this.await(cluster, sleep, description.startTimeoutMs)
    }
    this.#servesEverywhere = !isPartial(outcome)
    return outcome
  }

  await(cluster: Cluster, sleep: Sleep, limitMs: number, quietMs = 0): Promise<HealthOutcome> {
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
          viewOf: (key, value) => this.writes.viewOf(key, value, untilSeq, promisesFreshReads),
        },
      )
    }
    return awaitHealth(
      { nowMs: () => context.nowMs(), sleep, probe },
      { limitMs, quietMs, promisesFreshReads },
    )
  }

  async #report(cluster: Cluster, node: AdapterNode, reads: readonly Operation[]): Promise<NodeReport> {
    const report = { node: node.id, problem: node.problem, leads: node.role?.leads === true }
    if (node.problem !== null || !this.#targets.serves(node)) return { ...report, results: null }
    const results: ProbeResult[] = []
    for (const read of reads) {
      results.push(await readAt(cluster, node, read))
      if (results.at(-1)!.kind === 'failed') break
    }
    return { ...report, results }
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
