/** Simulates a demonstration without its pauses. */
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { checkRun } from '../../../src/core/experiment/run-checker.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import {
  harmOf,
  pauseMsOf,
  scheduledExperiment,
  type Demonstration,
} from '../../../src/core/lab/demonstration.ts'
import type { Reason } from '../../../src/core/model/display/guide.ts'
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
  const reasons: (Reason & { timeUs: number })[] = []
  const simulation = new Simulation(
    { ...setup, protocol: commentary.protocol, fingerprinted: false },
    (event) => events.push(event),
  )
  while (simulation.nextAtUs < endUs && simulation.step())
    for (const reason of commentary.takeReasons()) reasons.push({ ...reason, timeUs: simulation.nowUs })
  const { verdicts } = checkRun(experiment, events, { isUnfinished: !demonstration.finishes })
  const { reason } = demonstration
  return {
    events,
    reasons,
    harm: harmOf(demonstration, verdicts, historyOf(events)),
    violated: verdicts.filter((verdict) => toneOf(verdict) === 'illegal').map(({ check }) => check),
    vainMoves: events.flatMap((event) => (event.kind === 'intervened' && event.isVain ? [event.deed] : [])),
    lacksReason:
      reason !== undefined && !reasons.some(({ node, id }) => node === reason.node && id === reason.id),
  }
}
