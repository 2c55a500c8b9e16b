/** Parses and validates experiment files. */
import { experimentGuard } from '../../contract/guard/experiment-guard.ts'
import { validateWith } from '../../contract/guard/validate.ts'
import { refuseNewerFormat } from '../../contract/guard/newer-format.ts'
import { storedFormats } from '../stored-formats.ts'
import { UserError } from '../../contract/user-error.ts'
import type { ExperimentFile } from '../../core/experiment/experiment-file.ts'
import { withExperimentDefaults, experimentOf } from '../../core/experiment/experiment-of.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { namesProblem } from '../../core/experiment/validation/name-problem.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { protocolInfoOf, findProtocolInfo } from '../../core/protocol/protocol-info-of.ts'
import { parseJson } from '../user-json.ts'

export { clockFaultWarning } from '../../core/experiment/clock-migration.ts'
export { asTemplate } from '../../core/experiment/experiment-format.ts'
export { ineffectiveSettings } from '../../core/experiment/validation/ineffective-settings.ts'

/** Returns a complete, valid experiment, or throws a `UserError`. */
export function parseExperiment(text: string): Experiment {
  return validExperiment(parseJson(text))
}

/** Like `parseExperiment`, for an already parsed value. */
export function validExperiment(value: unknown): Experiment {
  const result = experimentOf(experimentFileOf(value))
  if (result.kind === 'refused') throw new UserError(result.sentence)
  return result.experiment
}

/**
 * Validates an experiment that is about to run: its interventions must also name message types and timers that exist.
 */
export function runnableExperiment(value: unknown): Experiment {
  const experiment = validExperiment(value)
  const problem = namesProblem(experiment, protocolInfoOf(experiment))
  if (problem !== null) throw new UserError(problem)
  return experiment
}

/** Fills in the defaults of a well-formed experiment without validating it, because overrides may still fix it. */
export function unvalidatedExperiment(value: unknown): Experiment {
  const file = experimentFileOf(value)
  const info = findProtocolInfo(file)
  return info === null ? validExperiment(file) : withExperimentDefaults(file, info)
}

/** Checks only the shape, and fills in nothing. */
export function experimentFileOf(value: unknown): ExperimentFile {
  if (Array.isArray(value)) throw new UserError(textFor('experiment.isList'))
  refuseNewerFormat(value, storedFormats.experiment)
  const { $schema: _, ...file } = validateWith(experimentGuard, value)
  return file
}
