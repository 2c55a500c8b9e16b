/** A student who takes a step by hand in the simulator, and reads the advice that the screen would show. */
import { checkTrace } from '../../../src/core/check/run/check-trace.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { checkSetup, runSetup } from '../../../src/core/experiment/run-setup.ts'
import { adviceFor, type Advice, type AdvisedMove } from '../../../src/core/lab/advice/advice.ts'
import { ChecksSoFar } from '../../../src/core/lab/checks/checks-so-far.ts'
import { evaluateStep } from '../../../src/core/lab/checks/evaluate.ts'
import type { ExperimentStep, LabCheckResult } from '../../../src/core/lab/lab.ts'
import { isFaultOffered, offeredMoves } from '../../../src/core/lab/rules/offered-moves.ts'
import { runEndOf } from '../../../src/core/lab/rules/task-rules.ts'
import type { Fault, FaultAction } from '../../../src/core/model/fault.ts'
import { nodeIdsOf, without } from '../../../src/core/model/identity.ts'
import type { Intervention, InterventionAction } from '../../../src/core/model/intervention.ts'
import type { Operation } from '../../../src/core/model/operation.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { inferredRows } from '../../../src/host/recording/inferred-rows.ts'
import { measureRun } from '../../../src/host/recording/remeasure.ts'

export class SimulatedStudent {
  /** The moves so far, for a failure's message. */
  readonly log: string[] = []
  readonly #step: ExperimentStep
  readonly #events: TraceEvent[] = []
  readonly #simulation: Simulation
  readonly #soFar: ChecksSoFar
  readonly #faults = new Map<string, Fault>()
  readonly #deeds: Intervention[] = []

  constructor(step: ExperimentStep, seed = 1) {
    this.#step = { ...step, experiment: { ...step.experiment, seed } }
    this.#simulation = new Simulation(runSetup(this.#step.experiment), (event) => this.#events.push(event))
    this.#soFar = new ChecksSoFar(step)
  }

  get nowMs(): number {
    return this.#simulation.nowUs / 1000
  }

  get activeFaults(): string[] {
    return [...this.#faults].flatMap(([id, { untilMs }]) => (untilMs === null ? id : []))
  }

  get leader(): string | undefined {
    return this.#running().findLast(({ leadsIn }) => leadsIn !== null)?.node
  }

  wait(ms: number): this {
    this.#simulation.advance(this.#simulation.nowUs + 1000 * ms)
    return this
  }

  /** Whether the screen would let the student add this fault now. */
  mayInject(action: FaultAction): boolean {
    const offered = offeredMoves(this.#step)
    return isFaultOffered(offered, action) && this.activeFaults.length < offered.atOnce
  }

  inject(action: FaultAction): this {
    const fault = { ...action, atMs: this.nowMs, untilMs: null }
    this.#faults.set(this.#simulation.inject(fault), fault)
    return this.#logged(action)
  }

  heal(id = this.activeFaults.at(-1)!): this {
    this.#simulation.heal(id)
    this.#faults.set(id, { ...this.#faults.get(id)!, untilMs: this.nowMs })
    return this.#logged({ heal: id })
  }

  act(action: InterventionAction): this {
    this.#simulation.act(action)
    this.#deeds.push({ ...action, atMs: this.nowMs })
    return this.#logged(action)
  }

  send(operation: Operation, node: string): this {
    const client = `u${this.#deeds.filter(({ kind }) => kind === 'ask').length + 1}`
    return this.act({ kind: 'ask', client, operation, node, once: true, byUser: true })
  }

  advice(running = this.#running()): Advice {
    // Of the measures, the advice reads only whether the workload has reads that can be stale.
    const experiment = this.#experiment()
    const moveRows = inferredRows({ experiment, events: this.#events })
    const empty = measureRun(experiment, [])
    const measures = { ...empty, consistency: { ...empty.consistency, staleReads: 0 } }
    const run = { experiment, moveRows, verdicts: [], measures }
    const runData = this.#soFar.runData(run, (seq) => this.#events.slice(seq))
    return adviceFor(this.#step, runData, running)!
  }

  /** Makes an advised move that acts on the run. */
  follow(move: AdvisedMove): this {
    // The screen refuses one fault too many, and asks to end an earlier one first.
    const addsFault = ['crash', 'wipe', 'omit', 'cut', 'isolate'].includes(move.kind)
    if (addsFault && this.activeFaults.length >= offeredMoves(this.#step).atOnce)
      return this.heal(this.activeFaults[0])
    if (move.kind === 'crash' || move.kind === 'wipe')
      return this.inject({ kind: move.kind, target: move.nodes[0]! })
    if (move.kind === 'omit')
      return this.inject({ kind: 'partition', shape: 'one-way', target: move.nodes[0]! })
    if (move.kind === 'cut') return this.cut(move.nodes)
    if (move.kind === 'isolate')
      return this.inject({ kind: 'partition', shape: 'isolate', target: move.nodes[0]!, clients: 'home' })
    if (move.kind === 'end') return this.heal(move.fault.id)
    return move.kind === 'send' ? this.send(move.request.operation, move.request.node!) : this
  }

  cut(side: readonly string[]): this {
    const groups = [side, without(nodeIdsOf(this.#step.experiment), side)]
    return this.inject({ kind: 'partition', shape: 'groups', groups, clients: 'home' })
  }

  finish(): LabCheckResult {
    // Finish is disabled until the run is past its schedule.
    this.wait(Math.max(0, runEndOf(this.#step).earliestMs - this.nowMs))
    const experiment = { ...this.#experiment(), durationSeconds: this.nowMs / 1000 }
    this.#simulation.finish()
    this.#simulation.run()
    const events = this.#events
    const verdicts = checkTrace(checkSetup(experiment), events)
    const moveRows = this.#simulation.takeMoveRows()
    return evaluateStep(
      this.#step,
      { experiment, events, moveRows, verdicts, measures: measureRun(experiment, events) },
      null,
    )
  }

  #experiment(): Experiment {
    const { faults, deeds = [], ...rest } = this.#step.experiment
    return { ...rest, faults: [...faults, ...this.#faults.values()], deeds: [...deeds, ...this.#deeds] }
  }

  #running() {
    return this.#simulation.view().flatMap(({ node, up, view }) => {
      if (!up || view === null) return []
      const tables = [...this.#simulation.diskOf(node)].map(([table, rows]) => ({
        table,
        rowCount: rows.size,
      }))
      return { node, leadsIn: view.leads ? view.epoch : null, tables }
    })
  }

  #logged(move: object): this {
    this.log.push(`${this.nowMs} ms ${JSON.stringify(move)}`)
    return this
  }
}
