import { existsSync } from 'node:fs'
import { fromRoot } from './repository.mjs'

/** Test data that is not part of the repository. Its tests exist only where the folder does. */
const collections = [
  {
    variable: 'FAULTLINE_CONFORMANCE',
    folder: 'conformance',
    tests: 'histories with known verdicts from other projects',
  },
  {
    folder: 'released',
    tests: 'the full data sets written by earlier releases',
  },
]

/** One line for each collection that is missing, so that a smaller count of tests is explained. */
export function missingDataNotes() {
  return collections.flatMap(({ variable, folder, tests }) => {
    const path = (variable && process.env[variable]) ?? fromRoot('..', 'shared', folder)
    return existsSync(path) ? [] : [`== not tested: ${tests}. There is no folder ${path}.`]
  })
}
