import { vi } from 'vitest'
import * as clusterEntries from '../../src/drivers/live/cross-thread/worker-file.ts'
import * as entries from '../../src/platform/node/worker-entry.ts'

const bundle = new URL('../../out/main/host.js', import.meta.url).href
const { workerFile } = clusterEntries
const { workerEntry } = entries

/**
 * Until the end of the test file, the sources start their threads from the bundle, which is three times as fast. As
 * with `loadHost`, Vitest alone keeps to the sources.
 */
export function useBundledThreads(): void {
  if (process.env.FAULTLINE_TESTS === undefined) return
  vi.spyOn(clusterEntries, 'workerFile').mockImplementation((name) => workerFile(name, bundle))
  vi.spyOn(entries, 'workerEntry').mockImplementation((name) => workerEntry(name, bundle))
}
