/** An open history, on a thread of its own. */
import { thisThread } from '#platform/threads.ts'
import { HistorySession, type HistorySessionSetup } from './history-session.ts'
import type { HistoryOpenOptions } from './history-check.ts'
import { serveCalls, type CallsOf } from '../../../platform/worker-call.ts'
import { ChunkQueue } from './chunk-queue.ts'

const { port, data } = thisThread()
const session = new HistorySession(data as HistorySessionSetup, (progress) =>
  port.postMessage({ kind: 'progress', progress }),
)
const queue = new ChunkQueue()

const calls = {
  open: (name: string, bytesTotal: number | null, options: HistoryOpenOptions) =>
    session.open(name, queue, bytesTotal, options),
  /** Resolves when there is room for the next chunk. A null chunk ends the stream. */
  chunk: (chunk: Uint8Array | null) => queue.push(chunk),
}
export type HistoryCheckCalls = typeof calls & CallsOf<Omit<HistorySession, 'open'>>
serveCalls(port, calls, session)
