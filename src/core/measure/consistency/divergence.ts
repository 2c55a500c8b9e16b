import type { NodeId } from '../../model/identity.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { ReplicaListener, ReplicaModel, ReplicaVersion } from '../../trace/replica-model.ts'
import { ByzantineNodes } from '../../trace/byzantine-nodes.ts'

interface KeyState {
  readonly key: string
  /** The versions that each node has held during the current window, with its current version last. */
  readonly held: Map<NodeId, ReplicaVersion[]>
}

const absent: readonly ReplicaVersion[] = [null]

/**
 * Tracks the keys on which running, honest replicas differ. A key is divergent in a window if no version of it was held
 * by all of them during that window, so replication lag shorter than a window does not count.
 */
export class Divergence implements ReplicaListener {
  readonly model: ReplicaModel
  readonly #keys = new Map<string, KeyState>()
  /** Keys that have changed since their replicas last held the same version at the end of a window. */
  readonly #unsettled = new Set<KeyState>()
  /** Keys that have yet to converge, with the time since which they are known to differ. */
  readonly #divergent = new Map<KeyState, number>()
  /**
   * Keys whose differing replica has left the group but still runs, so it may rejoin, with the start of the divergence
   * and the remaining replicas.
   */
  readonly #departed = new Map<
    KeyState,
    { readonly sinceUs: number; readonly remaining: readonly NodeId[] }
  >()
  readonly #running = new Set<NodeId>()
  readonly #byzantine = new ByzantineNodes()
  readonly #activeFaults = new Set<string>()
  #peak = 0
  #nowUs = 0
  #repairedUs = 0
  #convergenceUs = 0

  constructor(createModel: (listener: ReplicaListener) => ReplicaModel) {
    this.model = createModel(this)
  }

  /** Keys that have yet to converge. */
  get count(): number {
    return this.#divergent.size
  }

  /** The highest count during the current window. */
  get peak(): number {
    return this.#peak
  }

  get convergenceUs(): number | null {
    return this.count > 0 ? null : this.#convergenceUs
  }

  observe(event: TraceEvent): void {
    const { kind, timeUs } = event
    this.#nowUs = timeUs
    this.model.observe(event)
    if (kind === 'healed') {
      this.#activeFaults.delete(event.fault)
      this.#repairedUs = timeUs
    } else if (kind === 'started') this.#onStarted(event.node)
    else if (kind === 'crashed' || kind === 'injected') {
      this.#byzantine.observe(event)
      if (kind === 'crashed') this.#running.delete(event.node)
      else this.#activeFaults.add(event.fault)
      this.#departed.clear()
      this.#endDivergences()
    }
  }

  versionChanged(node: NodeId, key: string, version: ReplicaVersion): void {
    const state = this.#keys.getOrInsertComputed(key, () => ({ key, held: new Map() }))
    state.held.getOrInsert(node, [null]).push(version)
    this.#unsettled.add(state)
    const departed = this.#departed.get(state)
    const isRejoining = departed !== undefined && !departed.remaining.includes(node)
    const sinceUs = this.#divergent.get(state) ?? (isRejoining ? departed.sinceUs : undefined)
    if (sinceUs === undefined || !this.#heldByReplicas(state).every((other) => other.includes(version)))
      return
    this.#divergent.delete(state)
    this.#departed.delete(state)
    this.#timeConvergence(sinceUs)
  }

  /** A deposed replica converges when it has rejoined with the others' version, or when it leaves if it never does. */
  membersChanged(): void {
    for (const [state, sinceUs] of this.#endDivergences()) {
      this.#departed.set(state, { sinceUs, remaining: this.model.replicasOf(state.key) })
      if (this.#repairedUs >= sinceUs) this.#timeConvergence(sinceUs)
    }
  }

  /** Ends the window that began at `fromUs` and returns its peak. */
  closeWindow(fromUs: number): number {
    let peak = this.#peak
    for (const state of this.#unsettled) {
      const held = this.#heldByReplicas(state)
      const isDivergent = !haveCommon(held)
      if (isDivergent && !this.#divergent.has(state)) {
        this.#divergent.set(state, fromUs)
        peak++
      }
      for (const versions of state.held.values()) {
        versions[0] = versions.at(-1)!
        versions.length = 1
      }
      if (!isDivergent && haveCommon(held)) this.#unsettled.delete(state)
    }
    this.#peak = this.count
    return Math.min(peak, this.#keys.size)
  }

  /** A replica that restarts behind the others is divergent at once, so that even a quick catch-up is timed. */
  #onStarted(node: NodeId): void {
    const before = [...this.#keys.values()].map((state) => [state, this.#heldByReplicas(state)] as const)
    this.#running.add(node)
    this.#repairedUs = this.#nowUs
    this.#endDivergences()
    for (const [state, others] of before) {
      if (this.#divergent.has(state) || haveCommon(this.#heldByReplicas(state))) continue
      // While a write is still spreading, the others have no common version either.
      const nodeVersions = state.held.get(node) ?? absent
      const isBehindAll =
        this.model.replicasOf(state.key).includes(node) &&
        others.every((other) => !haveCommon([nodeVersions, other]))
      if (haveCommon(others) || isBehindAll) this.#divergent.set(state, this.#nowUs)
    }
    this.#peak = Math.max(this.#peak, this.count)
  }

  /** Ends the divergences whose differing replica is gone, and returns them. */
  #endDivergences(): [KeyState, number][] {
    for (const state of this.#keys.values()) this.#unsettled.add(state)
    const ended = [...this.#divergent].filter(([state]) => haveCommon(this.#heldByReplicas(state)))
    for (const [state] of ended) this.#divergent.delete(state)
    return ended
  }

  #timeConvergence(sinceUs: number): void {
    // It converged before the fault healed, or, in a live run, just before the heal was recorded.
    if (this.#repairedUs < sinceUs && this.#activeFaults.size > 0) return
    this.#convergenceUs = Math.max(this.#convergenceUs, this.#nowUs - Math.max(sinceUs, this.#repairedUs))
  }

  #heldByReplicas({ key, held }: KeyState): (readonly ReplicaVersion[])[] {
    const versions: (readonly ReplicaVersion[])[] = []
    for (const node of this.model.replicasOf(key))
      if (this.#running.has(node) && !this.#byzantine.has(node)) versions.push(held.get(node) ?? absent)
    return versions
  }
}

function haveCommon(held: readonly (readonly ReplicaVersion[])[]): boolean {
  return held[0]?.some((version) => held.every((other) => other.includes(version))) ?? true
}
