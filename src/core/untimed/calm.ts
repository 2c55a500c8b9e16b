/** The time after a script: every new message arrives, and timers fire when they are due. */
import { prng } from '../base/prng.ts'
import { isReadOnly } from '../model/operation.ts'
import { clientPolicyDefaults } from '../workload/policy/client-policy.ts'
import { probesOf, probeValueOffset } from '../workload/probes.ts'
import { operationSource } from '../workload/workload.ts'
import { heldMessagesEnding } from './script.ts'
import type { SentMessage, UntimedCluster } from './untimed-cluster.ts'

/** A protocol that needs more inputs than this for an ending is suspected of nothing. */
const inputsMax = 5_000
/** A requirement is tested after these parts of the time allowed, until it is met. */
const shares = [1 / 16, 1 / 4, 1]
/** Requests are repeated this often within the recovery time, since a protocol may need them to recover. */
const roundCount = 8

export class Calm {
  readonly #cluster: UntimedCluster
  /** Copies of the held messages that are still to arrive. The script keeps the record of its own deliveries. */
  readonly #late: SentMessage[]
  readonly #originals = new Map<SentMessage, SentMessage>()
  /** The number of the cluster's messages that are delivered, lost or in `#late`. */
  #seen: number

  constructor(cluster: UntimedCluster) {
    const { messages, setup } = cluster
    this.#cluster = cluster
    if (heldMessagesEnding(setup.experiment.code!.manifest) === 'deliver')
      for (const sent of messages) if (sent.deliveredIn === -1) this.#originals.set({ ...sent }, sent)
    this.#late = [...this.#originals.keys()]
    this.#seen = messages.length
    cluster.inputsMax = cluster.inputCount + inputsMax
  }

  /** Reads at every node until the replicas agree, and returns the checks that are violated in the end. */
  readReplicas(): string[] {
    const cluster = this.#cluster
    const { clients, setup, nowUs: fromUs } = cluster
    const reads = operationSource(setup.workload, 0, prng(0, 'final reads')).finalReads()
    const readers = setup.nodes.map(() => clients.add())
    let violations: string[] = []
    for (const share of shares) {
      this.#runUntil(fromUs + share * setup.contract.restUs)
      for (const [node, reader] of readers.entries())
        for (const read of reads) {
          if (reader.pending === null) cluster.request(node, read, 0, undefined, reader)
          this.#deliverAll()
        }
      if (cluster.isOver) return violationsSoFar(cluster)
      violations = cluster.violations()
      if (violations.length === 0) break
    }
    return violations
  }

  /** Whether the final invariants come true within the recovery time. */
  settles(): boolean {
    const { finalCheck, nowUs: fromUs } = this.#cluster
    if (finalCheck === null) return true
    this.#deliverAll()
    this.#retryUpdates()
    return shares.some((share) => {
      this.#waitUntil(fromUs + share * this.#recoveryUs)
      return finalCheck.finding() === null
    })
  }

  /** Whether some node answers each probe, at the latest a client's timeout after the recovery time. */
  serves(): boolean {
    const { setup, clients, nowUs: fromUs } = this.#cluster
    const probes = probesOf(setup.workload).map((make) => ({ make, attempts: [] as number[] }))
    const areServed = (): boolean =>
      probes.every(({ attempts }) => attempts.some((id) => clients.hasSucceeded(id)))
    // Ids below 0 belong to no operation of a script.
    let id = -1
    this.#deliverAll()
    for (let round = 0; round <= roundCount && !this.#cluster.isOver; round++) {
      if (round === 1) this.#retryUpdates()
      for (const { make, attempts } of probes)
        for (let i = 0, failed = -1; i < setup.nodes.length && clients.failedCount > failed; i++) {
          failed = clients.failedCount
          attempts.push(--id)
          this.#cluster.request((round + i) % setup.nodes.length, make(probeValueOffset - id), id)
          this.#deliverAll()
        }
      if (areServed()) return true
      const nextUs = fromUs + (Math.min(round + 1, roundCount) / roundCount) * this.#recoveryUs
      this.#waitUntil(nextUs + (round === roundCount ? 1000 * clientPolicyDefaults.timeoutMs : 0))
      if (areServed()) return true
    }
    return false
  }

  /** Makes the steps of the ending part of the script, and returns the number of all steps. */
  adoptSteps(): number {
    for (const [copy, original] of this.#originals) original.deliveredIn = copy.deliveredIn
    return this.#cluster.steps.length
  }

  get #recoveryUs(): number {
    return 1000 * this.#cluster.setup.experiment.code!.manifest.recoveryMs!
  }

  /** The clients of a protocol that deduplicates go on with their pending updates. */
  #retryUpdates(): void {
    const cluster = this.#cluster
    for (const { operation, operationId } of cluster.clients.retriable)
      for (
        let node = 0;
        node < cluster.setup.nodes.length && operationId > 0 && !isReadOnly(operation);
        node++
      ) {
        cluster.request(node, operation, operationId)
        this.#deliverAll()
      }
  }

  /** The time passes even if no timer is due, since a lease may expire by the clock alone. */
  #waitUntil(untilUs: number): void {
    this.#runUntil(untilUs)
    const remainingUs = Math.ceil(untilUs - this.#cluster.nowUs)
    if (remainingUs > 0) this.#cluster.wait(remainingUs)
  }

  #runUntil(untilUs: number): void {
    const cluster = this.#cluster
    for (this.#deliverAll(); !cluster.isOver; this.#deliverAll()) {
      const timer = cluster.nextTimer()
      if (timer === null || timer.dueUs > untilUs || !cluster.fire(timer.node, timer.name, false)) break
    }
  }

  #deliverAll(): void {
    const cluster = this.#cluster
    const { messages } = cluster
    for (
      cluster.sync();
      !cluster.isOver && (this.#late.length > 0 || this.#seen < messages.length);
      cluster.sync()
    )
      cluster.deliver(this.#late.shift() ?? messages[this.#seen++]!)
  }
}

/** Without the quiet period, the history of replicas that only have to converge shows nothing. */
export function violationsSoFar(cluster: UntimedCluster): string[] {
  const { checks } = cluster.setup.checkSetup
  const violations = cluster.violations()
  return cluster.rules.ending === null ? violations : violations.filter((check) => !checks!.includes(check))
}
