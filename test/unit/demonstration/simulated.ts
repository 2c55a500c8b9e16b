/** Simulates a demonstration without its pauses. */
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { checkRun } from '../../../src/core/experiment/run-checker.ts'
import { exactExperiment } from '../../../src/core/experiment/run-schedule.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { harmOf, pauseMsOf, type Demonstration } from '../../../src/core/lab/board/demonstration.ts'
import { statementsOf, type TimedReason } from '../../../src/core/lab/board/step-statements.ts'
import { toneOf } from '../../../src/core/model/verdict.ts'
import { Commentary } from '../../../src/core/protocol/_parts/commentary.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import { runnableExperiment } from '../../../src/host/experiments/experiment-text.ts'

export function simulated(demonstration: Demonstration, cluster: Experiment) {
  const durationSeconds = pauseMsOf(demonstration) / 1000
  const experiment = runnableExperiment({ ...cluster, durationSeconds, driver: 'simulated' })
  const setup = runSetup(experiment)
  const commentary = new Commentary(setup.protocol)
  const endUs = demonstration.finishes ? Infinity : 1000 * pauseMsOf(demonstration)
  const events: TraceEvent[] = []
  const reasons: TimedReason[] = []
  const simulation = new Simulation(
    { ...setup, protocol: commentary.protocol, fingerprinted: false },
    (event) => events.push(event),
  )
  const takeReasons = (): void => {
    for (const reason of commentary.takeReasons()) reasons.push({ ...reason, timeUs: simulation.nowUs })
  }
  const runUntil = (untilUs: number): void => {
    while (simulation.nextAtUs < untilUs && simulation.step()) takeReasons()
  }
  for (const [step, { moves }] of demonstration.steps.entries()) {
    runUntil(1000 * pauseMsOf(demonstration, step) + 1)
    simulation.advance(1000 * pauseMsOf(demonstration, step))
    simulation.play(moves)
    takeReasons()
  }
  runUntil(endUs)
  const exact = exactExperiment(experiment, simulation.takeMoveRows())
  const { verdicts } = checkRun(exact, events, { isUnfinished: !demonstration.finishes })
  const { reason } = demonstration
  const history = historyOf(events)
  return {
    simulation,
    events,
    reasons,
    statements: demonstration.steps.map((_, i) => statementsOf(demonstration, i + 1, { reasons, history })),
    harm: harmOf(demonstration, verdicts, history),
    violated: verdicts.filter((verdict) => toneOf(verdict) === 'illegal').map(({ check }) => check),
    vainMoves: events.flatMap((event) => (event.kind === 'intervened' && event.isVain ? [event.deed] : [])),
    lacksReason:
      reason !== undefined && !reasons.some(({ node, id }) => node === reason.node && id === reason.id),
  }
}
