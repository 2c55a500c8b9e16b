import { readFileSync } from 'node:fs'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

/** Loads an experiment from test/inputs/experiments, with some fields overridden. */
export function experimentFile(name: string, change: object = {}): Experiment {
  const text = readFileSync(new URL(`../../inputs/experiments/${name}.json`, import.meta.url), 'utf8')
  return validExperiment({ ...(JSON.parse(text) as object), ...change })
}
