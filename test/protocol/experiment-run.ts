import { readFileSync } from 'node:fs'
import { checkTrace } from '../../src/core/check/run/check-trace.ts'
import type { ExperimentFile } from '../../src/core/experiment/experiment-file.ts'
import { withExperimentDefaults } from '../../src/core/experiment/experiment-of.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { checkSetup, runSetup } from '../../src/core/experiment/run-setup.ts'
import { protocolOf } from '../../src/core/protocol/protocol-of.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'

export interface Run {
  readonly experiment: Experiment
  readonly trace: readonly TraceEvent[]
  /** The completion time of each successful operation. */
  readonly successesMs: readonly number[]
}

/** Simulates an experiment of test/inputs/experiments, with some fields changed. */
export function run(name: string, changes: Partial<ExperimentFile> = {}): Run {
  const text = readFileSync(new URL(`../inputs/experiments/${name}.json`, import.meta.url), 'utf8')
  const file = { ...(JSON.parse(text) as ExperimentFile), ...changes }
  const experiment = withExperimentDefaults(file, protocolOf(file))
  const trace: TraceEvent[] = []
  new Simulation(runSetup(experiment), (event) => void trace.push(event)).run()
  const successesMs = trace.flatMap((event) =>
    event.kind === 'completed' && event.outcome === 'ok' ? [event.timeUs / 1000] : [],
  )
  return { experiment, trace, successesMs }
}

export function failedChecks({ experiment, trace }: Run): string[] {
  return checkTrace(checkSetup(experiment), trace).flatMap(({ check, answer }) =>
    answer === 'ok' ? [] : [`${check}: ${answer}`],
  )
}
