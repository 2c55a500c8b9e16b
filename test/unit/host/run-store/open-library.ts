import { RunLibrary } from '../../../../src/host/run-store/run-library.ts'
import { closeAfterTest } from '../scratch-folder.ts'

/** A library whose files are closed when the test ends. */
export function openLibrary(...parameters: ConstructorParameters<typeof RunLibrary>): RunLibrary {
  return closeAfterTest(new RunLibrary(...parameters))
}
