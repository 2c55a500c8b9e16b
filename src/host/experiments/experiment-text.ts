/** Parses and validates experiment files. */
import { experimentGuard } from '../../contract/guard/experiment-guard.ts'
import { guarded } from '../../contract/guard/guarded.ts'
import { refuseNewerFormat } from '../../contract/guard/newer-format.ts'
import { Refusal } from '../../contract/refusal.ts'
import { experimentOf } from '../../core/experiment/experiment-of.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { phrase } from '../../core/model/sentence.ts'
import { parseJson } from '../written-json.ts'

export { clockFaultWarning } from '../../core/experiment/clock-migration.ts'
export { ineffectiveSettings } from '../../core/experiment/validation/ineffective-settings.ts'

/** Returns a complete, valid experiment, or throws a refusal. */
export function parseExperiment(text: string): Experiment {
  return validExperiment(parseJson(text))
}

/** The same for an already parsed value. */
export function validExperiment(value: unknown): Experiment {
  if (Array.isArray(value)) throw new Refusal(phrase`the experiment is a list, expected an object.`)
  refuseNewerFormat(value, 1)
  const { $schema: _, ...file } = guarded(experimentGuard, value)
  const reading = experimentOf(file)
  if (reading.kind === 'refused') throw new Refusal(reading.sentence)
  return reading.experiment
}
