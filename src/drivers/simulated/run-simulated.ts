import type { Experiment } from '../../core/experiment/experiment.ts'
import { runSetup } from '../../core/experiment/run-setup.ts'
import { Simulation } from '../../core/simulator/simulation.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { breath } from '../../platform/event-loop.ts'
import type { RunOptions, RunTrace } from '../driver.ts'
import { shortestUs } from './paced-simulation.ts'

/** Virtual time between two looks at whether to go on. */
const sliceUs = 250_000

/** Carries a simulated run out in one go. */
export async function runSimulated(
  experiment: Experiment,
  { onProgress, signal, beginning, shouldFinish }: RunOptions,
): Promise<RunTrace> {
  const events: TraceEvent[] = [...(beginning?.events ?? [])]
  const from =
    beginning === undefined ? {} : { from: beginning.moment, authenticator: beginning.authenticator }
  const setup = { ...runSetup(experiment), ...from, fingerprinted: false }
  const simulation = new Simulation(setup, (event) => events.push(event))
  let shortened: Experiment | null = null
  while (!simulation.isFinished) {
    // From the next event on: where nothing happens for longer than a slice, time stands still until it is done.
    const untilUs = simulation.nextAtUs + sliceUs
    while (simulation.nextAtUs <= untilUs && simulation.step());
    onProgress?.({ phase: 'running', nowUs: simulation.nowUs, eventCount: events.length, check: null })
    await breath(signal)
    if (shortened === null && simulation.nowUs + 1 < setup.durationUs && shouldFinish?.() === true) {
      // Between two events, so that the shortened experiment replays to the same trace.
      simulation.advance(Math.max(shortestUs, simulation.nowUs + 1))
      simulation.finish()
      shortened = { ...experiment, durationSeconds: simulation.nowUs / 1_000_000 }
    }
  }
  return { events, durationUs: simulation.nowUs, ...(shortened !== null && { experiment: shortened }) }
}
