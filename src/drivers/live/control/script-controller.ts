/**
 * Runs the scripts of a live cluster, and records the meaning of the user's moves. A node that reaches an awaited moment holds
 * the run, with its writes durable and its messages unsent.
 */
import type { NodeId } from '../../../core/model/identity.ts'
import type { ScheduledMove, ScriptMove } from '../../../core/model/meaning.ts'
import { RoleBinder, type MomentPause, type RunningCluster } from '../../../core/driver/role-binder.ts'
import {
  playedScript,
  scriptsOf,
  type DueMove,
  type Script,
  type ScriptProgress,
} from '../../../core/driver/script.ts'
import { earlyUsMax } from '../../../core/moves/recorded.ts'
import type { Injection } from '../../../core/trace/injection.ts'
import type { MoveOrigin } from '../../../core/trace/move-row.ts'
import type { RunAlarms, RunTiming } from '../cross-thread/run-alarm.ts'
import type { PausedState } from '../cross-thread/thread-message.ts'
import { describedProtocol } from './described-protocol.ts'
import type { ClusterData } from './host-message.ts'

export interface ScriptControllerSetup extends RunTiming {
  readonly data: ClusterData
  readonly alarms: RunAlarms
  readonly cluster: () => RunningCluster
  readonly pausedAt: () => MomentPause | null
  /** False once the workload has ended, or the run was stopped. */
  readonly isRunning: () => boolean
  /** Makes the moves that `take` gives once the earlier ones are recorded. */
  readonly make: (take: () => readonly DueMove[], turn: Turn) => Promise<void>
}

export interface Turn {
  /** The run is held at a key moment. */
  readonly isHeld: boolean
  readonly next: ScriptMove | undefined
  readonly pausedState: PausedState | null
}

export class ScriptController {
  readonly #setup: ScriptControllerSetup
  #scripts: readonly Script[] = []
  #played: Script | null = null
  #loading: Promise<void> | null = null
  #binder: RoleBinder | null = null

  constructor(setup: ScriptControllerSetup) {
    this.#setup = setup
  }

  /** That of the run's own script. */
  get progress(): ScriptProgress | undefined {
    return this.#scripts[0]?.progress
  }

  /** That of the user's script. */
  get playedProgress(): ScriptProgress | undefined {
    return this.#played?.progress
  }

  /** The moment that the user's script waits for. */
  get awaitedMoment(): string | null {
    return this.#played?.awaitedMoment ?? null
  }

  /** Loads the protocol's roles, which the other methods need. A run without moves by hand or by meaning is spared that. */
  load(): Promise<void> {
    const { data, cluster } = this.#setup
    return (this.#loading ??= describedProtocol(data.protocol).then((info) => {
      this.#binder = new RoleBinder(info, cluster, data.continuation?.moveRows)
    }))
  }

  /** For the row of a move by hand. */
  originOf(move: ScheduledMove, injected?: Injection & { readonly fault: string }): MoveOrigin {
    return { meaning: this.#binder!.meaningOf(move, this.#setup.pausedAt(), injected) }
  }

  /** Schedules those of the moves that have a meaning. */
  schedule(moves: readonly ScheduledMove[]): void {
    const { durationUs, movesWaitAlone, continuation: from } = this.#setup.data
    this.#scripts = scriptsOf({ moves, durationUs, movesWaitAlone, from }, this.#binder!)
    for (const script of this.#scripts) this.#arm(script)
  }

  /** Replaces the user's script. Resolves when its moves are made, or one has to wait. */
  async play(moves: readonly ScriptMove[], pausedState: PausedState | null): Promise<void> {
    await this.load()
    this.#played = playedScript(moves, this.#nowUs, this.#binder!, this.#played)
    await this.#run(this.#played, null, pausedState)
  }

  /** Makes the moves that wait for these moments of the node. */
  async onReached(node: NodeId, moments: readonly string[]): Promise<void> {
    for (const script of this.#all) if (moments.includes(script.awaitedMoment!)) await this.#run(script, node)
  }

  /** Called at the end of the workload. */
  end(): void {
    for (const script of this.#all) script.end(this.#nowUs)
    this.#publish()
  }

  /** Takes the script's turn, and those that are due right after it. */
  async #run(
    script: Script,
    reachedBy: NodeId | null,
    pausedState: PausedState | null = null,
  ): Promise<void> {
    let node = reachedBy
    const take = (): DueMove[] => {
      // An alarm may be a little early, and the script may have gone on since it was set.
      const isDue = node === null ? script.wakeUs <= this.#nowUs + earlyUsMax : script.awaitedMoment !== null
      return isDue && this.#setup.isRunning()
        ? script.take(node === null ? Math.max(this.#nowUs, script.wakeUs) : this.#nowUs, node)
        : []
    }
    do {
      await this.#setup.make(take, { isHeld: reachedBy !== null, next: script.next, pausedState })
      if (!this.#setup.isRunning()) return
      node = null
    } while (script.wakeUs <= this.#nowUs)
    this.#publish()
    this.#arm(script)
  }

  #arm(script: Script): void {
    const { wakeUs } = script
    if (wakeUs === Infinity) return
    this.#setup.alarms.at(wakeUs, () => void (script.wakeUs === wakeUs && this.#run(script, null)))
  }

  #publish(): void {
    const { data, halt } = this.#setup
    const awaited = this.#all.flatMap(({ awaitedMoment }) => awaitedMoment ?? [])
    halt.awaitedMoments = awaited.reduce((bits, id) => bits | (1 << data.moments.indexOf(id)), 0)
  }

  get #all(): readonly Script[] {
    return this.#played === null ? this.#scripts : [...this.#scripts, this.#played]
  }

  get #nowUs(): number {
    return Math.floor(this.#setup.clock.nowUs())
  }
}
