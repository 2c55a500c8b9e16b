/**
 * The operations of a real system's clients. Each client stays at its node, so that a node that is cut off is still
 * asked. Writers there spend the fault waiting for timeouts, so the first of a node's several clients only reads.
 *
 * A write to a register would hide that the value before it was lost. So at every kill, and after every episode, the clients
 * move on to new registers, and the final reads cover the old ones too.
 */
import { prng } from '../../../../core/base/prng.ts'
import type { Experiment } from '../../../../core/experiment/experiment.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import { keysOf } from '../../../../core/model/results/need.ts'
import { isReadOnly, isTransactional, type Operation } from '../../../../core/model/operation.ts'
import { operationSource, type OperationSource } from '../../../../core/workload/workload.ts'

/** The pause after an operation that did not succeed. A node that is down would otherwise fill the history. */
const failurePauseMs = 50
/** A read of a set returns all of it, so their number must not grow with the rate. */
const setReadPauseMs = 250
const finalReadPauseUs = 200_000
const finalReadsUsMax = 5_000_000
const keysPerFinalRead = 16

export class PinnedClients {
  /** While it is set, all clients only read. */
  areWritesHeld = false
  readonly #experiment: Experiment
  readonly #nodes: readonly NodeId[]
  readonly #serves: (node: NodeId) => boolean
  /** All clients draw from these two, so that they contend for the same keys at any pace. */
  readonly #reads: OperationSource
  readonly #updates: OperationSource
  readonly #pausedUntilMs: number[] = []
  readonly #writtenKeys = new Set<string>()
  #finalReadNodes: readonly NodeId[] = []
  #unreadAnywhere = new Set<string>()
  /** Counts the sets of registers, from 1. */
  #generation = 1
  #isGenerationWritten = false
  #readCount = 0

  /** `serves` says whether the clients of a node should send requests now. */
  constructor(experiment: Experiment, nodes: readonly NodeId[], serves: (node: NodeId) => boolean) {
    const { workload, seed } = experiment
    this.#experiment = experiment
    this.#nodes = nodes
    this.#serves = serves
    const hasSetReaders = workload.kind === 'set' && workload.clients > nodes.length
    const mix = hasSetReaders || workload.kind === 'lock' ? { read: 0, write: 1, cas: 0 } : workload.mix
    this.#updates = operationSource({ ...workload, clients: 1, mix }, 0, prng(seed, 'updates'))
    const readMix = { read: 1, write: 0, cas: 0 }
    this.#reads = operationSource({ ...workload, clients: 1, mix: readMix }, 0, prng(seed, 'reads'))
  }

  /** The operations of the client with that index. */
  sourceOf(index: number): OperationSource {
    const { kind, clients, targeting } = this.#experiment.workload
    const { length } = this.#nodes
    const home = this.#nodes[index % length]!
    // Only updates contend for a lock.
    const onlyReads = kind !== 'lock' && index < length && index + length < clients
    let unread = new Set<Operation>()
    return {
      isReady: () =>
        (targeting === 'any' || this.#serves(home)) && performance.now() >= (this.#pausedUntilMs[index] ?? 0),
      next: () => {
        const reads = onlyReads || this.areWritesHeld
        if (reads && kind === 'set') this.#pause(index, setReadPauseMs)
        const operation = this.#inGeneration((reads ? this.#reads : this.#updates).next())
        if (isReadOnly(operation)) return operation
        this.#isGenerationWritten = true
        for (const key of keysOf(operation)) this.#writtenKeys.add(key)
        return operation
      },
      onResult: (operation, value) => {
        if (unread.delete(operation)) this.#unreadAnywhere.delete(JSON.stringify(operation))
        this.#reads.onResult?.(operation, value)
      },
      finalReads: () => {
        const isChosen = index < length && this.#finalReadNodes.includes(home)
        unread = new Set(isChosen ? this.readsOfEveryKey() : [])
        return [...unread]
      },
      nextFinalRead: (elapsedUs) => {
        const [operation] = unread
        return operation === undefined || elapsedUs > finalReadsUsMax
          ? null
          : { operation, afterUs: finalReadPauseUs }
      },
    }
  }

  onFailure(index: number): void {
    this.#pause(index, failurePauseMs)
  }

  retireRegisters(): void {
    const { kind } = this.#experiment.workload
    if (this.#isGenerationWritten && (kind === 'register' || kind === 'rw-register')) this.#generation++
    this.#isGenerationWritten = false
  }

  /** Until this is called, there are no final reads. */
  readFinallyAt(nodes: readonly NodeId[]): void {
    this.#finalReadNodes = nodes
    this.#unreadAnywhere = new Set(
      nodes.length === 0 ? [] : this.readsOfEveryKey().map((read) => JSON.stringify(read)),
    )
  }

  /** Whether a final read has succeeded at none of those nodes. */
  get hasUnreadKeys(): boolean {
    return this.#unreadAnywhere.size > 0
  }

  /** Unlike the workloads' own final reads, these cover every key that may have been written. */
  readsOfEveryKey(): Operation[] {
    const { kind } = this.#experiment.workload
    const keys = [...this.#writtenKeys]
    if (kind === 'set' || kind === 'lock' || keys.length === 0) return this.#updates.finalReads()
    if (!isTransactional(kind)) return keys.map((key) => ({ f: 'read', key }))
    return Array.from({ length: Math.ceil(keys.length / keysPerFinalRead) }, (_, i) => ({
      f: 'txn',
      steps: keys.slice(i * keysPerFinalRead, (i + 1) * keysPerFinalRead).map((key) => ['r', key, null]),
    }))
  }

  #inGeneration(operation: Operation): Operation {
    // Every other read is of the registers before, which a node that has just restarted or taken over may not have yet.
    const generation = this.#generation - (isReadOnly(operation) ? ++this.#readCount % 2 : 0)
    if (generation <= 1) return operation
    const renamed = (key: string): string => `${key}_${generation}`
    if (operation.f === 'txn')
      return { f: 'txn', steps: operation.steps.map(([f, key, value]) => [f, renamed(key), value]) }
    return 'key' in operation ? { ...operation, key: renamed(operation.key) } : operation
  }

  #pause(index: number, ms: number): void {
    this.#pausedUntilMs[index] = Math.max(this.#pausedUntilMs[index] ?? 0, performance.now() + ms)
  }
}
