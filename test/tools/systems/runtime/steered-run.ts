import { onTestFinished } from 'vitest'
import type { Experiment } from '../../../../src/core/experiment/experiment.ts'
import type { FaultAction } from '../../../../src/core/model/fault.ts'
import { Simulation } from '../../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { ExternalRun, type SystemFactory } from '../../../../src/tools/systems/drivers/external-run.ts'

/**
 * An external run in which the test injects faults in response to events instead of by the clock, so that a busy
 * machine only slows it down.
 */
export class SteeredRun {
  readonly events: TraceEvent[] = []
  readonly #run: ExternalRun
  readonly #simulation: Simulation
  readonly #ended: Promise<unknown>
  #onEvent: (event: TraceEvent) => void = () => {}

  constructor(experiment: Experiment, create: SystemFactory) {
    this.#run = new ExternalRun({ ...experiment, faults: [], durationSeconds: 3_600 }, create)
    this.#simulation = new Simulation(this.#run.setup, (event) => {
      this.#run.observe(event)
      this.events.push(event)
      this.#onEvent(event)
    })
    this.#ended = this.#run.run(this.#simulation)
    onTestFinished(async () => {
      this.#run.stop()
      await this.#ended
    })
  }

  /** Resolves with the first defined result of `find` on a future event. */
  until<T>(find: (event: TraceEvent) => T | undefined): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#onEvent = (event) => {
        const found = find(event)
        if (found !== undefined) resolve(found)
      }
      this.#ended.then((reason) => reject(new Error(`The run has ended: ${JSON.stringify(reason)}`)), reject)
    })
  }

  /** The result of the next successful operation that is invoked from now on and that `isWanted` accepts. */
  untilOk(isWanted: (invoked: TraceEvent & { kind: 'invoked' }) => boolean): Promise<unknown> {
    const wanted = new Set<string>()
    return this.until((event) => {
      if (event.kind === 'invoked' && isWanted(event)) wanted.add(`${event.client} ${event.op}`)
      const isDone =
        event.kind === 'completed' && event.outcome === 'ok' && wanted.has(`${event.client} ${event.op}`)
      return isDone ? event.value : undefined
    })
  }

  /** Returns the function that heals the fault. */
  inject(action: FaultAction): () => void {
    const id = this.#now(() => this.#simulation.inject({ ...action, atMs: 0, untilMs: null }))
    return () => this.#now(() => this.#simulation.heal(id))
  }

  async finish(): Promise<void> {
    this.#now(() => this.#simulation.finish())
    await this.#ended
  }

  #now<T>(change: () => T): T {
    this.#run.advance()
    const result = change()
    this.#run.advance()
    return result
  }
}
