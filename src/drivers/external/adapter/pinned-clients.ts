/**
 * The operations of a real system's clients. Each client stays at its node, so that a node that is cut off is still
 * asked. Writers there spend the fault waiting for timeouts, so the first of a node's several clients only reads.
 */
import { prng } from '../../../core/base/prng.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { Operation } from '../../../core/model/operation.ts'
import { operationSource, type OperationSource } from '../../../core/workload/workload.ts'

/** The pause after an operation that did not succeed. A node that is down would otherwise fill the history. */
const failurePauseMs = 50
/** A read of a set returns all of it, so their number must not grow with the rate. */
const setReadPauseMs = 250
const finalReadPauseUs = 200_000
const finalReadsUsMax = 5_000_000

export class PinnedClients {
  readonly #experiment: Experiment
  readonly #nodes: readonly NodeId[]
  readonly #serves: (node: NodeId) => boolean
  /** All clients draw from these two, so that they contend for the same keys at any pace. */
  readonly #reads: OperationSource
  readonly #updates: OperationSource
  readonly #pausedUntilMs: number[] = []
  #finalReadNodes: readonly NodeId[] = []

  /** `serves` says whether the clients of a node should send requests now. */
  constructor(experiment: Experiment, nodes: readonly NodeId[], serves: (node: NodeId) => boolean) {
    const { workload, seed } = experiment
    this.#experiment = experiment
    this.#nodes = nodes
    this.#serves = serves
    const hasSetReaders = workload.kind === 'set' && workload.clients > nodes.length
    const mix = hasSetReaders ? { read: 0, write: 1, cas: 0 } : workload.mix
    this.#updates = operationSource({ ...workload, clients: 1, mix }, 0, prng(seed, 'updates'))
    const readMix = { read: 1, write: 0, cas: 0 }
    this.#reads = operationSource({ ...workload, clients: 1, mix: readMix }, 0, prng(seed, 'reads'))
  }

  /** The operations of the client with that index. */
  sourceOf(index: number): OperationSource {
    const { kind, clients, targeting } = this.#experiment.workload
    const { length } = this.#nodes
    const home = this.#nodes[index % length]!
    const onlyReads = index < length && index + length < clients
    let unread = new Set<Operation>()
    return {
      isReady: () =>
        (targeting === 'any' || this.#serves(home)) && performance.now() >= (this.#pausedUntilMs[index] ?? 0),
      next: () => {
        if (onlyReads && kind === 'set') this.#pause(index, setReadPauseMs)
        return (onlyReads ? this.#reads : this.#updates).next()
      },
      onResult: (operation, value) => {
        unread.delete(operation)
        this.#reads.onResult?.(operation, value)
      },
      finalReads: () => {
        const isChosen = index < length && this.#finalReadNodes.includes(home)
        unread = new Set(isChosen ? this.#updates.finalReads() : [])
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

  /** Until this is called, there are no final reads. */
  readFinallyAt(nodes: readonly NodeId[]): void {
    this.#finalReadNodes = nodes
  }

  #pause(index: number, ms: number): void {
    this.#pausedUntilMs[index] = Math.max(this.#pausedUntilMs[index] ?? 0, performance.now() + ms)
  }
}
