/** Simulates an attempt at an incident, with the fold that drives a live one. */
import type { Experiment } from '../../experiment/experiment.ts'
import { exactExperiment } from '../../experiment/run-schedule.ts'
import { runSetup } from '../../experiment/run-setup.ts'
import type { ScriptMove } from '../../model/meaning.ts'
import type { OperatorAction } from '../../model/operator-action.ts'
import { Simulation } from '../../simulator/simulation.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { RunRules } from '../run/run-rules.ts'
import { AttemptFold } from './attempt-fold.ts'
import type { IncidentStep } from './incident.ts'
import type { EndedAttempt } from './recorded-attempt.ts'

/** A finished run, whose experiment has all moves in its schedule. */
export interface SimulatedWay {
  readonly experiment: Experiment
  readonly events: TraceEvent[]
  readonly state: EndedAttempt
}

export interface WayOptions {
  /** The time of the first action. */
  readonly actAtMs?: number
  /** The time of each action. */
  readonly timesMs?: readonly number[]
  /** Reseeds the run at the call, from where a live run goes its own way. */
  readonly seed?: number
  /** Those of the recording that the simulation is to confirm. */
  readonly rules?: RunRules
}

const tickMs = 50
const thinkingMs = 4_000
const betweenActionsMs = 3_000
/** After the last action, the time within which the goals must hold or the drill must become possible. */
const waitingMs = 12_000

/** Takes the actions in turn, and then begins the drill as soon as it is ready. */
export function simulateWay(
  step: IncidentStep,
  actions: readonly OperatorAction[],
  { timesMs, actAtMs = timesMs?.[0] ?? step.incident.calledAtMs + thinkingMs, seed, rules }: WayOptions = {},
): SimulatedWay {
  const attempt = new SimulatedAttempt(step, seed, rules)
  attempt.wait(actAtMs - step.incident.calledAtMs)
  for (const [index, action] of actions.entries()) {
    if (index > 0) attempt.wait(timesMs ? timesMs[index]! - timesMs[index - 1]! : betweenActionsMs)
    attempt.take(action)
  }
  const isReady = (): boolean => attempt.fold.state.drill === 'ready'
  attempt.wait(waitingMs, isReady)
  if (isReady()) attempt.take({ kind: 'drill' })
  attempt.wait(Infinity, () => attempt.fold.state.drill !== 'begun')
  return attempt.finish()
}

/** It begins at the student's call, and stands still once it has an outcome. */
export class SimulatedAttempt {
  readonly fold: AttemptFold
  readonly #simulation: Simulation
  readonly #events: TraceEvent[] = []
  readonly #experiment: Experiment

  constructor(step: IncidentStep, seed?: number, rules?: RunRules) {
    this.fold = new AttemptFold(step, rules)
    this.#experiment = { ...step.experiment, driver: 'simulated' }
    this.#simulation = new Simulation({ ...runSetup(this.#experiment), fingerprinted: false }, (event) => {
      this.#events.push(event)
      this.fold.observe(event)
    })
    this.#simulation.advance(step.incident.calledAtMs * 1000)
    if (seed !== undefined) this.#simulation.reseed(seed)
  }

  take(action: OperatorAction): void {
    this.make({ kind: 'operate', action, atMs: 0 })
  }

  wait(forMs: number, isOver = (): boolean => false): void {
    const simulation = this.#simulation
    const untilUs = simulation.nowUs + Math.round(forMs * 1000)
    while (simulation.nowUs < untilUs && !simulation.isFinishing && this.fold.outcome === null && !isOver()) {
      simulation.advance(Math.min(untilUs, simulation.nowUs + tickMs * 1000))
      for (const move of this.fold.takeMoves()) this.make(move)
    }
  }

  make(move: ScriptMove): void {
    if (this.fold.outcome === null) this.#simulation.play([move])
  }

  finish(): SimulatedWay {
    const { nowUs } = this.#simulation
    const outcome = this.fold.end(nowUs)
    this.#simulation.finish()
    this.#simulation.run()
    this.#simulation.release()
    const exact = exactExperiment(this.#experiment, this.#simulation.takeMoveRows())
    const experiment = { ...exact, durationSeconds: nowUs / 1_000_000 }
    return { experiment, events: this.#events, state: { ...this.fold.state, outcome } }
  }
}
