import { Library } from '../../../src/host/library/library.ts'
import { closeAfterTest } from './scratch-folder.ts'

/** A library whose files are closed when the test ends. */
export function openLibrary(...parameters: ConstructorParameters<typeof Library>): Library {
  return closeAfterTest(new Library(...parameters))
}
