import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from 'vitest'
import type { CheckSetup } from '../../src/core/check/run/check-setup.ts'
import type { FaultAction } from '../../src/core/model/fault.ts'
import { nodeIds } from '../../src/core/model/identity.ts'
import type { Verdict } from '../../src/core/model/verdict.ts'
import { completeConfig, type Protocol } from '../../src/core/protocol/contract.ts'
import { Replayer } from '../../src/core/replay/replayer.ts'
import type { EventKind, EventOf, TraceEvent } from '../../src/core/trace/event.ts'
import { clientPolicyDefaults } from '../../src/core/workload/policy/client-policy.ts'
import { LiveCluster } from '../../src/drivers/live/control/live-cluster.ts'
import type { LiveFrame } from '../../src/drivers/live/control/live-frame.ts'
import type { LiveSetup } from '../../src/drivers/live/control/live-setup.ts'
import { signaturesOfRun } from '../../src/drivers/live/cross-thread/node-keys.ts'
import { scaledTimeout } from '../patience.ts'
import { useBundledThreads } from './bundled-threads.ts'
import { protocol as ledger } from './ledger-protocol.ts'

// Threads that run from source would otherwise strip the types of the same files again at every start.
process.env['NODE_COMPILE_CACHE'] ??= join(tmpdir(), 'faultline-compile-cache')

type TrialSetup = Partial<Omit<LiveSetup, 'protocol' | 'workload'>> & {
  readonly protocol?: Protocol
  readonly workload?: Partial<LiveSetup['workload']>
}

type EventPredicate = (event: TraceEvent) => boolean

/** A message, and its delivery or loss. */
export interface Transit {
  readonly sent: EventOf<'sent'>
  readonly end: EventOf<'delivered' | 'dropped'>
}

interface Waiter {
  readonly matches: EventPredicate
  readonly resolve: (event: TraceEvent) => void
}

/**
 * A live cluster in its own folder, with its trace so far. The trace lags behind the cluster, and any thread may stall
 * at any time. Tests must therefore count from a time or event in the trace, and wait for every event that they expect.
 */
export class LiveTrial {
  readonly setup: LiveSetup
  readonly trace: TraceEvent[] = []
  readonly problems: string[] = []
  lastFrame: LiveFrame | null = null
  #cluster: LiveCluster | null = null
  #waiting: Waiter[] = []
  readonly #sent = new Map<number, EventOf<'sent'>>()

  private constructor(setup: LiveSetup) {
    this.setup = setup
  }

  /**
   * Starts a cluster. The default is three nodes of the test protocol in ledger-protocol.ts, with four busy clients.
   */
  static async start(overrides: TrialSetup = {}): Promise<LiveTrial> {
    useBundledThreads()
    const { workload, ...rest } = overrides
    const trial = new LiveTrial({
      protocol: ledger,
      ...(rest.protocol === undefined && {
        protocolModule: new URL('./ledger-protocol.ts', import.meta.url).href,
      }),
      config: {},
      mutant: null,
      nodes: 3,
      faults: [],
      durationUs: scaledTimeout(600_000) * 1000,
      settleUs: scaledTimeout(60_000) * 1000,
      seed: 1,
      recording: 'full',
      dataFolder: mkdtempSync(join(tmpdir(), 'faultline-')),
      ...rest,
      workload: {
        kind: 'kv',
        clients: 4,
        ratePerSecond: 400,
        keys: 3,
        mix: { read: 1, write: 2, cas: 1 },
        targeting: 'any',
        policy: clientPolicyDefaults,
        ...workload,
      },
    })
    trial.#cluster = await LiveCluster.start(trial.setup)
    trial.#cluster.onFrame((frame) => trial.#onFrame(frame))
    return trial
  }

  get cluster(): LiveCluster {
    if (this.#cluster === null) throw new Error('The trial has no cluster.')
    return this.#cluster
  }

  get checkSetup(): CheckSetup {
    const { protocol, nodes, config, workload } = this.setup
    const complete = completeConfig(protocol.configFields, config)
    return {
      nodes: nodeIds(nodes),
      config: complete,
      workload: workload.kind,
      accounts: workload.accounts,
      copies: protocol.restMs !== undefined,
      promises: protocol.guarantees?.(complete, workload.kind) ?? null,
      tables: protocol.tables,
      invariants: protocol.invariants,
      durability: protocol.durability,
      checks: null,
    }
  }

  all<K extends EventKind>(kind: K): EventOf<K>[] {
    return this.trace.filter((event): event is EventOf<K> => event.kind === kind)
  }

  /**
   * Resolves with the next matching event to be received, which may have happened before this call. Rejects if the run
   * ends first.
   */
  next(matches: EventPredicate): Promise<TraceEvent> {
    return this.#beforeEnd(new Promise((resolve) => this.#waiting.push({ matches, resolve })))
  }

  /**
   * Resolves with the first matching event of the whole trace, received already or not. `matches` sees each event once,
   * in order.
   */
  async first(matches: EventPredicate): Promise<TraceEvent> {
    return this.trace.find(matches) ?? this.next(matches)
  }

  /** Resolves with the next matching frame. */
  frame(matches: (frame: LiveFrame) => boolean): Promise<LiveFrame> {
    return this.#beforeEnd(
      new Promise((resolve) => {
        const unsubscribe = this.cluster.onFrame((frame) => {
          if (!matches(frame)) return
          unsubscribe()
          resolve(frame)
        })
      }),
    )
  }

  /** Resolves with the first `count` matching deliveries and losses of messages sent from `sinceUs` on. */
  async transits(sinceUs: number, count: number, matches: (transit: Transit) => boolean): Promise<Transit[]> {
    const found: Transit[] = []
    await this.first((end) => {
      if (end.kind !== 'delivered' && end.kind !== 'dropped') return false
      const sent = this.#sent.get(end.id)!
      return sent.timeUs >= sinceUs && matches({ sent, end }) && found.push({ sent, end }) === count
    })
    return found
  }

  /**
   * Injects a fault, and resolves with a time from which it is certainly in effect. The time of the `injected` event is
   * too early, because that event is recorded before the fault is applied.
   */
  async inject(action: FaultAction): Promise<{ id: string; sinceUs: number }> {
    const id = await this.cluster.inject({ ...action, atMs: 0, untilMs: null })
    // The network switch thread answers requests in order, so the fault's rule is installed when this call returns.
    const { atUs } = await this.cluster.inFlight()
    return { id, sinceUs: atUs + 1 }
  }

  /** Resolves when `count` more acknowledgements have been received. */
  acknowledged(count: number): Promise<TraceEvent> {
    let remaining = count
    return this.next((event) => event.kind === 'completed' && event.outcome === 'ok' && --remaining <= 0)
  }

  /** Ends the workload and waits for the run to end. */
  async finish(): Promise<readonly TraceEvent[]> {
    await this.cluster.finish()
    await this.cluster.ended
    return this.trace
  }

  /** A node is a pure `step`, so its recorded inputs must give its recorded outputs, however it was scheduled. */
  expectReplayToMatch(): void {
    const authenticator = signaturesOfRun(nodeIds(this.setup.nodes), this.setup.seed)
    const replayer = new Replayer({ ...this.setup, driver: 'live', authenticator })
    for (const event of this.trace) replayer.observe(event)
    expect(replayer.difference, this.setup.protocol.id).toBeNull()
  }

  /**
   * Returns the verdicts of guaranteed checks that did not pass. A protocol that assumes a synchronous network
   * guarantees nothing once its nodes have been starved of CPU.
   */
  failedGuarantees(verdicts: readonly Verdict[]): Verdict[] {
    const isSynchronous = this.setup.protocol.faultModel.network === 'synchronous'
    if (isSynchronous && this.all('starved').length > 0) return []
    return verdicts.filter(({ answer, promised }) => answer !== 'ok' && promised !== false)
  }

  /** Stops the cluster and deletes its folder. */
  async dispose(): Promise<void> {
    await this.#cluster?.stop()
    rmSync(this.setup.dataFolder, { recursive: true, force: true })
  }

  #beforeEnd<T>(awaited: Promise<T>): Promise<T> {
    // Created here, so that its stack shows what the test waited for.
    const error = new Error('The run ended before the expected event.')
    return Promise.race([awaited, this.cluster.ended.then(() => Promise.reject(error))])
  }

  #onFrame(frame: LiveFrame): void {
    this.lastFrame = frame
    this.problems.push(...frame.problems.map((problem) => problem.sentence))
    for (const event of frame.events) {
      this.trace.push(event)
      if (event.kind === 'sent') this.#sent.set(event.id, event)
      if (this.#waiting.length === 0) continue
      const satisfied = this.#waiting.filter(({ matches }) => matches(event))
      this.#waiting = this.#waiting.filter((waiter) => !satisfied.includes(waiter))
      for (const { resolve } of satisfied) resolve(event)
    }
  }
}
