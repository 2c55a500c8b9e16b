import { joinPath, pathExists, readText } from '#platform/files.ts'
import { validateWith } from '../../contract/guard/validate.ts'
import { samplesGuard } from '../../contract/guard/sample-guard.ts'
import type { HistorySample } from '../../contract/history.ts'
import { UserError } from '../../contract/user-error.ts'
import { resourcesFolder } from '#platform/shipped.ts'
import { textFor } from '../../core/text/catalogue-text.ts'

/** A sample with the name of its file. */
export interface SampleFile extends HistorySample {
  readonly file: string
}

const samplesFolder = joinPath(resourcesFolder, 'histories')

/**
 * Reads the sample histories in resources/histories. An invalid list is reported to `onProblem`; nothing else depends
 * on it.
 */
export function readSamples(onProblem: (sentence: string) => void, folder = samplesFolder): SampleFile[] {
  const path = joinPath(folder, 'samples.json')
  try {
    const samples = validateWith(samplesGuard, JSON.parse(readText(path)))
    return samples.filter(({ file }) => {
      if (pathExists(joinPath(folder, file))) return true
      onProblem(`${joinPath(folder, file)}: this sample does not exist`)
      return false
    })
  } catch (error) {
    onProblem(`${path}: ${(error as Error).message}`)
    return []
  }
}

export function samplePath(samples: readonly SampleFile[], id: string, folder = samplesFolder): string {
  const match = samples.find((sample) => sample.id === id)
  if (match === undefined)
    throw new UserError(
      textFor('history.unknownSample', { id, samples: samples.map((sample) => sample.id).join(', ') }),
    )
  return joinPath(folder, match.file)
}
