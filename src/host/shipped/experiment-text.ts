import { experimentGuard } from '../../contract/guard/experiment-guard.ts'
import { guarded } from '../../contract/guard/guarded.ts'
import { refuseNewerFormat } from '../../contract/guard/newer-format.ts'
import { Refusal } from '../../contract/refusal.ts'
import { experimentOf } from '../../core/experiment/experiment-of.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { phrase } from '../../core/model/sentence.ts'

export { clockFaultWarning } from '../../core/experiment/clock-migration.ts'

/** The experiment that a file's text describes, complete and possible, or a refusal. */
export function parseExperiment(text: string): Experiment {
  return validExperiment(parseJson(text))
}

/** The same for a value that came from elsewhere. */
export function validExperiment(value: unknown): Experiment {
  if (Array.isArray(value)) throw new Refusal(phrase`the experiment is a list, expected an object.`)
  refuseNewerFormat(value, 1)
  const { $schema: _, ...file } = guarded(experimentGuard, value)
  const reading = experimentOf(file)
  if (reading.kind === 'refused') throw new Refusal(reading.sentence)
  return reading.experiment
}

/** A file that somebody wrote, as a value. */
export function parseJson(text: string): unknown {
  try {
    // A byte order mark is what some Windows editors begin a file with.
    return JSON.parse(text.replace(/^\uFEFF/, ''))
  } catch (error) {
    // The parser quotes what it stumbled over, which is of use only where people wrote it.
    const isWritten = !/(?![\t\r\n])\p{Cc}|\uFFFD/u.test(text)
    throw new Refusal(
      isWritten
        ? phrase`This is not valid JSON: ${(error as Error).message}.`
        : phrase`This is not valid JSON.`,
    )
  }
}
