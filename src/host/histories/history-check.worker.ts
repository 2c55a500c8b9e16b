/** An open history, on a thread of its own. */
import { thisThread } from '#platform/threads.ts'
import { HistorySession, type HistorySessionSetup } from './history-session.ts'
import type { HistoryOpenOptions, HistoryCheckSettings } from './history-check.ts'
import type { ExportRequest } from './history-export.ts'
import { serveCalls } from '../../platform/worker-call.ts'
import { ChunkQueue } from './chunk-queue.ts'

const { port, data } = thisThread()
const session = new HistorySession(data as HistorySessionSetup, (progress) =>
  port.postMessage({ kind: 'progress', progress }),
)
const queue = new ChunkQueue()

const calls = {
  openPaths: (paths: readonly string[], options: HistoryOpenOptions, names?: readonly string[]) =>
    session.openPaths(paths, options, names),
  open: (name: string, bytesTotal: number | null, options: HistoryOpenOptions) =>
    session.open(name, queue, bytesTotal, options),
  /** Resolves when there is room for the next chunk. A null chunk ends the stream. */
  chunk: (chunk: Uint8Array | null) => queue.push(chunk),
  runChecks: (request: HistoryCheckSettings) => session.runChecks(request),
  operations: (from: number, limit: number) => session.operations(from, limit),
  columns: () => session.columns(),
  exportTo: (request: ExportRequest) => session.exportTo(request),
}
export type HistoryCheckCalls = typeof calls
serveCalls(port, calls)
