/** Queries over the cluster states of a run. Results are cached. */
import type { Need } from '../../model/results/need.ts'
import type { Operation } from '../../model/operation.ts'
import { countBefore, type Span } from '../availability/spans.ts'
import type { ClusterState } from './cluster-states.ts'
import { Connectivity, type Impairment } from './impairment.ts'
import { checkNeeds, type NeedsResult } from './needs-met.ts'
import { NeedsTable, type SystemModel } from './system-model.ts'

export class ClusterHistory {
  readonly states: readonly ClusterState[]
  readonly model: SystemModel
  readonly #startsUs: readonly number[]
  readonly #needs: NeedsTable
  readonly #sample: readonly Operation[]
  readonly #sampleNeeds = new Map<number, readonly (readonly Need[])[]>()
  readonly #connectivity = new Map<readonly Impairment[], Connectivity>()
  readonly #quorums = new Map<readonly Impairment[], Map<readonly Need[], NeedsResult>>()
  readonly #services = new Map<ClusterState, Map<readonly Need[], NeedsResult>>()

  /** `sample` is a representative sample of the workload's operations. */
  constructor(states: readonly ClusterState[], model: SystemModel, sample: readonly Operation[]) {
    this.states = states
    this.model = model
    this.#startsUs = states.map(({ fromUs }) => fromUs)
    this.#needs = new NeedsTable(model.needs)
    this.#sample = sample
  }

  indexAt(timeUs: number): number {
    return Math.max(0, countBefore(this.#startsUs, timeUs + 1) - 1)
  }

  /** Returns the states that overlap the span, at least one. */
  during({ fromUs, untilUs }: Span): readonly ClusterState[] {
    return this.states.slice(this.indexAt(fromUs), this.indexAt(Math.max(fromUs, untilUs - 1)) + 1)
  }

  needsOf(operation: Operation, { changes }: ClusterState): readonly Need[] {
    return this.#needs.needsOf(operation, changes)
  }

  /** The distinct quorum requirements (`Need` lists) of the workload's operations. */
  workloadNeeds(state: ClusterState): readonly (readonly Need[])[] {
    return this.#sampleNeeds.getOrInsertComputed(state.changes.length, () => [
      ...new Set(this.#sample.map((operation) => this.needsOf(operation, state))),
    ])
  }

  /** Degraded nodes and links count as working. */
  connectivity({ impairments }: ClusterState): Connectivity {
    return this.#connectivity.getOrInsertComputed(
      impairments,
      () => new Connectivity(impairments.filter(({ isTotal }) => isTotal)),
    )
  }

  /** Whether enough nodes are connected, regardless of the leader. */
  quorum(needs: readonly Need[], state: ClusterState): NeedsResult {
    const cache = this.#quorums.getOrInsertComputed(
      state.impairments,
      () => new Map<readonly Need[], NeedsResult>(),
    )
    return cache.getOrInsertComputed(needs, () => checkNeeds(needs, this.connectivity(state), null))
  }

  /** Whether the current leaders can serve. */
  service(needs: readonly Need[], state: ClusterState): NeedsResult {
    if (needs.every(({ leader }) => leader === undefined)) return this.quorum(needs, state)
    const cache = this.#services.getOrInsertComputed(state, () => new Map<readonly Need[], NeedsResult>())
    return cache.getOrInsertComputed(needs, () => checkNeeds(needs, this.connectivity(state), state.roles))
  }
}
