/** Simulates a demonstration without its pauses. */
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { checkRun } from '../../../src/core/experiment/run-checker.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import {
  harmOf,
  isHealedBy,
  pauseMsOf,
  type Demonstration,
} from '../../../src/core/lab/board/demonstration.ts'
import { statementsOf, type TimedReason } from '../../../src/core/lab/board/step-statements.ts'
import { toneOf } from '../../../src/core/model/verdict.ts'
import { Commentary } from '../../../src/core/protocol/_parts/commentary.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import { runnableExperiment } from '../../../src/host/experiments/experiment-text.ts'

export function simulated(demonstration: Demonstration, cluster: Experiment) {
  const { format: _, ...scheduled } = scheduledExperiment(demonstration, cluster)
  const experiment = runnableExperiment({ ...scheduled, driver: 'simulated' })
  const setup = runSetup(experiment)
  const commentary = new Commentary(setup.protocol)
  const endUs = demonstration.finishes ? Infinity : 1000 * pauseMsOf(demonstration)
  const events: TraceEvent[] = []
  const reasons: TimedReason[] = []
  const simulation = new Simulation(
    { ...setup, protocol: commentary.protocol, fingerprinted: false },
    (event) => events.push(event),
  )
  while (simulation.nextAtUs < endUs && simulation.step())
    for (const reason of commentary.takeReasons()) reasons.push({ ...reason, timeUs: simulation.nowUs })
  const { verdicts } = checkRun(experiment, events, { isUnfinished: !demonstration.finishes })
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

/** The demonstration on one of its clusters, as a schedule without pauses. Each move has a microsecond of its own. */
function scheduledExperiment(demonstration: Demonstration, cluster: Experiment): Experiment {
  let faults: Experiment['faults'][number][] = []
  const deeds = [...(cluster.deeds ?? [])]
  for (const [step, { moves }] of demonstration.steps.entries())
    for (const [index, move] of moves.entries()) {
      const atMs = pauseMsOf(demonstration, step) + (index + 1) / 1000
      if ('act' in move) deeds.push({ ...move.act, atMs })
      else if ('inject' in move) faults.push({ ...move.inject, atMs, untilMs: null })
      else
        faults = faults.map((fault) =>
          fault.untilMs === null && isHealedBy(move.heal, fault) ? { ...fault, untilMs: atMs } : fault,
        )
    }
  const durationSeconds = pauseMsOf(demonstration) / 1000
  return { ...cluster, faults: [...cluster.faults, ...faults], deeds, durationSeconds }
}
