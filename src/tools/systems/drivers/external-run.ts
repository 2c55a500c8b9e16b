/**
 * Runs a `Simulation` on the wall clock, with the processes of an external system as its nodes. Clients, network and
 * fault director are the simulator's.
 *
 * Invariant: an operation's recorded interval contains its real one. The clock is advanced to now before any output is
 * recorded, and input is written no earlier than its recorded time.
 */
import { UserError } from '../../../contract/user-error.ts'
import { settleSeconds, type Experiment } from '../../../core/experiment/experiment.ts'
import { runSetup } from '../../../core/experiment/run-setup.ts'
import type { Effect, Note } from '../../../core/model/effect.ts'
import type { Fault } from '../../../core/model/fault.ts'
import { nodeIdsOf, type NodeId } from '../../../core/model/identity.ts'
import type { AbortNote } from '../../../core/model/external/process-note.ts'
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { clientContractOf, completeConfig, type Protocol } from '../../../core/protocol/contract.ts'
import type { Simulation, SimulationSetup } from '../../../core/simulator/simulation.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { ExternalNode } from './external-node.ts'
import { withRedactedPaths, type ExternalSystem, type SystemContext } from './external-system.ts'
import { overloadTickMs, OverloadWatch, currentThreadWaits, relayName } from './overload-watch.ts'
import { ProcessGroups } from './process-groups.ts'

export type SystemFactory = (context: SystemContext) => ExternalSystem

/** Applies a change to the simulation now, and records it in the run's experiment. */
export interface ScheduleRecorder {
  inject(fault: Fault): string
  heal(id: string): void
  finish(): void
}

const noDelay = { from: 0, to: 0 }
/** Limits the notes that wait for the clock to start. */
const waitingNotesMax = 10_000

export class ExternalRun {
  /** The setup of the simulation that is passed to `run`. The simulation's events must be passed to `onEvent`. */
  readonly setup: SimulationSetup
  readonly #processes = new ProcessGroups()
  readonly #system: ExternalSystem
  readonly #nodes: ReadonlyMap<NodeId, ExternalNode>
  readonly #withOutput = new Set<ExternalNode>()
  readonly #notes: (readonly [NodeId, Note])[] = []
  readonly #endedFaults: string[] = []
  /** The late answers and resets of killed nodes, in order. */
  readonly #crashSteps: ((simulation: Simulation) => void)[] = []
  readonly #pausedByFault = new Set<NodeId>()
  /** Null until every node is ready. */
  #simulation: Simulation | null = null
  #recorder: ScheduleRecorder | null = null
  /** The value of `performance.now()` at the run's time 0. */
  #originMs = 0
  #frozenAtMs: number | null = null
  #timer: NodeJS.Timeout | undefined
  #timerAtUs = Infinity
  #isAdvancing = false
  #isAdvanceDue = false
  #areLinksChanged = false
  #abort: { readonly node: NodeId; readonly reason: CatalogueText } | null = null
  #isOver = false
  #resolve!: () => void
  #reject!: (error: unknown) => void
  readonly #finished = new Promise<void>((resolve, reject) => {
    this.#resolve = resolve
    this.#reject = reject
  })

  constructor(experiment: Experiment, create: SystemFactory) {
    const ids = nodeIdsOf(experiment)
    this.#system = create({
      experiment,
      nodes: ids,
      config: completeConfig(protocolInfoOf(experiment).configFields, experiment.config),
      processes: this.#processes,
      note: (node, note) => this.#onNote(node, note),
      nowMs: () => this.#nowUs / 1000,
      schedule: {
        isOpen: () => this.#isWorking,
        inject: (action) =>
          this.#changeSchedule((recorder, { nowUs }) =>
            recorder.inject({ ...action, atMs: nowUs / 1000, untilMs: null }),
          ),
        // The user may have healed it.
        heal: (id) =>
          void this.#changeSchedule(
            (recorder, { activeFaults }) => activeFaults.has(id) && recorder.heal(id),
          ),
        finish: () => void this.#changeSchedule((recorder) => recorder.finish()),
      },
      heal: (fault) => this.#onEnded(fault),
      abort: (node, reason) => this.#onAbort(node, reason),
    })
    const listener = {
      onOutput: (node: ExternalNode) => this.#onOutput(node),
      onLateOutput: (node: NodeId, effects: readonly Effect[]) => {
        // An error may be Faultline's own doing, since it closes the connections, so it proves nothing.
        for (const effect of effects)
          if (effect.kind === 'reply' && effect.reply.kind === 'done')
            this.#afterCrash((simulation) => simulation.replyLate(node, effect))
      },
      onKilled: (node: NodeId) => this.#afterCrash((simulation) => simulation.reset(node)),
      onError: (node: NodeId, error: unknown) => this.#onError(node, error),
    }
    this.#nodes = new Map(ids.map((id) => [id, new ExternalNode(id, this.#system, listener)]))
    const setup = runSetup(experiment)
    const protocol: Protocol<ExternalNode> = {
      ...setup.protocol,
      create: ({ self }) => this.#nodes.get(self)!,
      step(node, input) {
        if (input.kind !== 'started') node.input(input)
        return []
      },
      describe: (node) => node.view(),
    }
    // Allows time for a pending operation, the quiet period and the final reads, including their retries.
    const finalUs = 2 * clientContractOf(protocol, setup).restUs + 2_000 * experiment.workload.policy.giveUpMs
    this.setup = {
      ...setup,
      ...this.#system.setup,
      protocol,
      environment: { hopUs: noDelay, syncUs: noDelay },
      settleUs: Math.round(settleSeconds * 1_000_000 + finalUs),
      fingerprinted: false,
      ...(this.#system.settle !== undefined && { beforeFinalReads: () => void this.#settle() }),
    }
  }

  get isStarted(): boolean {
    return this.#simulation !== null
  }

  get isOver(): boolean {
    return this.#isOver
  }

  get isFrozen(): boolean {
    return this.#frozenAtMs !== null
  }

  /** Resolves when the run has ended and all processes are gone, with the abort reason or null. */
  async run(simulation: Simulation, recorder: ScheduleRecorder): Promise<CatalogueText | null> {
    try {
      const nodes = [...this.#nodes.values()]
      for (const node of nodes) node.start()
      await Promise.race([Promise.all(nodes.map((node) => node.settled)), this.#finished])
      if (!this.#isOver) {
        this.#simulation = simulation
        this.#recorder = recorder
        this.#originMs = performance.now()
        const overload = this.#watchOverload(simulation)
        const tickTimer = setInterval(() => this.#tick(overload), overloadTickMs)
        this.advance()
        this.#system.begin?.()
        await this.#finished.finally(() => clearInterval(tickTimer))
        overload.end()
      }
      await this.#finished
      if (this.#abort !== null) this.#recordAbort(simulation, this.#abort)
      return this.#abort?.reason ?? null
    } finally {
      await this.#close()
    }
  }

  /** Turns the events of the fault director into starts and signals. */
  observe(event: TraceEvent): void {
    if (this.#isOver) return
    this.#system.observe?.(event)
    if (event.kind === 'started') this.#nodes.get(event.node)!.start()
    else if (event.kind === 'crashed') {
      this.#pausedByFault.delete(event.node)
      this.#nodes.get(event.node)!.kill()
    } else if (event.kind === 'paused' || event.kind === 'resumed') {
      if (event.kind === 'paused') this.#pausedByFault.add(event.node)
      else this.#pausedByFault.delete(event.node)
      this.#updatePauses()
    } else if (event.kind === 'injected' || event.kind === 'healed') this.#areLinksChanged = true
    else if (event.kind === 'wiped') this.#nodes.get(event.node)!.wipe()
  }

  /** Does everything that is due by the wall clock. Call it before and after changing the simulation from outside. */
  advance(): void {
    const simulation = this.#simulation
    if (simulation === null || this.#isOver || this.#isAdvancing) return
    this.#isAdvancing = true
    try {
      const nowUs = this.#nowUs
      do {
        simulation.advance(Math.max(nowUs, simulation.nowUs))
        if (simulation.isFinished) return this.stop()
      } while (this.#pushOutput(simulation))
      if (this.#areLinksChanged) this.#system.links?.(simulation.networkRules)
      this.#areLinksChanged = false
      this.#setTimer(simulation.nextAtUs, nowUs)
    } catch (error) {
      this.fail(error)
    } finally {
      this.#isAdvancing = false
    }
  }

  /** Stops or restarts the run's clock and every process. The processes' own clocks go on. */
  setFrozen(isFrozen: boolean): void {
    if (isFrozen === this.isFrozen) return
    this.advance()
    if (this.#frozenAtMs !== null) this.#originMs += performance.now() - this.#frozenAtMs
    this.#frozenAtMs = isFrozen ? performance.now() : null
    this.#updatePauses()
    this.advance()
  }

  /** Ends the run immediately. */
  stop(): void {
    this.#isOver = true
    this.#resolve()
  }

  /** Ends the run immediately, and makes `run` reject. */
  fail(error: unknown): void {
    this.#isOver = true
    this.#reject(error)
  }

  get #isWorking(): boolean {
    return !this.#isOver && this.#simulation?.isFinishing === false
  }

  #changeSchedule<T>(change: (recorder: ScheduleRecorder, simulation: Simulation) => T): T | null {
    this.advance()
    if (!this.#isWorking) return null
    const result = change(this.#recorder!, this.#simulation!)
    this.advance()
    return result
  }

  async #settle(): Promise<void> {
    const nodes = [...this.#nodes.values()]
    try {
      await Promise.all(nodes.map((node) => node.settled))
      await this.#system.settle?.()
      this.advance()
      if (!this.#isOver) this.#simulation?.beginFinalReads()
      this.advance()
    } catch (error) {
      this.#onError(nodes[0]!.id, error)
    }
  }

  #watchOverload(simulation: Simulation): OverloadWatch {
    return new OverloadWatch({
      nodes: [...this.#nodes.keys()],
      nowUs: () => this.#nowUs,
      waitsOf: (node) => (node === relayName ? currentThreadWaits() : this.#processes.waitsOf(node)),
      onStarved: (node, waitedUs) => simulation.starved(node, waitedUs),
    })
  }

  #tick(overload: OverloadWatch): void {
    this.advance()
    try {
      if (!this.#isOver) overload.tick()
    } catch (error) {
      this.fail(error)
    }
  }

  get #nowUs(): number {
    return Math.floor(((this.#frozenAtMs ?? performance.now()) - this.#originMs) * 1000)
  }

  #updatePauses(): void {
    for (const [id, node] of this.#nodes) node.setPaused(this.isFrozen || this.#pausedByFault.has(id))
  }

  /** The lines of one read from a pipe are recorded together. */
  #onOutput(node: ExternalNode): void {
    this.#withOutput.add(node)
    this.#advanceSoon()
  }

  #onNote(node: NodeId, note: Note): void {
    if (this.#notes.length < waitingNotesMax) this.#notes.push([node, note])
    this.#advanceSoon()
  }

  #onEnded(fault: string): void {
    this.#endedFaults.push(fault)
    this.#advanceSoon()
  }

  #afterCrash(step: (simulation: Simulation) => void): void {
    if (this.setup.resetsLater !== true) return
    this.#crashSteps.push(step)
    this.#advanceSoon()
  }

  #advanceSoon(): void {
    if (this.#isAdvanceDue) return
    this.#isAdvanceDue = true
    queueMicrotask(() => {
      this.#isAdvanceDue = false
      this.advance()
    })
  }

  /** Returns false if no node had output. */
  #pushOutput(simulation: Simulation): boolean {
    for (const [node, note] of this.#notes.splice(0)) simulation.note(node, note)
    for (const fault of this.#endedFaults.splice(0)) simulation.heal(fault)
    const crashStep = this.#crashSteps.shift()
    crashStep?.(simulation)
    // An answer must arrive before the reset that follows it.
    if (this.#withOutput.size === 0) return crashStep !== undefined
    const nodes = [...this.#withOutput]
    this.#withOutput.clear()
    for (const node of nodes) simulation.push(node.id, node.takeOutput())
    return true
  }

  #setTimer(atUs: number, nowUs: number): void {
    if (this.isFrozen || atUs >= this.#timerAtUs) return
    clearTimeout(this.#timer)
    this.#timerAtUs = atUs
    this.#timer = setTimeout(
      () => {
        this.#timerAtUs = Infinity
        this.advance()
      },
      Math.ceil((atUs - nowUs) / 1000),
    )
  }

  #onError(node: NodeId, error: unknown): void {
    if (error instanceof UserError) this.#onAbort(node, error.sentence)
    else this.fail(error)
  }

  #onAbort(node: NodeId, reason: CatalogueText): void {
    this.advance()
    if (this.#isOver) return
    this.#abort = { node, reason }
    this.stop()
  }

  #recordAbort(simulation: Simulation, { node, reason }: { node: NodeId; reason: CatalogueText }): void {
    // If the clock never started, step the simulation so that the trace still contains the nodes and their logs.
    if (!this.isStarted) for (let i = 0; i < this.#nodes.size; i++) simulation.step()
    this.#pushOutput(simulation)
    const note: AbortNote = { kind: 'aborted', reason: withRedactedPaths(reason) }
    simulation.note(node, note)
  }

  async #close(): Promise<void> {
    this.#isOver = true
    clearTimeout(this.#timer)
    try {
      await this.#system.close?.()
    } finally {
      await this.#processes.close()
    }
  }
}
