/** The library on a thread of its own: reading, verifying and reporting on large runs must not hold up the window. */
import { shrinkHeapWhenIdle, thisThread } from '#platform/threads.ts'
import type { GradingProgress } from '../contract/lab.ts'
import type { LibraryProgress } from '../contract/run.ts'
import { libraryCalls } from './run-store/library-calls.ts'
import { RunLibrary, type LibraryFolders } from './run-store/run-library.ts'
import { serveCalls } from '../platform/worker-call.ts'
import { labLibraryCalls } from './labs/lab-library.ts'

export type LibraryNotification = {
  readonly kind: 'progress'
  readonly progress: LibraryProgress | GradingProgress
}

const { port, data } = thisThread()
const folders = data as LibraryFolders
const notify = (progress: LibraryNotification['progress']): void =>
  port.postMessage({ kind: 'progress', progress } satisfies LibraryNotification)
const library = new RunLibrary(folders, notify)

serveCalls(port, labLibraryCalls(library, folders, notify), libraryCalls(folders), library)
shrinkHeapWhenIdle()
