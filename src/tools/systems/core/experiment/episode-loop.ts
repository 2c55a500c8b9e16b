/**
 * The loop of `test --system`: play an episode, heal, wait until the cluster is healthy, and repeat. It reaches time and
 * the system only through `TestedCluster`.
 */
import { prng, type Prng } from '../../../../core/base/prng.ts'
import type { FaultAction } from '../../../../core/model/fault.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import { nemesisAction, type SystemNemesis } from '../../../../core/model/external/system-nemesis.ts'
import type { SystemNote } from '../../../../core/model/external/system-note.ts'
import type { EpisodeName, SystemRound } from '../../../../core/model/external/system-round.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import { episodes, type EpisodeControls, type Heal } from './episodes.ts'
import { slowWaitMs, type HealthOutcome } from './health.ts'

export interface NodeState {
  readonly node: NodeId
  readonly isReady: boolean
  /** When it began to claim that it leads; null if it does not. A node that does not answer keeps its claim. */
  readonly leadsSinceMs: number | null
  /** The writes that it has acknowledged in this run. */
  readonly writes: number
  /** How its last action ended; null before one has. An action that takes too long has failed. */
  readonly actionEnd: 'returned' | 'failed' | null
}

/** Its methods throw once the workload has ended, which ends the loop. */
export interface TestedCluster {
  nowMs(): number
  /** Resolves at the next acknowledged write, so that a fault follows one closely, or else after a short time. */
  nextChange(): Promise<void>
  nodes(): readonly NodeState[]
  inject(action: FaultAction): string
  heal(fault: string): void
  note(node: NodeId, note: SystemNote): void
  awaitHealth(limitMs: number): Promise<HealthOutcome>
  /** Whether the system promises fresh reads, and one has been stale. */
  hasStaleRead(): boolean
  holdWrites(isHeld: boolean): void
}

export interface LoopSettings {
  readonly seed: number
  readonly hasRoles: boolean
  /** The adapter's: 0 without automatic failover, and null if it does not say. */
  readonly failoverMs: number | null
  readonly failoverAction: string | null
  /** The time limit for a failover, and for the cluster to get healthy. */
  readonly limitMs: number
  /** The clients' timeout. */
  readonly timeoutMs: number
}

/** `unhealthy`: the cluster has had all its time to recover. */
export type LoopEnd = 'complete' | 'unhealthy'

/** The failover time that is assumed until one has been measured or declared. */
const assumedFailoverMs = 1_000
/** Shorter faults would meet too few requests. */
const failoverMsMin = 700
/** The writes that show a cluster at work. */
const defaultWrites = 10
/** The time for a wait that a correct system need not satisfy, in failover times. */
const optionalFailovers = 4
/** Between the leader's death and the failover action. */
const operatorDelayMs = 200

/** Resolves when the workload should end: after the last episode, or as soon as something is amiss. */
export async function runEpisodes(
  cluster: TestedCluster,
  round: SystemRound,
  settings: LoopSettings,
): Promise<LoopEnd> {
  const loop = new EpisodeLoop(cluster, settings)
  const first = cluster.nodes()[0]!.node
  const giveUp = (reason: CatalogueText, end: LoopEnd): LoopEnd => {
    cluster.note(first, { kind: 'gap', reason })
    return end
  }
  const seconds = settings.limitMs / 1000
  if (!(await loop.serves())) return giveUp(textFor('episode.gap.neverServed', { seconds }), 'unhealthy')
  let number = 0
  for (const name of dueEpisodes(round, cluster)) {
    number++
    const unrecovered = textFor('episode.gap.unrecovered', { number, seconds })
    cluster.note(first, { kind: 'episode', number, name })
    const { writesBefore = defaultWrites, play } = episodes[name]
    await loop.writes(writesBefore)
    if (!(await loop.serves(1))) return giveUp(unrecovered, 'unhealthy')
    const missed = await loop.play(play)
    if (missed?.kind === 'automatic')
      return giveUp(textFor('episode.gap.noFailover', { number, node: missed.node, seconds }), 'complete')
    if (missed?.kind === 'actionFailed')
      return giveUp(textFor('episode.gap.actionFailed', { number, node: missed.node }), 'unhealthy')
    if (missed?.kind === 'actionWithoutEffect') {
      const values = { number, node: missed.node, action: settings.failoverAction!, seconds }
      return giveUp(textFor('episode.gap.actionWithoutEffect', values), 'unhealthy')
    }
    const healedMs = cluster.nowMs()
    if (!(await loop.serves())) return giveUp(unrecovered, 'unhealthy')
    const { kind, health } = await cluster.awaitHealth(settings.limitMs - (cluster.nowMs() - healedMs))
    if (kind === 'diverged') return giveUp(textFor('episode.gap.diverged', { number }), 'unhealthy')
    if (kind !== 'readable') return giveUp(unrecovered, 'unhealthy')
    cluster.note(first, { kind: 'episodeEnded' })
    // The checks decide now, before a later episode can hide a loss or take the blame.
    if (health.kind !== 'healthy' || cluster.hasStaleRead()) break
  }
  return 'complete'
}

/** Each is chosen when the one before it has ended. */
function* dueEpisodes(round: SystemRound, cluster: TestedCluster): Generator<EpisodeName> {
  for (const [index, name] of round.episodes.entries()) {
    if (index >= round.episodesMin && cluster.nowMs() >= round.seconds * 1000) break
    yield name
  }
  if (round.closingEpisode !== undefined) yield round.closingEpisode
}

/** Ends an episode whose leader was not replaced. */
class NoFailover extends Error {
  readonly kind: 'automatic' | 'actionFailed' | 'actionWithoutEffect'
  /** The leader, or the node that the action should have made one. */
  readonly node: NodeId

  constructor(kind: NoFailover['kind'], node: NodeId) {
    super()
    this.kind = kind
    this.node = node
  }
}

class EpisodeLoop {
  readonly #cluster: TestedCluster
  readonly #settings: LoopSettings
  readonly #random: Prng
  readonly #failoversMs: number[] = []
  readonly #activeFaults = new Set<string>()
  /** The node that was killed for good. */
  #lost: NodeId | null = null

  constructor(cluster: TestedCluster, settings: LoopSettings) {
    this.#cluster = cluster
    this.#settings = settings
    this.#random = prng(settings.seed, 'episodes')
  }

  /** Plays a script and heals its faults. Returns the failover that did not happen, if there was one. */
  async play(script: (controls: EpisodeControls) => Promise<void>): Promise<NoFailover | null> {
    let missed: NoFailover | null = null
    try {
      await script(this.#controls())
    } catch (error) {
      if (!(error instanceof NoFailover)) throw error
      missed = error
    }
    for (const fault of this.#activeFaults) this.#heal(fault)
    this.#cluster.holdWrites(false)
    return missed
  }

  /** Waits until all nodes are ready, one leads and writes succeed. False if that is not so within the limit. */
  async serves(count = defaultWrites, limitMs = this.#settings.limitMs): Promise<boolean> {
    const before = this.#writeCount()
    const isServing = (writes: number): boolean => this.#isFormed && this.#writeCount() - before >= writes
    // At a low rate, the usual number may take longer than the limit.
    return (await this.#until(() => isServing(count), limitMs, 'service')) || isServing(1)
  }

  /** `except` is a node whose writes do not count. */
  async writes(count: number, except?: NodeId, limitMs = this.#optionalMs): Promise<void> {
    const before = this.#writeCount(except)
    await this.#until(() => this.#writeCount(except) - before >= count, limitMs)
  }

  #controls(): EpisodeControls {
    const nodes = this.#random.shuffle(this.#cluster.nodes().map(({ node }) => node))
    const leader = this.#leaders[0]?.node ?? nodes[0]!
    const { failoverMs, limitMs, timeoutMs } = this.#settings
    return {
      nodes,
      leader,
      followers: nodes.filter((node) => node !== leader),
      inject: (nemesis, target) => this.#inject(this.#actionOn(nemesis, target)),
      isolateForGood: (node) =>
        void this.#cluster.inject({
          kind: 'partition',
          shape: 'isolate',
          target: 'leader',
          pinned: [node],
          permanent: true,
        }),
      cutLink: (first, second) => void this.#inject({ kind: 'clog', links: `${first}-${second}` }),
      delayLinks: (failovers) => {
        const meanMs = Math.round(failovers * this.#failoverMs)
        this.#inject({ kind: 'delay', links: 'all', meanMs, jitterMs: meanMs })
      },
      hold: (failovers) => this.#sleep(failovers * this.#failoverMs * (0.8 + 0.4 * this.#random.unit())),
      holdWrites: () => this.#cluster.holdWrites(true),
      formed: async () => {
        await this.#until(() => this.#isFormed, limitMs)
      },
      holdForTimeout: () => this.#sleep(timeoutMs),
      writes: (count) => this.writes(count),
      failover: async (from, writes) => {
        if (failoverMs === 0) return this.#sleep(2 * this.#failoverMs)
        if ((await this.#successor(from, limitMs, writes, true)) === null)
          throw new NoFailover('automatic', leader)
      },
      failOverManually: (from) => this.#failOverManually(from),
      election: (from, writes) => this.#successor(from, this.#optionalMs, writes, false),
      recovery: async () => {
        const isServing = await this.serves(defaultWrites, this.#optionalMs)
        // Without automatic failover, there is no next leader to prepare for.
        return isServing && failoverMs !== 0 ? (this.#leaders[0]?.node ?? null) : null
      },
    }
  }

  /** Neither fault is healed: the kill is permanent, and the action ends by itself. */
  async #failOverManually(from: NodeId): Promise<void> {
    const { failoverAction, limitMs } = this.#settings
    const { node } = this.#cluster.nodes().find((state) => state.node !== from)!
    const stateOfHeir = (): NodeState => this.#cluster.nodes().find((state) => state.node === node)!
    const sinceMs = this.#cluster.nowMs()
    this.#lost = from
    this.#cluster.inject({ kind: 'crash', target: 'leader', pinned: [from], permanent: true })
    // Faults of one instant would race when the saved experiment is run.
    await this.#sleep(operatorDelayMs)
    this.#cluster.inject({ kind: 'action', name: failoverAction!, target: 'follower', pinned: [node] })
    // The cluster ends an action that hangs.
    await this.#until(() => stateOfHeir().actionEnd !== null, 2 * limitMs)
    if (stateOfHeir().actionEnd !== 'returned') throw new NoFailover('actionFailed', node)
    if ((await this.#successor(from, limitMs, defaultWrites, false, sinceMs)) === null)
      throw new NoFailover('actionWithoutEffect', node)
  }

  /** Waits for a new claim to lead, and then for writes. Those may need the old leader, so they are not required. */
  async #successor(
    from: NodeId,
    limitMs: number,
    writes = defaultWrites,
    isMeasured = false,
    sinceMs = this.#cluster.nowMs(),
  ): Promise<NodeId | null> {
    const find = (): NodeId | undefined =>
      this.#leaders.find(({ node, leadsSinceMs }) => node !== from && leadsSinceMs! >= sinceMs)?.node
    await this.#until(() => find() !== undefined, limitMs, 'failover')
    const successor = find()
    if (successor === undefined) return null
    const afterMs = Math.round(this.#cluster.nowMs() - sinceMs)
    if (isMeasured) this.#failoversMs.push(afterMs)
    this.#cluster.note(successor, { kind: 'failover', from, afterMs })
    await this.writes(writes, from, Math.min(this.#failoverMs, 2 * this.#settings.timeoutMs))
    return successor
  }

  /** The fault names the node's role, so that the saved experiment also fits a run in which another node leads. */
  #actionOn(nemesis: SystemNemesis, target: NodeId): FaultAction {
    if (target === 'all' || !this.#settings.hasRoles) return nemesisAction(nemesis, target)
    const role = this.#leaders.some(({ node }) => node === target) ? 'leader' : 'follower'
    return { ...nemesisAction(nemesis, role), pinned: [target] }
  }

  #inject(action: FaultAction): Heal {
    const fault = this.#cluster.inject(action)
    this.#activeFaults.add(fault)
    return () => this.#heal(fault)
  }

  #heal(fault: string): void {
    if (this.#activeFaults.delete(fault)) this.#cluster.heal(fault)
  }

  /** The median of the measured failovers, which scales every other wait. */
  get #failoverMs(): number {
    const sorted = this.#failoversMs.toSorted((a, b) => a - b)
    const declaredMs = this.#settings.failoverMs || assumedFailoverMs
    return Math.max(failoverMsMin, sorted[Math.floor(sorted.length / 2)] ?? declaredMs)
  }

  get #optionalMs(): number {
    return Math.min(this.#settings.limitMs, optionalFailovers * this.#failoverMs)
  }

  get #leaders(): NodeState[] {
    return this.#cluster.nodes().filter(({ leadsSinceMs }) => leadsSinceMs !== null)
  }

  get #isFormed(): boolean {
    const isReady = this.#cluster.nodes().every((state) => state.isReady || state.node === this.#lost)
    return isReady && (!this.#settings.hasRoles || this.#leaders.length === 1)
  }

  #writeCount(except?: NodeId): number {
    return this.#cluster.nodes().reduce((sum, { node, writes }) => sum + (node === except ? 0 : writes), 0)
  }

  async #sleep(ms: number): Promise<void> {
    await this.#until(() => false, ms)
  }

  /** A slow wait with a `subject` is announced. */
  async #until(holds: () => boolean, limitMs: number, subject?: 'service' | 'failover'): Promise<boolean> {
    const deadlineMs = this.#cluster.nowMs() + limitMs
    let slowMs =
      subject === undefined || limitMs < 2 * slowWaitMs ? Infinity : this.#cluster.nowMs() + slowWaitMs
    while (!holds()) {
      if (this.#cluster.nowMs() >= deadlineMs) return false
      if (this.#cluster.nowMs() >= slowMs) {
        const text = textFor(`episode.waiting.${subject}`, { seconds: Math.round(limitMs / 1000) })
        this.#cluster.note(this.#cluster.nodes()[0]!.node, { kind: 'waiting', text })
        slowMs = Infinity
      }
      await this.#cluster.nextChange()
    }
    return true
  }
}
